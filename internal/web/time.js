// Formats times as a schedule writes them; internal/source/duration does the same in Go.

/**
 * Returns a bare number of ticks or, with the unit "ms", a duration such as 1m30s.
 * @param {number} t not negative
 * @param {string} [unit]
 */
export function timeText(t, unit) {
  if (!unit) return String(t);
  if (t && t < 1e3) return t + unit;
  return [t / 36e5 | 0, t / 6e4 % 60 | 0, t % 6e4 / 1e3].map((n, i) => n ? n + 'hms'[i] : '').join('') || '0s';
}

/** @type {(t: number, unit?: string) => string} Returns "tick 3" or "1.5s". */
export const instant = (t, unit) => (unit ? '' : 'tick ') + timeText(t, unit);
