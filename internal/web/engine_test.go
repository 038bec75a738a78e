package web

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"dlock/internal/testutil/effort"
)

// Two questions that come at once each get their own answer.
func TestAWorkerAnswersInTurn(t *testing.T) {
	effort.Program(t, "node")
	module := filepath.Join(t.TempDir(), "engine.mjs")
	if err := os.WriteFile(module, []byte(played("engine.js")+"\nexport {Worked};\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	node := exec.CommandContext(t.Context(), "node", "--input-type=module", "-e", `
		import assert from 'node:assert/strict';
		import {pathToFileURL} from 'node:url';
		globalThis.Worker = class {
			postMessage(data) {
				if (data.query) setTimeout(() => this.onmessage({data: {answer: JSON.stringify(data.query.do)}}), data.query.do === 'run' ? 20 : 1);
			}
			terminate() {}
		};
		const {Worked} = await import(pathToFileURL(process.argv[1]));
		const engine = new Worked(Promise.resolve({}), '');
		assert.deepEqual(await Promise.all([engine.ask('', {do: 'run'}), engine.ask('', {do: 'format'})]), ['run', 'format']);
		process.exit(0);`, module)
	if out, err := node.CombinedOutput(); err != nil {
		t.Errorf("%v: %s", err, out)
	}
}
