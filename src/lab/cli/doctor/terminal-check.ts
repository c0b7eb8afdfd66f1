import { execFile } from 'node:child_process';
import { mkdtemp } from 'node:fs/promises';
import path from 'node:path';
import { message } from '../../../base/index.ts';
import { standardInput } from '../../../tools/shared/index.ts';
import type { Check, CheckContext } from './finding.ts';

/** A real file, a pipe, Korean letters, and a built-in tool that needs no cluster. */
const commandLine = 'echo 한글 > a.txt && cat a.txt | grep 한 && kubectl version --client';

/** Runs a command line in the lab's terminal, and looks at the keyboard of the terminal that the doctor runs in. */
export const terminalCheck: Check = {
  title: message('Terminal'),
  async run(context) {
    const output = await runShell(context);
    if (!/^한글\r?\nClient Version: /.test(output)) throw new Error(`wrong output: ${output}`);
    if (standardInput().keyboardAdvice === undefined)
      return {
        status: 'ok',
        detail: message("the lab's shell and kubectl work"),
      };
    return {
      status: 'note',
      detail: message(
        "the lab's shell and kubectl work. This terminal passes no keys to the tools: use the lab's terminal for -it",
      ),
    };
  },
};

async function runShell({ scratchFolder, cliPath, signal }: CheckContext): Promise<string> {
  const cwd = await mkdtemp(path.join(scratchFolder, 'shell-'));
  // A lab that does not exist, so that the check leaves the user's lab and its history alone.
  const lab = path.join(scratchFolder, 'lab');
  const env = {
    ...process.env,
    ELECTRON_RUN_AS_NODE: '1',
    DRYDOCK_LAB: lab,
    DRYDOCK_KUBECONFIG: path.join(lab, 'kubeconfig'),
    DRYDOCK_KUBECTL: '',
  };
  return new Promise((resolve, reject) => {
    const args = [cliPath, 'shell', '-c', commandLine];
    const child = execFile(process.execPath, args, { cwd, env, signal, windowsHide: true }, (error, output, errors) => {
      if (error === null) resolve(output);
      else reject(new Error(`exit ${error.signal ?? error.code}: ${/^\w*Error\b.*/m.exec(errors)?.[0] ?? errors}`));
    });
    child.stdin?.end();
  });
}
