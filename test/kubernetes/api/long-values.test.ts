// @module-tag isolated
import { expect, it } from 'vitest';
import { parseDuration } from '../../../src/formats/index.ts';
import { isQuantity } from '../../../src/kubernetes/api/index.ts';
import { expand } from '../../../src/nodes/kubelet/pod/environment.ts';
import { computedMs } from '../../cpu-time.ts';

/** Texts that once took seconds to forever; now none takes a thousandth of the limit. */
const computedMsMax = 1000;

const long = 100_000;

it.each<[string, () => unknown, unknown]>([
  ['a duration of many parts and no end', () => parseDuration(`${'11m'.repeat(27)}!`), Number.NaN],
  ['a quantity of many digits and no unit', () => isQuantity(`${'1'.repeat(long)}!`), false],
  ['variables that nothing closes', () => expand('$('.repeat(long), () => 'x').length, 2 * long],
])('reads %s at once', (_, read, answer) => {
  const startedMs = computedMs();
  expect(read()).toEqual(answer);
  expect(computedMs() - startedMs).toBeLessThan(computedMsMax);
});

it('replaces variables of an environment as Kubernetes does', () => {
  const lookup = (name: string) => (name === 'A' ? 'a' : undefined);
  expect(expand('$(A) $$(A) $(B) $A $ $) $$ ($(A)$(', lookup)).toBe('a $(A) $(B) $A $ $) $ (a$(');
});
