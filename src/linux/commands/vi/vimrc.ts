import type { StartCommand } from './editor.ts';
import { decodeFile } from './file-format.ts';

const vimrcBytesMax = 64 * 1024;
const blockStart = /^[\s:]*(?:if|for|wh|while|try|fu|fun|func[a-z]*)\b/;
const blockEnd = /^[\s:]*(?:en|end[a-z]*)\s*$/;
const stringOrComment = /'[^']*'|"[^"]*"?/g;

/** The commands of a vimrc. Of a block of Vim script only the first line stays, which vi then refuses. */
export function parseVimrc(bytes: Uint8Array): StartCommand[] {
  if (bytes.length > vimrcBytesMax)
    return [{ line: '', origin: '.vimrc', refusal: `not read, because it is larger than ${vimrcBytesMax / 1024} KiB` }];
  const commands: StartCommand[] = [];
  let blockDepth = 0;
  for (const { line, number } of joinContinuedLines(decodeFile(bytes).text)) {
    if (line.startsWith('"')) continue;
    if (blockDepth === 0) commands.push({ line, origin: `.vimrc line ${number}`, isFromVimrc: true });
    for (const command of line.replace(stringOrComment, '').split(/(?<![\\|])\|(?!\|)/)) {
      if (blockStart.test(command)) blockDepth++;
      else if (blockEnd.test(command) && blockDepth > 0) blockDepth--;
    }
  }
  return commands;
}

/** Vim: `:help line-continuation`. */
function joinContinuedLines(text: string): readonly { line: string; number: number }[] {
  const lines: { line: string; number: number }[] = [];
  for (const [index, indented] of text.split(/\r?\n/).entries()) {
    const [line, previous] = [indented.trimStart(), lines.at(-1)];
    if (previous !== undefined && line.startsWith('\\')) previous.line += line.slice(1);
    else lines.push({ line, number: index + 1 });
  }
  return lines;
}
