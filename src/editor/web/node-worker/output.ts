import { Writable } from 'node:stream';
import { format, inspect } from 'node:util';
import { encodeText } from '../../../base/text.ts';
import { post } from './channel.ts';
import { countWork } from './usage.ts';

/** A program may make 5,000 writes or print 4 MB in a second, after a burst of half as much. */
const pace = { writeMs: 0.2, byteMs: 0.000_25, burstMs: 500 };
const now = performance.now.bind(performance);
/** When the output so far would have been through a pipe of that pace. */
let drainedAtMs = 0;

/** Prints at once, so that a later endless loop holds nothing back. */
export function print(descriptor: 1 | 2, data: string | Uint8Array): void {
  const bytes = typeof data === 'string' ? encodeText(data) : new Uint8Array(data);
  post({ type: 'print', descriptor, bytes });
  countWork('print');
  countWork('byte', bytes.length);

  drainedAtMs = Math.max(drainedAtMs, now()) + pace.writeMs + bytes.length * pace.byteMs;
  while (drainedAtMs - now() > pace.burstMs) {
    // A Worker can't sleep. Without this wait, an endless printer would flood the lab's thread with messages.
  }
}

/** `process.stdout` or `process.stderr`. */
export function createOutputStream(descriptor: 1 | 2, isTerminal: boolean): Writable {
  const stream = new Writable({
    write(chunk: Uint8Array, _encoding, done) {
      print(descriptor, chunk);
      done();
    },
  });
  return Object.assign(stream, { fd: descriptor }, isTerminal && { isTTY: true });
}

/** Node.js' `console`, without colours. */
export function createConsole(stdout: Writable, stderr: Writable): object {
  const counts = new Map<string, number>();
  const startsMs = new Map<string, number>();
  let indent = '';
  const printer =
    (stream: Writable) =>
    (...values: unknown[]) => {
      stream.write(`${indent}${format(...values).replaceAll('\n', `\n${indent}`)}\n`);
    };
  const log = printer(stdout);
  const error = printer(stderr);
  const timeLog = (label = 'default', ...values: unknown[]) => {
    const startMs = startsMs.get(label);
    if (startMs !== undefined) log('%s: %sms', label, (now() - startMs).toFixed(3), ...values);
  };
  return {
    log,
    info: log,
    debug: log,
    warn: error,
    error,
    trace: (...values: unknown[]) => error(values.length === 0 ? 'Trace' : `Trace: ${format(...values)}`),
    dir: (value: unknown, options?: object) => log('%s', inspect(value, options)),
    assert(isTrue: unknown, ...values: unknown[]) {
      if (!isTrue) error(values.length === 0 ? 'Assertion failed' : `Assertion failed: ${format(...values)}`);
    },
    count(label = 'default') {
      counts.set(label, (counts.get(label) ?? 0) + 1);
      log('%s: %d', label, counts.get(label));
    },
    group(...values: unknown[]) {
      if (values.length > 0) log(...values);
      indent += '  ';
    },
    groupEnd() {
      indent = indent.slice(2);
    },
    time(label = 'default') {
      startsMs.set(label, now());
    },
    timeLog,
    timeEnd(label = 'default') {
      timeLog(label);
      startsMs.delete(label);
    },
  };
}
