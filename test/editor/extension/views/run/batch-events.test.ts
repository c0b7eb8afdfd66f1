import { expect, it } from 'vitest';
import { batchEvents } from '../../../../../src/editor/extension/views/run/batch-events.ts';
import type { RunEvent } from '../../../../../src/formats/messages/index.ts';
import { createSimulatedWorld } from '../../../../../src/platform/simulated/index.ts';

it('shows events together and in order, 100 ms after the first or at a flush', async () => {
  const { clock } = createSimulatedWorld(1);
  const line = (text: string): RunEvent => ({ type: 'output', text });
  const shown: RunEvent[] = [];
  const batch = batchEvents(clock, (event) => shown.push(event));

  batch.add(line('a'));
  await clock.advance(99);
  batch.add(line('b'));
  expect(shown).toEqual([]);
  await clock.advance(1);
  expect(shown.splice(0)).toEqual([line('a'), line('b')]);

  batch.add(line('c'));
  batch.flush();
  expect(shown).toEqual([line('c')]);
});
