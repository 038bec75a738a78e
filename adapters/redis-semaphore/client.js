// dlock's adapter for redis-semaphore on ioredis: Mutex on one server, RedlockMutex on several.
// docs/real-locks.md specifies the protocol.
const {readFileSync} = require('node:fs');
const {createInterface} = require('node:readline');
const {Redis} = require('ioredis');
const {Mutex, RedlockMutex} = require('redis-semaphore');

/**
 * @typedef {{id: number, op: string, servers: string[], lock: string, ttl_ms: number, watchdog_ms: number,
 *   retry_ms: number, tries: number, timeout_ms: number}} Request
 * @typedef {import('redis-semaphore').LockOptions} Options
 */

/** @type {Redis[]} */
let servers = [];
/** @type {Map<string, {mutex: Mutex | RedlockMutex, options: Options}>} */
const held = new Map();

/** @param {object} message */
const send = (message) => console.log(JSON.stringify(message));

/**
 * @param {string} lock
 * @param {Options} settings
 */
function create(lock, settings) {
  const onLockLost = () => {
    if (held.get(lock)?.mutex === mutex) send({event: 'lost', lock});
  };
  const options = {...settings, onLockLost};
  const mutex = servers.length === 1 ? new Mutex(servers[0], lock, options) : new RedlockMutex(servers, lock, options);
  return {mutex, options};
}

/** @param {Request} r */
async function handle(r) {
  const current = held.get(r.lock);
  switch (r.op) {
    case 'hello': {
      servers = r.servers.map((address) => new Redis(`redis://${address}`).on('error', (e) => console.error(e.message)));
      const {version} = JSON.parse(readFileSync(`${__dirname}/node_modules/redis-semaphore/package.json`, 'utf8'));
      return {protocol: 1, library: `redis-semaphore ${version}`, capabilities: ['renew', 'valid', 'watchdog', 'retry']};
    }
    case 'acquire': {
      if (!r.ttl_ms) return {outcome: 'unsupported', detail: 'redis-semaphore needs a ttl'};
      const next = create(r.lock, {
        lockTimeout: r.ttl_ms,
        refreshInterval: r.watchdog_ms,
        retryInterval: r.retry_ms,
        acquireAttemptsLimit: r.retry_ms ? r.tries || Infinity : 1,
        acquireTimeout: r.timeout_ms || Infinity,
      });
      if (!(await next.mutex.tryAcquire())) return {outcome: 'denied'};
      held.get(r.lock)?.mutex.stopRefresh();
      held.set(r.lock, next);
      return {outcome: 'granted'};
    }
    case 'renew': {
      if (!current) return {outcome: 'lost'};
      // There is no public refresh, but a new mutex that adopts the identifier refreshes instead of acquiring.
      const next = create(r.lock, {
        ...current.options,
        lockTimeout: r.ttl_ms || current.options.lockTimeout,
        externallyAcquiredIdentifier: current.mutex.identifier,
      });
      const renewed = await next.mutex.tryAcquire();
      current.mutex.stopRefresh();
      if (held.get(r.lock) === current) held.set(r.lock, next);
      else next.mutex.stopRefresh();
      return {outcome: renewed ? 'renewed' : 'lost'};
    }
    case 'release': {
      // release() does not return the server's answer, so the outcome is what the library believed.
      const outcome = current?.mutex.isAcquired ? 'released' : 'expired';
      held.delete(r.lock);
      await current?.mutex.release();
      return {outcome};
    }
    case 'valid':
      return {outcome: current?.mutex.isAcquired ? 'yes' : 'no'};
    default:
      return {outcome: 'unsupported', detail: `redis-semaphore has no ${r.op}`};
  }
}

// The library leaves a network error in its background refresh unhandled, which would end the process.
process.on('unhandledRejection', (error) => console.error(error));

createInterface({input: process.stdin})
  .on('line', async (line) => {
    const request = JSON.parse(line);
    const answer = await handle(request).catch((error) => ({outcome: 'unknown', detail: String(error)}));
    send({id: request.id, ...answer});
  })
  .on('close', () => process.exit());
