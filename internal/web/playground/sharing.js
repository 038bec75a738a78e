// A link that holds the whole text, as internal/share/link writes it: #1. and the text, packed and in the letters of base64url. What stands
// behind the # is sent to nobody.

/** How many bytes a text may have, as in a file. */
const maxText = 1 << 20;

const lettersOf = (bytes) => btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join('')).replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '');
const bytesOf = (letters) => Uint8Array.from(atob(letters.replaceAll('-', '+').replaceAll('_', '/')), (c) => c.charCodeAt(0));

/** Packs a text into a link, from its # on. The link may lead to a tick, and to a run other than the first. */
export async function linkOf(/** @type {string} */ text, {tick = -1, run = ''} = {}) {
  const packed = await new Response(new Blob([text]).stream().pipeThrough(new CompressionStream('deflate-raw'))).arrayBuffer();
  return '#1.' + lettersOf(new Uint8Array(packed)) + (tick >= 0 ? '&t=' + tick : '') + (run ? '&run=' + lettersOf(new TextEncoder().encode(run)) : '');
}

/** Reads the part of an address from its # on; undefined if it holds no text. It never unpacks more than a file may have. */
export async function fromLink(/** @type {string} */ hash) {
  const [, version, letters, extras] = /^#([1-9]\d*)\.([^&]*)(.*)$/.exec(hash) ?? [];
  if (!version) return undefined;
  if (version !== '1') throw new Error(`This link is of version ${version}, and this page knows version 1.`);
  const damaged = new Error('This link is damaged or not whole. Copy it again.');
  if (letters.length > 2 * maxText) throw damaged;
  try {
    const reader = new Blob([bytesOf(letters)]).stream().pipeThrough(new DecompressionStream('deflate-raw')).getReader();
    const parts = [];
    let size = 0;
    for (let next = await reader.read(); !next.done; next = await reader.read()) {
      size += next.value.length;
      if (size > maxText) throw damaged;
      parts.push(next.value);
    }
    const tick = /&t=(\d+)(&|$)/.exec(extras), run = /&run=([\w-]+)/.exec(extras);
    const text = new TextDecoder('utf-8', {ignoreBOM: true}).decode(await new Blob(parts).arrayBuffer()); // byte for byte
    return {text, tick: tick ? Number(tick[1]) : undefined, run: run ? new TextDecoder().decode(bytesOf(run[1])) : undefined};
  } catch {
    throw damaged;
  }
}
