/** The part of node:assert/strict that the scripted learner uses. */
import { inspect, isDeepStrictEqual } from 'node:util';

function ok(value: unknown, message = 'the value is falsy'): void {
  if (!value) throw new Error(message);
}

const comparing =
  (isSame: (a: unknown, b: unknown) => boolean) =>
  (actual: unknown, wanted: unknown, message = '') => {
    if (!isSame(actual, wanted)) throw new Error(`${message}\n${inspect({ actual, wanted }, { depth: 8 })}`.trim());
  };

export default Object.assign(ok, {
  ok,
  equal: comparing(Object.is),
  deepEqual: comparing(isDeepStrictEqual),
  doesNotMatch: (text: string, pattern: RegExp, message?: string) => ok(!pattern.test(text), message),
  fail: (message?: string) => ok(false, message),
  ifError(error: unknown): void {
    if (error !== undefined && error !== null) throw error;
  },
});
