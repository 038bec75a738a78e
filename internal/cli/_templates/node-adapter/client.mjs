// A dlock adapter (docs/real-locks.md). Replace the example lock with calls to yours.
import {lstatSync, readlinkSync, symlinkSync} from 'node:fs';
import {createInterface} from 'node:readline';

let dir = ''; // shared by all clients
/** @type {Map<string, number>} the last version of each lock that this client created */
const mine = new Map();

/**
 * The example is a lease in symlinks: LOCK.N points to the expiry time, and only one client can create version N+1.
 * @param {string} lock
 */
function readLease(lock) {
  let version = 0, expiry = 0;
  const next = () => `${dir}/${lock}.${version + 1}`;
  for (; lstatSync(next(), {throwIfNoEntry: false}); version++) expiry = Number(readlinkSync(next()));
  /** @param {number} ttl */
  const replace = (ttl) => {
    try {
      symlinkSync(String(Date.now() + ttl), next());
    } catch (error) {
      if (/** @type {NodeJS.ErrnoException} */ (error).code === 'EEXIST') return false;
      throw error;
    }
    mine.set(lock, version + 1);
    return true;
  };
  const live = Date.now() < expiry;
  return {live, held: live && mine.get(lock) === version, replace};
}

/** @param {{op: string, servers: string[], dir: string, lock: string, ttl_ms: number}} r */
async function handle(r) {
  if (r.op === 'hello') {
    dir = r.dir;
    return {protocol: 1, library: 'file lease', capabilities: ['renew', 'check', 'tokens']};
  }
  const {live, held, replace} = readLease(r.lock);
  if (r.op === 'acquire' && r.ttl_ms) {
    return !live && replace(r.ttl_ms) ? {outcome: 'granted', token: mine.get(r.lock)} : {outcome: 'denied'};
  }
  if (r.op === 'renew') return {outcome: held && replace(r.ttl_ms) ? 'renewed' : 'lost'};
  if (r.op === 'release') return {outcome: held && replace(0) ? 'released' : 'expired'};
  if (r.op === 'check') return {outcome: held ? 'yes' : 'no'};
  return {outcome: 'unsupported', detail: 'only leases with a ttl'};
}

createInterface({input: process.stdin})
  .on('line', async (line) => {
    const request = JSON.parse(line);
    const answer = await handle(request).catch((error) => ({outcome: 'unknown', detail: String(error)}));
    process.stdout.write(`${JSON.stringify({id: request.id, ...answer})}\n`);
  })
  .on('close', () => process.exit());
