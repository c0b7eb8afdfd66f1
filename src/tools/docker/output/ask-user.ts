import { decodeText, say } from '../../../base/index.ts';
import { type Docker, DockerExit } from '../docker-command.ts';

/** Returns a function that asks a question and reads one line. A secret is not shown while the user types it. */
export function createAsker({ machine: { input, output } }: Docker) {
  const chunks = input.chunks()[Symbol.asyncIterator]();
  let typed = '';
  return async (question: string, isSecret = false): Promise<string> => {
    const hidden = isSecret ? input.rawMode() : undefined;
    await output.write(question);
    while (!/[\r\n]/.test(typed) && !typed.includes('\x03')) {
      const next = await chunks.next();
      typed += next.done === true ? '\n' : decodeText(next.value);
    }
    hidden?.dispose();
    if (isSecret) await output.write('\n');
    if (typed.includes('\x03')) throw new DockerExit(130); // Ctrl-C
    const [line = '', rest = ''] = typed.split(/(?:\r\n?|\n)(.*)/s);
    typed = rest;
    return [...line]
      .reduce((text, key) => (key === '\x7f' || key === '\b' ? text.slice(0, -1) : text + key), '')
      .trim();
  };
}

/** Docker's error for a command that needs a terminal, with advice if the user sits at one whose keys don't arrive. */
export function noTerminalError({ input: { keyboardAdvice }, errors }: Docker['machine'], message: string): Error {
  return new Error(keyboardAdvice === undefined ? message : `${message}\n${say(keyboardAdvice, errors.t)}`);
}
