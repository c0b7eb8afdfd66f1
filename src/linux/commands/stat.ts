import { ownValue } from '../../base/index.ts';
import { formatCalendar } from '../lib/strftime.ts';
import type { FileSystemNode } from '../kernel/files/inodes.ts';
import type { Process } from '../kernel/process/process.ts';
import { accountNames } from '../lib/account-names.ts';
import { forEachOperand, modeOf, modeText, modifiedAt, sizeOf } from '../lib/file-operands.ts';
import { hasBusybox } from '../lib/error-messages.ts';
import { printText } from '../lib/output.ts';
import { defineCommand, flag, unsupported } from '../lib/command/index.ts';

export const stat = defineCommand({
  summary: 'Show the size, permissions, owner and time of files',
  usage: 'FILE...',
  details: `Fields:
  %n %N  The name, plain or quoted
  %s %F  The size in bytes, the type
  %a %A  The permissions, in octal or as letters
  %u %U  The owner's ID or name
  %g %G  The group's ID or name
  %y %Y  When it was modified, as a date or in seconds since 1970`,
  flags: {
    format: flag.text('-c --format FORMAT', 'Print only FORMAT, with its fields filled in'),
    followsLinks: flag.boolean('-L --dereference', 'Describe the target of a symbolic link'),
  },
  run(process, { format, followsLinks }, operands) {
    const show = (path: string) => {
      const { node } = process.system.files.get(process.path(path), followsLinks);
      const facts = factsOf(process, path, node);
      const text = format?.replace(
        /%([-0]?)(\d{0,3})([a-zA-Z%])/g,
        (whole, padding: string, width: string, letter: string) => {
          const fact = letter === '%' ? '%' : ownValue(facts, letter);
          if (fact === undefined) throw unsupported(`the format ${whole}`);
          return padding === '-' ? fact.padEnd(Number(width)) : fact.padStart(Number(width), padding || ' ');
        },
      );
      return printText(process, `${text ?? describe(node, facts)}\n`);
    };
    return forEachOperand(process, operands, show, (path) =>
      hasBusybox(process) ? `can't stat '${path}'` : `cannot statx '${path}'`,
    );
  },
});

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
