//go:build linux && long

package packaging

import (
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// A real API server admits the manifests and a real Job controller creates the pods. There is no kubelet: runPod runs them.
func TestRealKubernetes(t *testing.T) {
	api := startKubernetes(t)
	const core, jobs = "/api/v1/namespaces/dlock/", "/apis/batch/v1/namespaces/dlock/jobs"
	create := func(path, text string) error {
		_, err := api(http.MethodPost, path+"?fieldValidation=Strict", text)
		return err
	}
	text := func(name string) string { return readText(t, packaged(t, "kubernetes/"+name+".yaml")) }
	noError(t, create("/api/v1/namespaces", "metadata: {name: dlock, labels: {pod-security.kubernetes.io/enforce: restricted}}"))
	noError(t, create(core+"serviceaccounts", "metadata: {name: default}"))
	noError(t, create(core+"configmaps", text("family")))
	noError(t, create(core+"persistentvolumeclaims", text("results")))
	if err := create(jobs, strings.Replace(text("explore"), "parallelism", "parallel", 1)); err == nil || !strings.Contains(err.Error(), "unknown field") {
		t.Fatalf("validation is not strict: %v", err)
	}

	dir, out := exampleVolumes(t), ""
	for _, job := range []string{"explore", "merge"} {
		noError(t, create(jobs, text(job)))
		var pods struct {
			Items []struct {
				Metadata struct{ Labels map[string]string }
				Spec     podSpec
			}
		}
		pollUntil(t, "the pods of "+job, time.Second/4, func() bool {
			body, err := api(http.MethodGet, core+"pods?labelSelector=job-name%3Ddlock-"+job, "")
			noError(t, err)
			noError(t, json.Unmarshal(body, &pods))
			return len(pods.Items) == max(1, readManifest(t, job).Spec.Completions)
		})
		for _, pod := range pods.Items {
			fields := map[string]string{}
			for name, value := range pod.Metadata.Labels {
				fields["metadata.labels['"+name+"']"] = value
			}
			out, _ = runPod(t, dir, pod.Spec, fields)
			t.Log(out)
		}
	}
	checkMerged(t, dir, "family/family.dlk", out)
}

// startKubernetes starts a control plane on loopback, and returns a function that sends it a request with a YAML body.
func startKubernetes(t *testing.T) func(method, path, body string) ([]byte, error) {
	t.Helper()
	server, controller := clusterProgram(t, "kube-apiserver"), clusterProgram(t, "kube-controller-manager")
	dir, ports, token, env := t.TempDir(), freePorts(t, 3), rand.Text(), []string{"GOGC=400"}
	url, clients, peers := "https://127.0.0.1:"+ports[0], "http://127.0.0.1:"+ports[1], "http://127.0.0.1:"+ports[2]
	openssl := clusterProgram(t, "openssl")
	runIn(t, dir, nil, openssl, "ecparam", "-name", "prime256v1", "-genkey", "-noout", "-out", "key.pem")
	runIn(t, dir, nil, openssl, "req", "-x509", "-key", "key.pem", "-subj", "/CN=dlock", "-addext", "subjectAltName=IP:127.0.0.1", "-out", "cert.pem")
	noError(t, os.WriteFile(filepath.Join(dir, "tokens.csv"), []byte(token+",dlock,dlock\n"), 0o600))
	noError(t, os.WriteFile(filepath.Join(dir, "kubeconfig"), fmt.Appendf(nil, `
clusters: [{name: test, cluster: {server: %q, certificate-authority: cert.pem}}]
users: [{name: test, user: {token: %q}}]
contexts: [{name: test, context: {cluster: test, user: test}}]
current-context: test
`, url, token), 0o600))

	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM([]byte(readText(t, dir, "cert.pem")))
	client := http.Client{Timeout: time.Minute, Transport: &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots}}}
	api := func(method, path, body string) ([]byte, error) {
		request, err := http.NewRequestWithContext(t.Context(), method, url+path, strings.NewReader(body))
		noError(t, err)
		request.Header = http.Header{"Authorization": {"Bearer " + token}, "Content-Type": {"application/yaml"}}
		response, err := client.Do(request)
		if err != nil {
			return nil, err
		}
		text, err := io.ReadAll(response.Body)
		if warning := response.Header.Get("Warning"); response.StatusCode >= http.StatusMultipleChoices || warning != "" {
			err = fmt.Errorf("%s: %s %s\n%s", path, response.Status, warning, text)
		}
		return text, errors.Join(err, response.Body.Close())
	}

	startDaemon(t, dir, env, clusterProgram(t, "etcd"), "--unsafe-no-fsync", "--listen-client-urls="+clients, "--advertise-client-urls="+clients,
		"--listen-peer-urls="+peers, "--initial-advertise-peer-urls="+peers, "--initial-cluster=default="+peers)
	startDaemon(t, dir, env, server, "--bind-address=127.0.0.1", "--advertise-address=127.0.0.1", "--secure-port="+ports[0], "--etcd-servers="+clients,
		"--tls-cert-file=cert.pem", "--tls-private-key-file=key.pem", "--token-auth-file=tokens.csv", "--anonymous-auth=false",
		"--service-account-issuer=dlock", "--service-account-key-file=key.pem", "--service-account-signing-key-file=key.pem",
		"--service-cluster-ip-range=10.0.0.0/24", "--endpoint-reconciler-type=none", "--watch-cache=false", "--enable-priority-and-fairness=false")
	pollUntil(t, "the API server", time.Second, func() bool {
		_, err := api(http.MethodGet, "/readyz", "")
		return err == nil
	})
	startDaemon(t, dir, env, controller, "--kubeconfig=kubeconfig", "--controllers=job-controller", "--secure-port=0", "--leader-elect=false")
	return api
}
