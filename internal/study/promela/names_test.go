package promela

import "testing"

func TestClientNamesBecomeDistinctIdentifiers(t *testing.T) {
	for name, want := range map[string]string{"pod-0": "0pod_2d_0", "pod.0": "0pod_2e_0", "pod_2d_0": "pod_2d_0", "Zoë_": "0Zo_eb__5f_"} {
		if got := identifier(name); got != want {
			t.Errorf("%s: %s, want %s", name, got, want)
		}
	}
}
