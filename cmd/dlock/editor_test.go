package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"dlock/internal/testutil/effort"
)

// What a person does first in Neovim: open a file, see its errors, mend one, and put the file into the standard layout.
const session = `
local seen = {}
local function tell(text) table.insert(seen, text) end
local function wait(what, fn) return vim.wait(20000, fn, 20) or tell('no ' .. what) end
vim.cmd('edit a.dlk')
local id = vim.lsp.start_client({name = 'dlock', cmd = {vim.env.DLOCK, 'lsp', '--stdio'}, root_dir = vim.fn.getcwd()})
vim.lsp.buf_attach_client(0, id)
wait('diagnostic', function() return #vim.diagnostic.get(0) > 0 end)
for _, d in ipairs(vim.diagnostic.get(0)) do tell(d.lnum + 1 .. ': ' .. d.message:gsub('\n', ' / ')) end
vim.api.nvim_buf_set_lines(0, 0, 1, false, {'at   0 A acquire ttl 5'})
wait('end of the diagnostics', function() return #vim.diagnostic.get(0) == 0 end)
local function ask(method, params)
  params.textDocument = vim.lsp.util.make_text_document_params()
  local answer = vim.lsp.buf_request_sync(0, method, params, 20000)
  return answer and answer[id] and answer[id].result or {}
end
for _, hint in ipairs(ask('textDocument/inlayHint', {range = {start = {line = 0, character = 0}, ['end'] = {line = 9, character = 0}}})) do
  tell(hint.position.line + 1 .. ' ' .. hint.label)
end
vim.lsp.util.apply_text_edits(ask('textDocument/formatting', {options = {tabSize = 2, insertSpaces = true}}), 0, 'utf-16')
tell(vim.api.nvim_buf_get_lines(0, 0, 1, false)[1])
vim.fn.writefile(seen, 'seen.txt')
vim.cmd('quitall!')
`

func TestNeovim(t *testing.T) {
	nvim := effort.Program(t, "nvim")
	dlock, err := exec.LookPath("dlock")
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	for name, text := range map[string]string{"a.dlk": "at 0 A aquire ttl 5\nat 1 A release\n", "session.lua": session} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	cmd := exec.CommandContext(t.Context(), nvim, "--headless", "--clean", "-n", "-c", "luafile session.lua")
	cmd.Dir, cmd.Env = dir, append(os.Environ(), "DLOCK="+dlock, "HOME="+dir)
	out, err := cmd.CombinedOutput()
	seen, readErr := os.ReadFile(filepath.Join(dir, "seen.txt"))
	const want = "1: `aquire` is not a verb / did you mean `acquire`?\n1 → granted, token 1\n2 → released, on 5 of 5 servers\nat 0 A acquire ttl 5\n"
	if err != nil || readErr != nil || string(seen) != want {
		t.Errorf("Neovim ends with %v and says\n%s\nit saw\n%s\nwant\n%s", err, out, seen, strings.TrimSpace(want))
	}
}
