import { expect, it } from 'vitest';
import { createWaiter } from '../../../../../src/editor/extension/course/player/waiter.ts';
import { createSimulatedWorld } from '../../../../../src/platform/simulated/index.ts';

function startWait() {
  const { clock } = createSimulatedWorld(1);
  const seen = new Set<string>();
  const wait = { holds: false, outcome: 'waits' };
  createWaiter(clock, () => seen)
    .until(
      () => 'not ready',
      () => wait.holds,
      1000,
    )
    .then(
      () => (wait.outcome = 'done'),
      (error: Error) => (wait.outcome = error.message),
    );
  return { clock, seen, wait };
}

it('goes on after the computer has slept', async () => {
  const { clock, wait } = startWait();
  clock.jump(3_600_000, 'macos');
  await clock.advance(50_000);
  wait.holds = true;
  await clock.advance(1000);
  expect([wait.outcome, clock.pendingCount]).toEqual(['done', 0]);
});

it.each([
  ['a minute without progress', false, 60],
  ['five minutes with progress', true, 300],
])('fails after %s', async (_, hasProgress, limitSeconds) => {
  const { clock, seen, wait } = startWait();
  let seconds = 0;
  for (; wait.outcome === 'waits' && seconds < 1000; seconds++) {
    if (hasProgress) seen.add(String(seconds));
    await clock.advance(1000);
  }
  expect([wait.outcome, seconds, clock.pendingCount]).toEqual(['not ready', limitSeconds, 0]);
});
