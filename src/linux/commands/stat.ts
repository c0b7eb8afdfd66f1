import { ownValue } from '../../base/index.ts';
import { formatCalendar } from '../lib/strftime.ts';
import type { FileSystemNode } from '../kernel/files/inodes.ts';
import type { Process, Program } from '../kernel/process/process.ts';
import { accountNames } from '../lib/account-names.ts';
import { forEachOperand, modeOf, modeText, modifiedAt, sizeOf } from '../lib/file-operands.ts';
import { hasBusybox } from '../lib/error-messages.ts';
import { printText } from '../lib/output.ts';
import { unsupported } from '../lib/command/index.ts';
import { optionsOf } from '../lib/parse-options.ts';

export const stat: Program = (process) => {
  const options = optionsOf(process, 'c:L', { format: 'c', dereference: 'L' });
  const show = (path: string) => {
    const { node } = process.system.files.get(process.path(path), options.has('L'));
    const facts = factsOf(process, path, node);
    const text = options
      .value('c')
      ?.replace(/%([-0]?)(\d{0,3})([a-zA-Z%])/g, (whole, flag: string, width: string, letter: string) => {
        const fact = letter === '%' ? '%' : ownValue(facts, letter);
        if (fact === undefined) throw unsupported(`the format ${whole}`);
        return flag === '-' ? fact.padEnd(Number(width)) : fact.padStart(Number(width), flag || ' ');
      });
    return printText(process, `${text ?? describe(node, facts)}\n`);
  };
  return forEachOperand(process, options.operands, show, (path) =>
    hasBusybox(process) ? `can't stat '${path}'` : `cannot statx '${path}'`,
  );
};

/** What each letter of a format stands for. */
function factsOf(process: Process, path: string, node: FileSystemNode) {
  const { uid = 0, gid = 0 } = node;
  const names = accountNames(process);
  const file = sizeOf(node) === 0 ? 'regular empty file' : 'regular file';
  return {
    n: path,
    N: `'${path}'`,
    s: String(sizeOf(node)),
    a: modeOf(node).toString(8),
    A: modeText(node),
    F: { file, folder: 'directory', link: 'symbolic link', device: 'character special file' }[node.kind],
    u: String(uid),
    U: names.user(uid) ?? 'UNKNOWN',
    g: String(gid),
    G: names.group(gid) ?? 'UNKNOWN',
    y: formatCalendar('%F %T.%N +0000', modifiedAt(node)),
    Y: String(Math.floor(modifiedAt(node) / 1000)),
  };
}

function describe(node: FileSystemNode, facts: ReturnType<typeof factsOf>): string {
  const blocks = String(Math.ceil(sizeOf(node) / 512));
  const owner = (id: string, name: string) => `(${id.padStart(5)}/${name.padStart(8)})`;
  return `  File: ${facts.n}${node.kind === 'link' ? ` -> ${node.target}` : ''}
  Size: ${facts.s.padEnd(10)}\tBlocks: ${blocks.padEnd(10)} IO Block: 4096   ${facts.F}
Access: (${facts.a.padStart(4, '0')}/${facts.A})  Uid: ${owner(facts.u, facts.U)}   Gid: ${owner(facts.g, facts.G)}
Modify: ${facts.y}`;
}
