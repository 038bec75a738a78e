// Command kubernetes is the dlock adapter for client-go's leader election on a Lease.
// It talks only to the server that dlock names, and reads no kubeconfig or in-cluster configuration.
package main

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"net/http"
	"sync"

	"k8s.io/apimachinery/pkg/api/errors"
	meta "k8s.io/apimachinery/pkg/apis/meta/v1"
	coordination "k8s.io/client-go/kubernetes/typed/coordination/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/leaderelection/resourcelock"
)

var (
	client     *coordination.CoordinationV1Client
	identity   string
	candidates sync.Map // lock name to *candidate
)

func main() { serve(handle) }

func handle(r request) message {
	if r.Op == "hello" {
		return hello(r)
	}
	entry, _ := candidates.LoadOrStore(r.Lock, &candidate{name: r.Lock})
	c, _ := entry.(*candidate)
	switch r.Op {
	case "acquire":
		return c.acquire(r)
	case "release":
		return c.release()
	case "valid":
		return either(c.leading.Load(), "yes", "no")
	case "check":
		c.Lock()
		lock := lease(r.Lock, c.owner)
		c.Unlock()
		record, _, err := lock.Get(context.Background())
		if err != nil && !errors.IsNotFound(err) {
			return unknown(err)
		}
		return either(err == nil && record.HolderIdentity == lock.Identity(), "yes", "no")
	}
	return unsupported(r.Op)
}

func hello(r request) message {
	identity = r.Client
	client = coordination.NewForConfigOrDie(&rest.Config{
		Host:            "https://" + r.Servers[0],
		BearerToken:     "dlock",
		TLSClientConfig: rest.TLSClientConfig{Insecure: true}, // the server has a throwaway certificate
		Proxy:           http.ProxyURL(nil),
		QPS:             -1, // the default rate limit suits periods of seconds, not of ticks
	})
	return message{
		"protocol":     1,
		"library":      "client-go " + version("k8s.io/client-go"),
		"capabilities": []string{"watchdog", "wait", "retry", "check", "valid", "owner"},
	}
}

// lease hashes the lock's name, because the name of a Lease must be a DNS name.
func lease(name, owner string) *resourcelock.LeaseLock {
	return &resourcelock.LeaseLock{
		LeaseMeta:  meta.ObjectMeta{Namespace: "default", Name: fmt.Sprintf("lock-%.8x", sha256.Sum256([]byte(name)))},
		Client:     client,
		LockConfig: resourcelock.ResourceLockConfig{Identity: cmp.Or(owner, identity)},
	}
}
