// @module-tag mocks-vscode
import { expect, it, vi } from 'vitest';
import { prepareLab } from '../../../../../src/editor/extension/views/terminal/prepare-lab.ts';
import { createSimulatedWorld } from '../../../../../src/platform/simulated/index.ts';

vi.mock('../../../../../src/editor/extension/ui/l10n.ts', () => ({ t: String }));
vi.mock('vscode', () => import('../../../../support/fake-vscode.ts'));

const { clock } = createSimulatedWorld(1);
const running = (answerMs: number) => ({ session: { clock, transport: { get: () => clock.sleep(answerMs) } } });

it.each([
  ['starts slowly', { start: () => clock.sleep(40_000) }, 40_000, undefined],
  ['fails to start', { start: () => Promise.reject(new Error('no disk')) }, 0, 'no disk'],
  ['runs', running(10), 10, undefined],
  ['hangs', running(50_000), 2000, expect.stringMatching(/^The cluster does not answer/)],
])('opens a terminal for a lab that %s', async (_, cluster, waitedMs, notice) => {
  const startMs = clock.elapsedMs();
  const opened = prepareLab(cluster as never, true).then((text) => [clock.elapsedMs() - startMs, text]);
  await clock.advance(60_000);
  expect(await opened).toEqual([waitedMs, notice]);
});
