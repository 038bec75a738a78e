//go:build unix

package packaging

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"
	"go.yaml.in/yaml/v3"

	"dlock/internal/cli"
)

func TestMain(m *testing.M) {
	testscript.Main(m, map[string]func(){"dlock": func() {
		os.Exit(cli.Main(os.Args[1:], cli.Streams{In: os.Stdin, Out: os.Stdout, Err: os.Stderr, Env: os.LookupEnv}))
	}})
}

// podSpec has the fields of a pod that determine its command line and environment.
type podSpec struct {
	Containers []struct {
		Command, Args []string
		Env           []struct {
			Name, Value string
			ValueFrom   struct{ FieldRef struct{ FieldPath string } } `yaml:"-"` // only the Job controller adds these
		}
		VolumeMounts []struct {
			Name        string
			MountPath   string `yaml:"mountPath"`
			SubPathExpr string `yaml:"subPathExpr"`
		} `yaml:"volumeMounts"`
	}
}

type manifest struct {
	Data map[string]string
	Spec struct {
		Completions    int
		CompletionMode string `yaml:"completionMode"`
		Template       struct{ Spec podSpec }
	}
}

func TestKubernetesJobArguments(t *testing.T) {
	dir := exampleVolumes(t)
	job := readManifest(t, "explore").Spec
	if job.CompletionMode != "Indexed" {
		t.Fatalf("completionMode is %q", job.CompletionMode)
	}
	for attempt := range 2 {
		for index := range job.Completions {
			out, log := runPod(t, dir, job.Template.Spec, nil, fmt.Sprintf("JOB_COMPLETION_INDEX=%d", index))
			checkShard(t, out, log, index+1, job.Completions, attempt > 0)
		}
		merged, _ := runPod(t, dir, readManifest(t, "merge").Spec.Template.Spec, nil)
		checkMerged(t, dir, "family/family.dlk", merged)
	}
}

func TestSlurmScriptArguments(t *testing.T) {
	dir := exampleVolumes(t)
	script := packaged(t, "slurm/explore.sh")
	directive := func(prefix string) int {
		match := regexp.MustCompile(`(?m)^#SBATCH ` + prefix + `(\d+)$`).FindStringSubmatch(readText(t, script))
		if match == nil {
			t.Fatalf("no #SBATCH %s", prefix)
		}
		n, err := strconv.Atoi(match[1])
		noError(t, err)
		return n
	}
	tasks, path := directive("--array=1-"), "PATH="+os.Getenv("PATH")
	cpus := fmt.Sprintf("SLURM_CPUS_PER_TASK=%d", directive("--cpus-per-task="))
	for attempt := range 2 {
		for task := 1; task <= tasks; task++ {
			out, log := runIn(t, dir, []string{path, cpus, fmt.Sprintf("SLURM_ARRAY_TASK_ID=%d", task)}, script, "family/family.dlk")
			checkShard(t, out, log, task, tasks, attempt > 0)
		}
		merged, _ := runIn(t, dir, []string{path}, packaged(t, "slurm/merge.sh"), "family/family.dlk")
		checkMerged(t, dir, "family/family.dlk", merged)
	}
}

// runPod stands in for the kubelet: it resolves field references and $(NAME), maps each mount to the directory in dir that has
// the volume's name, and runs the image's entry point without a shell.
func runPod(t *testing.T, dir string, pod podSpec, fields map[string]string, env ...string) (stdout, stderr string) {
	t.Helper()
	if len(pod.Containers) != 1 || pod.Containers[0].Command != nil ||
		!strings.Contains(readText(t, packaged(t, "Containerfile")), `ENTRYPOINT ["/dlock"]`) {
		t.Fatal("want one container that runs the image's entry point, dlock")
	}
	container := pod.Containers[0]
	for _, v := range container.Env {
		env = append(env, v.Name+"="+v.Value+fields[v.ValueFrom.FieldRef.FieldPath])
	}
	var pairs, args []string
	for _, v := range env {
		name, value, _ := strings.Cut(v, "=")
		pairs = append(pairs, "$("+name+")", value)
	}
	for _, mount := range container.VolumeMounts {
		source := filepath.Join(mount.Name, strings.NewReplacer(pairs...).Replace(mount.SubPathExpr))
		noError(t, os.MkdirAll(filepath.Join(dir, source), 0o755))
		pairs = append(pairs, mount.MountPath+"/", source+"/")
	}
	for _, arg := range container.Args {
		arg = strings.NewReplacer(pairs...).Replace(arg)
		if strings.HasPrefix(arg, "/") || strings.Contains(arg, "=/") || strings.Contains(arg, "$") {
			t.Fatalf("%s has an undefined variable, or a path outside the volumes", arg)
		}
		args = append(args, arg)
	}
	return runIn(t, dir, env, "dlock", args...)
}

func checkShard(t *testing.T, out, log string, shard, shards int, resumed bool) {
	t.Helper()
	if !strings.HasPrefix(out, fmt.Sprintf("shard %d/%d: ", shard, shards)) || strings.Contains(log, "resuming from") != resumed {
		t.Errorf("want shard %d/%d, resumed %t:\n%s%s", shard, shards, resumed, out, log)
	}
}

func checkMerged(t *testing.T, dir, family, merged string) {
	t.Helper()
	if want, _ := runIn(t, dir, nil, "dlock", "explore", family); merged != want || !strings.Contains(merged, "all checked") {
		t.Errorf("merged:\n%s\none process:\n%s", merged, want)
	}
}

// exampleVolumes returns a directory with the ConfigMap's files in family/, and an empty results/.
func exampleVolumes(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	for _, volume := range []string{"family", "results"} {
		noError(t, os.Mkdir(filepath.Join(dir, volume), 0o755))
	}
	for name, text := range readManifest(t, "family").Data {
		noError(t, os.WriteFile(filepath.Join(dir, "family", name), []byte(text), 0o444))
	}
	return dir
}

// runIn runs a program that must succeed. It inherits no environment.
func runIn(t *testing.T, dir string, env []string, program string, args ...string) (stdout, stderr string) {
	t.Helper()
	var out, log bytes.Buffer
	cmd := exec.CommandContext(t.Context(), program, args...)
	cmd.Dir, cmd.Env, cmd.Stdout, cmd.Stderr = dir, append([]string{}, env...), &out, &log
	if err := cmd.Run(); err != nil {
		t.Fatalf("%s: %v\n%s%s", cmd, err, &out, &log)
	}
	return out.String(), log.String()
}

func readManifest(t *testing.T, name string) (m manifest) {
	t.Helper()
	noError(t, yaml.Unmarshal([]byte(readText(t, packaged(t, "kubernetes/"+name+".yaml"))), &m))
	return m
}

func packaged(t *testing.T, name string) string {
	t.Helper()
	path, err := filepath.Abs(name)
	noError(t, err)
	return path
}

func readText(t *testing.T, path ...string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(path...))
	noError(t, err)
	return string(text)
}

func noError(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
