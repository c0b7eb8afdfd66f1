import { existsSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it, vi } from 'vitest';
import { startShellProcess } from '../../../../src/editor/extension/runtime/shell-process.ts';
import { needsPosix } from '../../../support/needs.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

/** A shell in the middle of a long message, as when a program floods the terminal. */
const floodingShell = `const fs = require('node:fs');
process.on('exit', () => fs.writeFileSync(__dirname + '/cleaned-up', ''));
process.on('disconnect', () => process.exit());
process.on('message', ({ type }) => type === 'stop' && process.exit());
fs.writeSync(3, '{"type":"prompt"}\\n{"type":"output","text":"y');`;

// On Windows, the channel has frames that a plain write would break.
it('lets a flooded terminal clean up when it is closed', needsPosix, async () => {
  const folder = temporaryFolder();
  const cliPath = path.join(folder, 'cli.cjs');
  writeFileSync(cliPath, floodingShell);
  const onEvent = vi.fn();
  const shell = startShellProcess({ cliPath, environment: {}, onEvent, onBadMessage: vi.fn(), onEnd: vi.fn() });
  await expect.poll(() => onEvent).toHaveBeenCalled();

  await shell.stop();

  expect(existsSync(path.join(folder, 'cleaned-up'))).toBe(true);
});
