"""A dlock adapter (docs/real-locks.md). Replace the example lock with calls to yours."""
import json
import os
import sys
import time
from typing import Any

hello: dict[str, Any] = {}  # "servers" has the addresses to connect to, and "dir" is shared by all clients
mine: dict[str, int] = {}  # the last version of each lock that this client created


def latest(lock: str) -> tuple[int, bool]:
    """Return the lease's version and whether it is live. The symlink LOCK.N points to the expiry time of version N."""
    version, expiry = 0, 0.0
    while os.path.islink(path := f"{hello['dir']}/{lock}.{version + 1}"):
        version, expiry = version + 1, float(os.readlink(path))
    return version, time.time() < expiry


def create(lock: str, version: int, ttl_ms: int) -> bool:
    """Only one client can create each version."""
    try:
        os.symlink(str(time.time() + ttl_ms / 1000), f"{hello['dir']}/{lock}.{version}")
    except FileExistsError:
        return False
    mine[lock] = version
    return True


def handle(r: dict[str, Any]) -> dict[str, Any]:
    if r["op"] == "hello":
        hello.update(r)
        return {"protocol": 1, "library": "file lease", "capabilities": ["renew", "check", "tokens"]}
    lock = r["lock"]
    version, live = latest(lock)
    held = live and mine.get(lock) == version
    if r["op"] == "acquire" and r["ttl_ms"]:
        if not live and create(lock, version + 1, r["ttl_ms"]):
            return {"outcome": "granted", "token": version + 1}
        return {"outcome": "denied"}
    if r["op"] == "renew":
        return {"outcome": "renewed" if held and create(lock, version + 1, r["ttl_ms"]) else "lost"}
    if r["op"] == "release":
        return {"outcome": "released" if held and create(lock, version + 1, 0) else "expired"}
    if r["op"] == "check":
        return {"outcome": "yes" if held else "no"}
    return {"outcome": "unsupported", "detail": "only leases with a ttl"}


for line in sys.stdin:
    request = json.loads(line)
    try:
        answer = handle(request)
    except Exception as error:
        answer = {"outcome": "unknown", "detail": repr(error)}
    print(json.dumps({"id": request["id"], **answer}), flush=True)
