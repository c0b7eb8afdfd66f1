import path from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';
import { startShellInProcess } from '../../../src/editor/web/shell-in-process.ts';
import type { ShellEvent, ShellSettings } from '../../../src/formats/messages/index.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

function openShell(otherLab: Partial<ShellSettings>) {
  const folder = temporaryFolder();
  const settings = { labFolder: folder, ownFolder: folder, language: 'en', ...otherLab } as const;
  const place = { workspaceFolders: [], kubeconfig: path.join(folder, 'kubeconfig') };
  let output = '';
  const onEvent = (event: ShellEvent) => (output += event.type === 'output' ? event.text : '');
  const shell = startShellInProcess({ cliPath: '', environment: {}, onEvent, onBadMessage() {}, onEnd() {} });
  shell.send({ type: 'start', settings, place, size: { columns: 200, rows: 20 }, isTrusted: true });
  onTestFinished(() => shell.stop());
  return {
    shell,
    lines: () =>
      stripVTControlCharacters(output)
        .trim()
        .split(/[\r\n]+/),
  };
}

it('names another lab in the prompt, also in the learner’s own, and says once how to get back', async () => {
  const { shell, lines } = openShell({ labLabel: '[lesson lab]', wayBack: 'Close the lesson.' });
  await expect.poll(() => lines().at(-1)).toBe('[lesson lab] ~ $');
  shell.send({ type: 'command', text: 'PS1="mine> "', runs: true });
  await expect.poll(() => lines().at(-1)).toBe('[lesson lab] mine>');
  expect(lines().filter((line) => line === 'Close the lesson.')).toHaveLength(1);
});

it('does not name the user’s own lab', async () => {
  const { lines } = openShell({});
  await expect.poll(() => lines().at(-1)).toBe('~ $');
});
