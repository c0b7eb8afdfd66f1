import { showInvisible } from '../../formats/index.ts';
import type { Process, Program } from '../../linux/kernel/index.ts';
import { wrapProgram } from '../../linux/lib/index.ts';
import type { TerminalContext } from './context.ts';
import { findInstalled } from './substitutes.ts';

/** These start the user's own program for every host but a node. */
const passingOn: readonly string[] = ['ssh', 'scp'];

/**
 * A name such as `kubectl.exe` runs the built-in tool. The returned function wraps that tool, so that it says once in
 * each terminal if the user has a program of this name, and how to run it.
 */
export function createHiddenProgramNote(context: TerminalContext): (typed: string, builtIn: Program) => Program {
  const noted = new Set<string>();

  const note = (typed: string, process: Process): void => {
    const [name = ''] = process.args;
    const errors = process.file(2);
    // After `2>&1`, the note would become data.
    const isRead = errors?.terminal !== undefined || errors === context.standardError;
    if (noted.has(name) || !isRead) return;
    // A plain name may find the user's own program too, in a folder that comes first in PATH.
    const path = process.system.findInPath(name, process.variable('PATH'), process.workingFolder);
    const runsBuiltIn = path === `/usr/bin/${name}` && findInstalled(process, name) === undefined;
    if (!runsBuiltIn || passingOn.includes(name)) return;
    const own = process.system.findFileInPath(typed, process.variable('PATH'), process.workingFolder);
    if (own === undefined) return;

    noted.add(name);
    const text = context.t(
      "note: {0} runs Drydock's built-in {1}. To run your own program, type {2}",
      typed,
      name,
      showInvisible(own),
    );
    process.post(2, `${text}\n`);
  };

  return (typed, builtIn) =>
    wrapProgram(builtIn, (process) => {
      note(typed, process);
      return builtIn(process);
    });
}
