import { decodeText, encodeText } from '../../base/index.ts';
import { ownCodeName, preludeEnd, preludeStart, withoutHostPaths } from './preload/container-path.ts';

/** Above an uncaught error, Node.js prints the line that has thrown it, and marks a column. This is such a line of ours. */
const ownSourceLine = new RegExp(`^${ownCodeName}:\\d+\\r?\\n.*\\r?\\n[ \\t]*\\^*\\r?\\n(?:\\r?\\n)?`, 'm');

/** Returns a filter for a program's output. It removes the machine's folder of modules, and our own code. */
export function hideHostPaths(codeFolder: string, entryPath: string): (chunk: Uint8Array) => Uint8Array {
  const hide = withoutHostPaths(codeFolder, entryPath);
  return (chunk) => {
    const text = decodeText(chunk);
    const shown = withoutPrelude(hide(text).replace(ownSourceLine, ''));
    return shown === text ? chunk : encodeText(shown);
  };
}

/** Restores the first line of a module above an error, and moves the mark below it. */
function withoutPrelude(text: string): string {
  const start = text.indexOf(`:1\n${preludeStart}`) + ':1\n'.length;
  const end = start < ':1\n'.length ? -1 : text.indexOf(preludeEnd, start) + preludeEnd.length;
  if (end < start) return text;
  return text.slice(0, start) + text.slice(end).replace(new RegExp(`\\n {0,${end - start}}`), '\n');
}
