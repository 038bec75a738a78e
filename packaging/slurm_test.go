//go:build linux && long

package packaging

import (
	"crypto/rand"
	"fmt"
	"net"
	"os"
	"os/user"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"dlock/internal/testutil/effort"
)

// One task is killed after its first checkpoint and requeued. The merge still prints what one process prints.
func TestRealSlurm(t *testing.T) {
	conf, dir := startSlurm(t), t.TempDir()
	slurm := func(program string, args ...string) string {
		out, _ := runIn(t, dir, []string{conf, "PATH=" + dir + ":" + os.Getenv("PATH")}, clusterProgram(t, program), args...)
		return strings.TrimSpace(out)
	}
	// A third client makes a task last long enough to be killed, and a wrapper records which process to kill.
	family := readManifest(t, "family").Data["family.dlk"] + "at any 0..60 C acquire ttl 9 retry every 1 {\n+1 read\n+2 append \"C\"\n+3 release\n}\n"
	wrapper := fmt.Sprintf("#!/bin/sh\necho $$ >pid-$SLURM_ARRAY_TASK_ID\nexec '%s' \"$@\"\n", effort.Program(t, "dlock"))
	noError(t, os.WriteFile(filepath.Join(dir, "family.dlk"), []byte(family), 0o644))
	noError(t, os.WriteFile(filepath.Join(dir, "dlock"), []byte(wrapper), 0o755))
	pollUntil(t, "an idle node", time.Second, func() bool { return slurm("sinfo", "--noheader", "--format=%T") == "idle" })

	array := slurm("sbatch", "--parsable", packaged(t, "slurm/explore.sh"), "family.dlk")
	pollUntil(t, "a checkpoint", time.Millisecond, func() bool { return fileExists(dir, "results/2/checkpoint.json") })
	pid, err := strconv.Atoi(strings.TrimSpace(readText(t, dir, "pid-2")))
	noError(t, err)
	noError(t, syscall.Kill(pid, syscall.SIGKILL))
	waitFor := func(job, state string) {
		pollUntil(t, "job "+job+" to be "+state, time.Second, func() bool {
			return strings.Contains(slurm("scontrol", "show", "job", job), "JobState="+state)
		})
	}
	waitFor(array+"_2", "FAILED")
	if fileExists(dir, "results/2/part.json") {
		t.Fatal("the task finished before it was killed")
	}
	killed := readText(t, dir, "results/2/checkpoint.json")
	slurm("scontrol", "requeue", array+"_2")
	waitFor(slurm("sbatch", "--parsable", "--dependency=afterany:"+array, packaged(t, "slurm/merge.sh"), "family.dlk"), "COMPLETED")

	log := readText(t, dir, "explore-2.log")
	t.Log(log)
	if !strings.Contains(log, "resuming from") || killed == readText(t, dir, "results/2/checkpoint.json") {
		t.Error("the task did not resume from an unfinished checkpoint")
	}
	checkMerged(t, dir, "family.dlk", readText(t, dir, "result.txt"))
}

const slurmConf = `ClusterName=dlock
SlurmctldHost={host}(127.0.0.1)
SlurmctldPort={port1}
SlurmdPort={port2}
CommunicationParameters=NoCtldInAddrAny,NoInAddrAny
SlurmUser={user}
SlurmdUser={user}
# A requeued task waits until its old credential expires.
AuthInfo=socket={dir}/munge.socket,cred_expire=10
StateSaveLocation={dir}/state
SlurmdSpoolDir={dir}/spool
SlurmctldPidFile={dir}/slurmctld.pid
SlurmdPidFile={dir}/slurmd.pid
ProctrackType=proctrack/pgid
MailProg=/bin/true
SelectType=select/cons_tres
SelectTypeParameters=CR_CPU
SchedulerParameters=sched_interval=1,batch_sched_delay=0
SlurmdParameters=config_overrides
NodeName={host} NodeAddr=127.0.0.1 CPUs=4
PartitionName=test Nodes=ALL Default=YES
`

// startSlurm starts a private one-node cluster on loopback, and returns the environment entry that selects it.
func startSlurm(t *testing.T) string {
	t.Helper()
	munged, controller, node := clusterProgram(t, "munged"), clusterProgram(t, "slurmctld"), clusterProgram(t, "slurmd")
	host, err := os.Hostname()
	noError(t, err)
	addresses, err := net.DefaultResolver.LookupIP(t.Context(), "ip4", host)
	if err != nil || slices.ContainsFunc(addresses, func(ip net.IP) bool { return !ip.IsLoopback() }) {
		effort.Missing(t, "Slurm listens on the address of the host name, which must resolve to loopback")
	}
	host, _, _ = strings.Cut(host, ".")
	me, err := user.Current()
	noError(t, err)
	dir, ports := t.TempDir(), freePorts(t, 2)
	for _, path := range []string{dir, filepath.Dir(dir)} {
		noError(t, os.Chmod(path, 0o711)) // munged requires a searchable path to its socket
	}
	fill := strings.NewReplacer("{host}", host, "{user}", me.Username, "{dir}", dir, "{port1}", ports[0], "{port2}", ports[1],
		"127.0.0.1", addresses[0].String()) // Debian gives the host name 127.0.1.1
	for name, text := range map[string]string{
		"slurm.conf":  fill.Replace(slurmConf),
		"cgroup.conf": "CgroupPlugin=cgroup/v1\n", // no cgroup is used, but the v2 plugin would contact systemd
		"munge.key":   rand.Text() + rand.Text(),
	} {
		noError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
	}
	env := []string{"SLURM_CONF=" + dir + "/slurm.conf"}
	startDaemon(t, dir, env, munged, "--foreground", "--socket="+dir+"/munge.socket", "--key-file="+dir+"/munge.key",
		"--pid-file="+dir+"/munge.pid", "--seed-file="+dir+"/munge.seed")
	pollUntil(t, "munged", time.Second/10, func() bool { return fileExists(dir, "munge.socket") })
	startDaemon(t, dir, env, controller, "-D")
	startDaemon(t, dir, env, node, "-D")
	return env[0]
}

func fileExists(dir, name string) bool {
	_, err := os.Stat(filepath.Join(dir, name))
	return err == nil
}
