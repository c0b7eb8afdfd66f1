// @module-tag long
// @module-tag isolated
import { describe, expect, it } from 'vitest';
import { createRealWorld } from '../../../src/platform/real/index.ts';
import { commands, holdMsMax, holdOf, longestHold } from './holds.ts';
import { createLab } from './lab.ts';
import { computedMs } from '../../cpu-time.ts';

// test/long/holds.test.ts runs all of them, for longer.
describe('no command holds the event loop', () => {
  it('and this test notices one that does', async () => {
    const hold = await longestHold(async () => {
      const until = computedMs() + 2 * holdMsMax;
      while (computedMs() < until);
    });
    expect(hold).toBeGreaterThan(holdMsMax);
  });

  it('because all programs together pause after 4 ms', async () => {
    const real = createRealWorld('/nonexistent');
    let nowMs = 0;
    let looks = 0;
    let most = 0;
    const clock = {
      ...real.clock,
      elapsedMs() {
        if (new Error().stack?.includes('throttle.ts')) return nowMs; // it reads the clock around a pause, not during work
        most = Math.max(most, ++looks);
        return nowMs++; // each look at the clock comes a millisecond after the last
      },
    };
    const lab = createLab({ world: { ...real, clock } });
    let isOver = false;
    const turn = () => {
      looks = 0;
      if (!isOver) setImmediate(turn);
    };
    turn();
    const count = async () => {
      const { id } = await lab.run({ image: 'busybox', command: ['sleep', '1000'] });
      const { stdout } = await lab.exec(id, ['awk', 'BEGIN { while (i < 5000) i++; print i }']);
      return stdout;
    };
    expect(await Promise.all([count(), count(), count()])).toEqual(['5000\n', '5000\n', '5000\n']);
    isOver = true;
    expect(nowMs).toBeGreaterThan(100);
    expect(most).toBe(5);
  });

  it.each(['chmod -R 700', 'chown -R 1', 'grep -r a', 'du -s'])('because %s pauses between files', async (command) => {
    const real = createRealWorld('/nonexistent');
    let looks = 0;
    const lab = createLab({ world: { ...real, clock: { ...real.clock, elapsedMs: () => looks++ / 100 } } });
    const { id } = await lab.run({ image: 'busybox', command: ['sleep', '1000'] });
    await lab.exec(id, ['sh', '-c', 'mkdir /tmp/d; cd /tmp/d; mkdir $(seq 500)']);
    const before = looks;
    await lab.exec(id, [...command.split(' '), '/tmp/d']);
    expect(looks - before).toBeGreaterThan(400);
  });

  it.each([
    ['busybox', 'nohup'],
    ['busybox', 'busybox'],
    ['nginx', '/docker-entrypoint.sh'],
    ['node', 'docker-entrypoint.sh'],
  ])('because in %s, %s pauses before it becomes another program', async (image, command) => {
    const real = createRealWorld('/nonexistent');
    let looks = 0;
    const lab = createLab({ world: { ...real, clock: { ...real.clock, elapsedMs: () => looks++ / 100 } } });
    const { id } = await lab.run({ image, command: ['sleep', '1000'] });
    const { stdout } = await lab.exec(id, [...Array<string>(200).fill(command), 'echo', 'end']);
    expect(stdout).toBe('end\n');
    expect(looks).toBeGreaterThan(150);
  });

  it('because an option that is given very often is read quickly', async () =>
    expect(await holdOf(`ls -${'l'.repeat(30_000)}`, 5000)).toBeLessThan(100));

  it.each([`-iE '${'[B-\u{1e900}]'.repeat(500)}'`, `-P '[${'\\pL'.repeat(2500)}]'`])(
    'because large classes of letters compile quickly (%#)',
    async (pattern) => expect(await holdOf(`echo a | grep ${pattern}`, 5000)).toBeLessThan(100),
  );

  it.each(commands.filter((_, index) => index % 3 === 0))('%s', async (command) => {
    expect(await holdOf(command, 300)).toBeLessThan(holdMsMax);
  });
});
