import { cpSync, existsSync } from 'node:fs';
import path from 'node:path';
import { root } from '../../scripts/root.ts';
import { it } from '../support/window/fixture.ts';
import { clearWindow, startOver } from '../support/window/start-over.ts';
import { openWindow } from '../support/window/user-window.ts';
import { editChart } from './editing/chart.ts';
import { helpedFiles, writeWithHelp } from './editing/manifest-help.ts';
import { editOutside } from './editing/outside-files.ts';
import { pastedFiles, pasteFromBlog } from './editing/pasted.ts';
import { toolFiles, typeToolFiles } from './editing/tool-files.ts';

/** In Korean, and without a kubectl on the PATH. The files of tools need no lab, so it starts after them. */
it('a user writes manifests with the editor’s help', async ({ walk }) => {
  cpSync(path.join(root, 'test', 'editor', 'language', 'chart'), path.join(walk.scratch, 'work', 'web'), {
    recursive: true,
  });
  const folders = (process.env['PATH'] ?? '').split(path.delimiter);
  const window = await openWindow(walk, {
    files: toolFiles,
    language: 'ko',
    settings: { 'drydock.autoStart': 'never', 'files.eol': '\n' },
    environment: { PATH: folders.filter((folder) => !existsSync(path.join(folder, 'kubectl'))).join(path.delimiter) },
  });
  await typeToolFiles(window);
  await clearWindow(window);
  await editChart(window);

  await startOver(window, { ...pastedFiles, ...helpedFiles });
  await editOutside(window);
  await pasteFromBlog(window);
  await clearWindow(window);
  await writeWithHelp(window);
});
