import { expect, it } from 'vitest';
import { createDeferred, type Deferred } from '../../../src/base/index.ts';
import { repeatRuns } from '../../../src/project/run/repeat-runs.ts';

function start() {
  const started: { end: Deferred<void>; signal: AbortSignal; outdated: AbortSignal }[] = [];
  const runs = repeatRuns((signals) => {
    const end = createDeferred<void>();
    started.push({ end, ...signals });
    return end.promise;
  });
  return { runs, started };
}

it('runs exactly once more after any number of triggers, also after a failure', async () => {
  const { runs, started } = start();
  const first = runs.trigger();
  const later = [runs.trigger(), runs.trigger(), runs.trigger()];
  expect(started.map(({ outdated }) => outdated.aborted)).toEqual([true]);

  started[0]?.end.reject(new Error('broken'));
  await expect(first).rejects.toThrow('broken');
  started[1]?.end.resolve();
  await Promise.all(later);
  expect(started.map(({ outdated }) => outdated.aborted)).toEqual([true, false]);
  void runs.trigger();
  expect(started).toHaveLength(3);
});

it('aborts the present run at its disposal, and starts no other', async () => {
  const { runs, started } = start();
  const triggers = [runs.trigger(), runs.trigger()];
  runs.dispose();
  started[0]?.end.resolve();
  await Promise.all(triggers);
  expect(started.map(({ signal }) => signal.aborted)).toEqual([true]);
});
