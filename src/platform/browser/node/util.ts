/** `inspect` and `format` are Node.js' own code, from the package node-inspect-extracted. */
export { format, formatWithOptions, inspect, stripVTControlCharacters } from 'node-inspect-extracted';
export { isDeepStrictEqual } from '../util/deep-equal.ts';
export { parseArgs } from '../util/parse-args.ts';

export const { TextDecoder, TextEncoder } = globalThis;

const custom = Symbol.for('nodejs.util.promisify.custom');

function toPromising(run: (...args: never[]) => unknown): (...args: unknown[]) => Promise<unknown> {
  if (custom in run) return run[custom] as () => Promise<unknown>;
  return function (this: unknown, ...args) {
    return new Promise((resolve, reject) => {
      const done = (error: unknown, value: unknown) => (error ? reject(error) : resolve(value));
      Reflect.apply(run, this, [...args, done]);
    });
  };
}

/** Turns a function with a callback into one that returns a promise. A function may bring its own, as `promisify.custom`. */
export const promisify = Object.assign(toPromising, { custom });

/** The old way to extend a class. */
export function inherits(child: { prototype: object }, parent: { prototype: object }): void {
  Object.defineProperty(child, 'super_', { value: parent, writable: true, configurable: true });
  Object.setPrototypeOf(child.prototype, parent.prototype);
}

/** The package ws asks this. */
export const types = { isUint8Array: (value: unknown): boolean => value instanceof Uint8Array };
