import { expect, it } from 'vitest';
import { PacedScreen } from '../../../src/lab/terminal/paced-screen.ts';
import { createSimulatedWorld } from '../../../src/platform/simulated/index.ts';

function setUp() {
  const { clock } = createSimulatedWorld(1);
  const shown = { length: 0 };
  const screen = new PacedScreen(clock, (text) => (shown.length += text.length));
  const flood = async (chunkBytes: number) => {
    while (shown.length < 1_000_000) await screen.write(new Uint8Array(chunkBytes).fill(121));
  };
  return { clock, shown, screen, flood };
}

it.each([64 * 1024, 100])('draws a prompt at once while a job floods in writes of %i bytes', async (chunkBytes) => {
  const { clock, screen, flood } = setUp();
  void flood(chunkBytes);
  await clock.advance(100);
  let isWritten = false;
  void screen.write(new Uint8Array(80).fill(36)).then(() => (isWritten = true));
  await clock.advance(2);
  expect(isWritten).toBe(true);
});

it.each([64 * 1024, 100, 10])('shows about 2 MB a second of writes of %i bytes', async (chunkBytes) => {
  const { clock, shown, screen } = setUp();
  let written = 0;
  void (async () => {
    for (; written < 400_000; written += chunkBytes) await screen.write(new Uint8Array(chunkBytes).fill(121));
  })();
  await clock.advance(100);
  expect(shown.length).toBeGreaterThan(190_000);
  expect(shown.length).toBeLessThan(290_000);
});
