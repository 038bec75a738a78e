// Writes the libraries of the playground with their licences: what editor.js names as codemirror.js, and the decoder of the core as xz.js.
import {build} from 'esbuild';
import {copyFileSync, readFileSync, readdirSync, writeFileSync} from 'node:fs';

process.chdir(import.meta.dirname);
const {metafile, outputFiles} = await build({
  absWorkingDir: import.meta.dirname, entryPoints: ['editor.js'], bundle: true, minify: true, format: 'iife', globalName: 'CodeMirror', target: 'es2022', metafile: true, write: false,
});
const packages = [...new Set(Object.keys(metafile.inputs).map((path) => /^node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(path)?.[1]).filter(Boolean))].sort();
const licences = new Map();
for (const name of packages) {
  const file = readdirSync(`node_modules/${name}`).find((entry) => /^licen[cs]e/i.test(entry));
  const text = readFileSync(`node_modules/${name}/${file}`, 'utf8').trim();
  licences.set(text, [...(licences.get(text) ?? []), name]);
}
const banner = [...licences].map(([text, names]) => `${names.join(', ')}\n\n${text}`).join('\n\n');
writeFileSync('../codemirror.js', `/*\n${banner}\n*/\n${outputFiles[0].text}`);
copyFileSync('node_modules/xz-decompress/dist/package/xz-decompress.min.js', '../xz.js');
