import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { createMachineNpm } from '../../src/platform/real/packages/machine-npm.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

/** Runs an npm that prints three lines. After each, `pauseMinutes` pass. */
function runWithPauses(pauseMinutes: number, lingerMs: number): Promise<number | undefined> {
  const folder = temporaryFolder();
  const bin = path.join(folder, 'node_modules', 'npm', 'bin');
  mkdirSync(bin, { recursive: true });
  writeFileSync(path.join(bin, 'npm-cli.js'), String.raw`console.log('a\nb\nc'); setTimeout(() => {}, ${lingerMs})`);
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => {
    vi.useRealTimers();
  });
  const options = { cacheFolder: folder, scratchFolder: folder, downloads: false, environment: { PATH: folder } };
  return createMachineNpm(options)({
    args: [],
    files: new Map(),
    shownFolder: '/app',
    signal: new AbortController().signal,
    onOutput: () => void vi.advanceTimersByTime(pauseMinutes * 60_000),
    onFile: () => undefined,
  });
}

it('lets npm go on while it makes progress', async () => expect(await runWithPauses(9, 100)).toBe(0));

it('ends an npm that stays silent', () =>
  expect(runWithPauses(11, 20_000)).rejects.toThrow('no progress for 10 minutes'));
