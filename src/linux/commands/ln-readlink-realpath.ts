import { FileError, unlessFileError } from '../kernel/files/inodes.ts';
import { baseName, folderName, joinPath, resolvePath } from '../kernel/files/path.ts';
import type { Process } from '../kernel/process/process.ts';
import { Destinations, sameFileError } from '../lib/destinations.ts';
import { hasBusybox } from '../lib/error-messages.ts';
import { attempt, forEachOperand, OperandError } from '../lib/file-operands.ts';
import { printText } from '../lib/output.ts';
import { defineCommand, flag } from '../lib/command/index.ts';
import { isSameEntry } from '../lib/same-file.ts';

export const ln = defineCommand({
  summary: 'Make links to files',
  usage: 'TARGET... [NAME]',
  flags: {
    isSymbolic: flag.boolean('-s --symbolic', 'Make a symbolic link, not a hard one'),
    forces: flag.boolean('-f --force', 'Replace a file that has the name'),
    keepsOutOfLinks: flag.boolean('-n', "If NAME is a link to a directory, don't enter it"),
    isExact: flag.boolean('-T', 'Make NAME itself, never a link inside it'),
    isVerbose: flag.boolean('-v --verbose', 'Name each link'),
  },
  async run(process, { isSymbolic, forces, keepsOutOfLinks, isExact, isVerbose }, paths) {
    const { files } = process.system;
    const operands = paths.length === 1 && !isExact ? [...paths, '.'] : paths;
    const destinations = new Destinations(
      process,
      operands,
      isExact ? 'none' : keepsOutOfLinks ? 'folder' : 'folder-or-link',
    );
    process.system.host.originalImage?.provideFiles(process, destinations.sources);
    const link = async (target: string): Promise<void> => {
      const name = destinations.pathFor(target);
      const [path, targetPath] = [process.path(name), process.path(target)];
      const found = isSymbolic
        ? unlessFileError(() => files.find(targetPath))
        : attempt(hasBusybox(process) ? target : `failed to access '${target}'`, () => files.get(targetPath, false));
      const make = (at: string): void => (isSymbolic ? files.makeLink(target, at) : files.makeHardLink(targetPath, at));
      if (forces) {
        if (files.find(path, false)?.node.kind === 'folder')
          throw new OperandError(`${name}: cannot overwrite directory`);
        if (found !== undefined && isSameEntry(process, found.path, name)) throw sameFileError(target, name);
        if (!isSymbolic) destinations.checkUnused(target);
        files.replaceByLink(path, make);
      } else make(path);
      destinations.add(target);
      if (isVerbose) await printText(process, `'${name}' ${isSymbolic ? '->' : '=>'} '${target}'\n`);
    };
    return forEachOperand(process, destinations.sources, link, (target) => {
      const name = destinations.pathFor(target);
      return hasBusybox(process) ? name : `failed to create ${isSymbolic ? 'symbolic' : 'hard'} link '${name}'`;
    });
  },
});

export const readlink = defineCommand({
  summary: 'Print where symbolic links point',
  usage: 'FILE...',
  flags: {
    required: flag.lastOf({
      parents: flag.boolean('-f --canonicalize', 'Print the absolute path, with all links resolved'),
      all: flag.boolean('-e', 'Like -f, but the file must exist'),
      none: flag.boolean('-m', 'Like -f, but directories may be missing'),
    }),
    omitsNewline: flag.boolean('-n', "Don't end the line, if there is one FILE"),
  },
  run(process, { required, omitsNewline }, operands) {
    const end = omitsNewline && operands.length === 1 ? '' : '\n';
    return forEachOperand(process, operands, async (path) => {
      const result = unlessFileError(() => {
        if (required !== undefined) return canonicalPath(process, required, path);
        const { node } = process.system.files.get(process.path(path), false);
        return node.kind === 'link' ? node.target : undefined;
      });
      return result === undefined ? 1 : printText(process, result + end);
    });
  },
});

export const realpath = defineCommand({
  summary: 'Print absolute paths, with all links resolved',
  usage: 'FILE...',
  flags: {
    required: flag.lastOf({
      all: flag.boolean('-e', 'The file must exist'),
      none: flag.boolean('-m', 'Its directories may be missing too'),
    }),
  },
  run(process, { required }, operands) {
    return forEachOperand(process, operands, (path) =>
      printText(process, `${canonicalPath(process, required, path)}\n`),
    );
  },
});

/** With -e all parts must exist, with -m none, and otherwise all but the last. Throws FileError. */
function canonicalPath(process: Process, required: 'all' | 'parents' | 'none' | undefined, path: string): string {
  const { files } = process.system;
  const resolve = (absolute: string): string => {
    try {
      return required === 'all' ? files.get(absolute).path : (files.find(absolute)?.path ?? files.pathOfNew(absolute));
    } catch (error) {
      if (required !== 'none' || absolute === '' || !(error instanceof FileError) || error.code === 'ENAMETOOLONG')
        throw error;
      const plain = resolvePath('/', joinPath(resolve(folderName(absolute)), baseName(absolute)));
      return unlessFileError(() => files.find(plain))?.path ?? plain;
    }
  };
  return resolve(process.path(path));
}
