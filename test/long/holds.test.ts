import { describe, expect, it } from 'vitest';
import { commands, holdMsMax, holdOf } from '../nodes/containers/holds.ts';
import { sampleOf } from './sample.ts';

/** How long each command runs, in ms. HOLD_MS sets it. */
const forMs = Number(process.env['HOLD_MS'] ?? '4000');

describe('no command holds the event loop', () => {
  it.each(sampleOf('commands', commands, 6))('%s', async (command) => {
    expect(await holdOf(command, forMs)).toBeLessThan(holdMsMax);
  });
});
