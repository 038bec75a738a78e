// An adapter for npm's redlock 4 and 5. Version 5.0.0-beta.2 reports a grant whose reply came after the ttl; 4.2.0 does not.
const {createInterface} = require('node:readline');
const {Redis} = require('ioredis');
const {version} = require('./node_modules/redlock/package.json');
const Redlock = require('redlock').default ?? require('redlock');

/** @type {Redis[]} */
let servers = [];
const held = new Map();

/**
 * Returns false if the library reports that it had no quorum.
 * @template T
 * @param {Promise<T>} call
 */
const attempt = (call) => call.catch((error) => {
  if (error.name === 'LockError' || error.name === 'ExecutionError') return false;
  throw error;
});

/** @param {{op: string, servers: string[], lock: string, ttl_ms: number, retry_ms: number, tries: number}} r */
async function handle(r) {
  const lock = held.get(r.lock);
  switch (r.op) {
    case 'hello':
      servers = r.servers.map((address) => new Redis(`redis://${address}`).on('error', (e) => console.error(e.message)));
      return {protocol: 1, library: `redlock ${version}`, capabilities: ['renew', 'valid', 'retry']};
    case 'acquire': {
      // A retryCount of -1 is unlimited, like 0 tries.
      const redlock = new Redlock(servers, {retryCount: r.retry_ms ? r.tries - 1 : 0, retryDelay: r.retry_ms, retryJitter: 0});
      const granted = await attempt(redlock.acquire([r.lock], r.ttl_ms));
      if (!granted) return {outcome: 'denied'};
      // The retries are for the acquire only; the library would also repeat a refused renewal or release.
      granted.redlock = new Redlock(servers, {retryCount: 0});
      held.set(r.lock, granted);
      return {outcome: 'granted'};
    }
    case 'renew': {
      const renewed = lock && await attempt(lock.extend(r.ttl_ms));
      if (renewed && held.get(r.lock) === lock) held.set(r.lock, renewed);
      return {outcome: renewed ? 'renewed' : 'lost'};
    }
    case 'release':
      held.delete(r.lock);
      return {outcome: lock && await attempt(lock.redlock.release(lock)) !== false ? 'released' : 'expired'};
    case 'valid':
      return {outcome: lock?.expiration > Date.now() ? 'yes' : 'no'};
    default:
      return {outcome: 'unsupported', detail: `redlock has no ${r.op}`};
  }
}

createInterface({input: process.stdin})
  .on('line', async (line) => {
    const request = JSON.parse(line);
    const answer = await handle(request).catch((error) => ({outcome: 'unknown', detail: String(error)}));
    console.log(JSON.stringify({id: request.id, ...answer}));
  })
  .on('close', () => process.exit());
