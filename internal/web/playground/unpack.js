// Opens the playground that is one file: it holds the page and the core, each packed and written in Ascii85.

/** Reads the bytes of an element. Five letters are four bytes, and "v" stands for "<", as onefile.go writes them. */
function heldBy(id) {
  const {textContent: letters, dataset} = document.getElementById(id);
  const bytes = new DataView(new ArrayBuffer(letters.length / 5 * 4));
  const digits = letters.replaceAll('v', '<');
  for (let group = 0; group < digits.length / 5; group++) {
    let value = 0;
    for (let i = 0; i < 5; i++) value = value * 85 + digits.charCodeAt(5 * group + i) - 33;
    bytes.setUint32(4 * group, value);
  }
  return new Response(bytes.buffer.slice(0, Number(dataset.size)));
}

addEventListener('DOMContentLoaded', async () => {
  globalThis.packedCore = heldBy('core');
  const page = await new Response(heldBy('page').body.pipeThrough(new DecompressionStream('gzip'))).text();
  document.open();
  document.write(page);
  document.close();
});
