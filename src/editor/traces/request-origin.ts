import { type Message, message } from '../../base/index.ts';
import type { RequestTrace } from '../../kubernetes/api/index.ts';

/** kubectl's header has no arguments, so only the extension's has a file. */
const fileFlag = ' -f ';

/** True if kubectl itself has sent a request, and not a button that works like it. */
export const isFromKubectl = ({ spec: { command = '' } }: RequestTrace): boolean =>
  command.startsWith('kubectl') && !command.includes(fileFlag);

/**
 * Says where a request came from. The server learns only a command's name, so the object stands apart from it: together
 * they would look like a command line that nobody typed.
 */
export function originOf({ command, verb }: Pick<RequestTrace['spec'], 'command' | 'verb'>, object: string): Message {
  if (command === undefined)
    return object === '' ? message('a request') : message('a request ({0}: {1})', verb, object);
  const at = command.indexOf(fileFlag);
  if (at >= 0) return message('applying {0} in the editor', decodeFileName(command.slice(at + fileFlag.length)));
  return message('{0}', object === '' ? command : `${command} (${object})`);
}

function decodeFileName(name: string): string {
  try {
    return decodeURI(name);
  } catch {
    return name; // it was not encoded
  }
}
