"""The dlock adapter for the locks of kazoo, the Python client of ZooKeeper."""

import json
import os
import sys
import threading
from typing import Any
from urllib.parse import quote

from kazoo.client import KazooClient, KazooState
from kazoo.exceptions import LockTimeout
from kazoo.version import __version__

Message = dict[str, Any]
stdout = threading.Lock()


def send(message: Message) -> None:
    with stdout:
        print(json.dumps(message), flush=True)


class Session:
    """A client and its locks. kazoo chooses the keepalive period: about a third of the ttl."""

    def __init__(self, hosts: str, ttl: float) -> None:
        self.locks: dict[str, Any] = {}
        self.held: set[str] = set()
        self.closed = self.expired = False
        self.client = KazooClient(hosts, timeout=ttl)
        self.client.start()
        self.client.add_listener(self.on_state)

    def on_state(self, state: str) -> None:
        # A holder must stop at SUSPENDED: kazoo reports LOST only when it reaches a server again.
        while state != KazooState.CONNECTED and self.held:
            send({"event": "lost", "lock": self.held.pop()})
        # kazoo opens a new session by itself, in which a waiter queues again.
        if state == KazooState.LOST:
            self.expired = True
            self.locks.clear()

    def acquire(self, request: Message) -> bool:
        name = request["lock"]
        recipe = self.client.ReadLock if request["shared"] else self.client.WriteLock
        lock = recipe("/lock-" + quote(name, safe=""))
        try:
            if not lock.acquire(blocking=request["wait"], timeout=request["timeout_ms"] / 1000 or None):
                return False
        except LockTimeout:
            return False
        self.expired = False
        self.locks[name] = lock
        self.held.add(name)
        return True

    def handle(self, request: Message) -> str:
        op, name = request["op"], request["lock"]
        if op == "acquire":
            return "granted" if self.acquire(request) else "denied"
        if op == "release":
            self.held.discard(name)
            lock = self.locks.pop(name, None)
            return "released" if lock and lock.release() else "expired"
        if op == "valid":
            return "yes" if name in self.held else "no"
        if op == "check":
            lock = self.locks.get(name)
            return "yes" if lock and self.client.retry(self.client.exists, f"{lock.path}/{lock.node}") else "no"
        if op == "keepalive":
            if not self.expired:
                self.client.retry(self.client.exists, "/")
            return "lost" if self.expired else "renewed"
        if op == "disconnect":
            self.closed = True
            self.held.clear()
            connected = self.client.connected
            self.client.stop()
            return "released" if connected else "unknown"
        raise NotImplementedError(op)


class Adapter:
    hosts: str
    session: Session | None = None

    def handle(self, request: Message) -> Message:
        if request["op"] == "hello":
            self.hosts = ",".join(request["servers"])
            capabilities = ["sessions", "watchdog", "wait", "check", "valid", "shared"]
            return {"protocol": 1, "library": f"kazoo {__version__}", "capabilities": capabilities}
        if request["op"] == "connect":
            if not request["ttl_ms"] or not request["keepalive_ms"]:
                raise NotImplementedError("a kazoo session always has a ttl and a keepalive")
            if not self.session or self.session.closed:
                self.session = Session(self.hosts, request["ttl_ms"] / 1000)
            self.session.expired = False
            return {"outcome": "connected"}
        if not self.session:
            raise ConnectionError("not connected")
        return {"outcome": self.session.handle(request)}

    def answer(self, request: Message) -> None:
        try:
            answer = self.handle(request)
        except NotImplementedError as error:
            answer = {"outcome": "unsupported", "detail": str(error)}
        except Exception as error:  # kazoo's timeouts share no base class with its other errors
            answer = {"outcome": "unknown", "detail": repr(error)}
        send({"id": request["id"], **answer})


if __name__ == "__main__":
    adapter = Adapter()
    for line in sys.stdin:
        threading.Thread(target=adapter.answer, args=(json.loads(line),)).start()
    os._exit(0)  # without waiting for a blocked acquire
