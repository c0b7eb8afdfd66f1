/** What our source or its packages use, and Safari 17.0 or Chrome 120 lacks. Each is added only where it is missing. */

const missing: readonly [owner: object, name: string, value: unknown][] = [
  [AbortSignal, 'any', anySignal],
  [URL, 'parse', (url: string, base?: string) => (URL.canParse(url, base) ? new URL(url, base) : null)],
  [Error, 'captureStackTrace', (target: object) => Object.assign(target, { stack: new Error().stack })],
  [Symbol, 'dispose', Symbol.for('Symbol.dispose')],
  [Symbol, 'asyncDispose', Symbol.for('Symbol.asyncDispose')],
];

for (const [owner, name, value] of missing)
  if (!(name in owner)) Object.defineProperty(owner, name, { value, writable: true, configurable: true });

function anySignal(signals: readonly AbortSignal[]): AbortSignal {
  const joined = new AbortController();
  for (const signal of signals) {
    if (signal.aborted) joined.abort(signal.reason);
    else signal.addEventListener('abort', () => joined.abort(signal.reason), { signal: joined.signal });
  }
  return joined.signal;
}
