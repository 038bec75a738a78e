// Runs the core. The first message is its module, every other one a question. A worker that is sent bytes only unpacks them.
let ready, told = 0;

function tell(members, states) {
  const now = performance.now();
  if (now - told < 250) return;
  told = now;
  postMessage({progress: {members, states}});
}

onmessage = async ({data}) => {
  if (data instanceof ArrayBuffer) {
    const unpacked = new globalThis['xz-decompress'].XzReadableStream(new Response(data).body);
    new Response(unpacked).arrayBuffer().then((core) => postMessage(core, [core]), () => postMessage(null));
    return;
  }
  if (data instanceof WebAssembly.Module) {
    const go = new Go();
    ready = WebAssembly.instantiate(data, go.importObject).then((instance) => void go.run(instance));
    return;
  }
  await ready;
  told = performance.now();
  postMessage({answer: dlock(data.text, {file: '', block: '', ...data.query}, tell)});
};
