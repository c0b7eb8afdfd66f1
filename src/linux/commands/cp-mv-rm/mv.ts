import { FileError, type FileSystemNode, isSameNode, unlessFileError } from '../../kernel/files/inodes.ts';
import { baseName, foldName, isDotName } from '../../kernel/files/path.ts';
import type { Process } from '../../kernel/process/process.ts';
import { checkKinds, Destinations, sameFileError } from '../../lib/destinations.ts';
import { hasBusybox } from '../../lib/error-messages.ts';
import { attempt, forEachOperand, OperandError } from '../../lib/file-operands.ts';
import { isProtected, protectionError } from '../../lib/learner-folders.ts';
import { printText } from '../../lib/output.ts';
import { defineCommand, flag } from '../../lib/command/index.ts';
import { isSameEntry } from '../../lib/same-file.ts';
import { ask } from './ask.ts';
import { isInside } from './copier.ts';
import { moveByCopy } from './move-by-copy.ts';

export const mv = defineCommand({
  summary: 'Move or rename files and directories',
  usage: 'SOURCE... TARGET',
  flags: {
    overwrites: flag.lastOf({
      always: flag.boolean('-f --force', 'Overwrite without asking (default)'),
      ask: flag.boolean('-i --interactive', 'Ask before overwriting'),
      never: flag.boolean('-n --no-clobber', 'Never overwrite'),
    }),
    isVerbose: flag.boolean('-v --verbose', 'Name each file'),
    isExact: flag.boolean('-T', 'Move to TARGET itself, never into it'),
  },
  async run(process, { overwrites, isVerbose, isExact }, operands) {
    const { files } = process.system;
    const respells = isRespelling(process, operands);
    const destinations = new Destinations(process, operands, isExact || respells ? 'none' : 'folder-or-link');
    const guarded = destinations.sources.find((path) => !isDotName(path) && isProtected(process, path));
    if (guarded !== undefined) throw protectionError(guarded);
    const isBusybox = hasBusybox(process);
    const moveOne = async (from: string): Promise<number> => {
      const to = destinations.pathFor(from);
      const { node } = attempt(isBusybox ? `can't rename '${from}'` : `cannot stat '${from}'`, () =>
        files.get(process.path(from), false),
      );
      const old = respells ? undefined : files.find(process.path(to), false)?.node;
      if (old !== undefined) {
        if (overwrites === 'never') return 0;
        if (isSameNode(node, old) && isBusybox && isSameEntry(process, from, to)) return 0;
        if (isSameNode(node, old) || isLinkTo(process, from, node, to)) throw sameFileError(from, to);
        if (overwrites === 'ask' && !(await ask(process, `overwrite '${to}'`))) return 0;
        checkKinds(from, node, to, old);
        if (old.kind !== 'folder') destinations.checkUnused(from);
      }
      if (isDotName(from)) throw new FileError('EBUSY');
      if (node.kind === 'folder' && isInside(process, to, from))
        throw isBusybox
          ? new FileError('EINVAL')
          : new OperandError(`cannot move '${from}' to a subdirectory of itself, '${to}'`);
      const status = await move(process, from, to, () => destinations.add(from));
      if (status === 0 && isVerbose) await printText(process, `${isBusybox ? '' : 'renamed '}'${from}' -> '${to}'\n`);
      return status;
    };
    return forEachOperand(process, destinations.sources, moveOne, (from) =>
      isBusybox ? `can't rename '${from}'` : `cannot move '${from}' to '${destinations.pathFor(from)}'`,
    );
  },
});

async function move(process: Process, from: string, to: string, onArrival: () => void): Promise<number> {
  const { files, processes } = process.system;
  const [source, destination] = [process.path(from), process.path(to)];
  const before = files.get(source, false);
  const after = before.node.kind === 'folder' ? files.pathOfNew(destination) : undefined;
  try {
    files.rename(source, destination);
  } catch (error) {
    if (!(error instanceof FileError) || error.code !== 'EXDEV') throw error;
    return moveByCopy(process, from, to, onArrival);
  }
  onArrival();
  // A process stays in its working folder when that gets another name.
  for (const other of after === undefined ? [] : processes)
    if (other.system.files.rootVolume === files.rootVolume && `${other.workingFolder}/`.startsWith(`${before.path}/`))
      other.workingFolder = after + other.workingFolder.slice(before.path.length);
  return 0;
}

/** True for `mv readme README` on a disk that ignores case. */
function isRespelling(process: Process, [from = '', to = '', extra]: readonly string[]): boolean {
  const [one, other] = [baseName(from), baseName(to)];
  return extra === undefined && one !== other && foldName(one) === foldName(other) && isSameEntry(process, from, to);
}

/** Such a link would replace the file that it points to. */
function isLinkTo(process: Process, from: string, node: FileSystemNode, to: string): boolean {
  const target =
    node.kind === 'link' ? unlessFileError(() => process.system.files.find(process.path(from))) : undefined;
  return target !== undefined && isSameEntry(process, target.path, to);
}
