import { fail } from '../../errors.ts';
import { type Machine, readUserText } from '../../../shared/index.ts';

/**
 * Opens a file in the user's editor and resolves with its text once the editor is closed. Rejects with upstream's
 * texts. Kubernetes: kubectl/pkg/cmd/util/editor.
 */
export async function editFile(machine: Machine, path: string): Promise<string> {
  const { environment, platform } = machine;
  const isWindows = platform === 'win32';
  const editor = environment['KUBE_EDITOR'] || environment['EDITOR'] || (isWindows ? 'notepad' : 'vi');
  const { exitCode } = await machine
    .run(callOf(editor, path, isWindows, environment['SHELL']))
    .catch(() => fail(`unable to launch the editor ${JSON.stringify(editor)}`));
  if (exitCode !== 0) fail(`there was a problem with the editor ${JSON.stringify(editor)}`);
  return readUserText(machine, path);
}

/**
 * How to start the editor. `code --wait` is a program with an argument. A command line with quotes is run by the shell.
 */
function callOf(editor: string, path: string, isWindows: boolean, shell: string | undefined) {
  const hasQuotes = /["'\\]/.test(editor);
  if (hasQuotes && !isWindows)
    return { command: shell || '/bin/sh', args: ['-c', `${editor} ${JSON.stringify(path)}`] };
  // On Windows the machine adds the quotes that cmd needs. A path without quotes may have spaces.
  const words = hasQuotes && !editor.includes('"') ? [editor] : (editor.match(/"[^"]*"|[^ ]+/g) ?? []);
  const [command = '', ...args] = words.map((word) => word.replaceAll('"', ''));
  return { command, args: [...args, path] };
}
