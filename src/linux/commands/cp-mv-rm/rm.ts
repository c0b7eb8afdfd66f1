import { FileError, unlessFileError } from '../../kernel/files/inodes.ts';
import { isDotName } from '../../kernel/files/path.ts';
import type { Process } from '../../kernel/process/process.ts';
import { takeStep } from '../../lib/cpu-and-memory.ts';
import { cannot, hasBusybox } from '../../lib/error-messages.ts';
import { isProtected, protectionError } from '../../lib/learner-folders.ts';
import { printText } from '../../lib/output.ts';
import { defineCommand, flag } from '../../lib/command/index.ts';
import { removeTree } from '../../lib/remove-tree.ts';
import { ask } from './ask.ts';

export const rm = defineCommand({
  summary: 'Remove files and directories',
  usage: 'FILE...',
  flags: {
    isRecursive: flag.boolean('-r -R --recursive', 'Remove directories with all that is in them'),
    removesEmpty: flag.boolean('-d --dir', 'Also remove directories that are empty'),
    prompting: flag.lastOf({
      force: flag.boolean('-f --force', "Don't ask, and don't report missing files"),
      ask: flag.boolean('-i --interactive', 'Ask about each file'),
    }),
    isVerbose: flag.boolean('-v --verbose', 'Name each file'),
  },
  async run(process, { isRecursive, removesEmpty, prompting, isVerbose }, operands) {
    const folders = isRecursive ? 'all' : removesEmpty ? 'empty' : 'none';
    if (operands.length === 0) return prompting === 'force' ? 0 : process.complain('rm: missing operand');
    const guarded = operands.find((path) => !isDotName(path) && isProtected(process, path));
    if (guarded !== undefined)
      return process.complain(
        `rm: ${unlessFileError(() => refusalOf(process, folders, guarded)) ?? protectionError(guarded).message}`,
      );
    let status = 0;
    const hooks = {
      ask: prompting === 'ask' ? (question: string) => ask(process, question) : undefined,
      async onRemoved(path: string, isFolder: boolean): Promise<void> {
        if (isVerbose) await printText(process, `removed ${isFolder ? 'directory ' : ''}'${path}'\n`);
      },
      async onError(path: string, { code, message }: FileError): Promise<void> {
        if (prompting === 'force' && (code === 'ENOENT' || code === 'ENOTDIR')) return;
        status = await process.complain(`rm: ${cannot(process)} remove '${path}': ${message}`);
      },
    };
    for (const path of operands) {
      try {
        const refusal = refusalOf(process, folders, path);
        if (refusal === undefined) await removeTree(process, path, hooks);
        else status = await process.complain(`rm: ${refusal}`);
      } catch (error) {
        if (!(error instanceof FileError)) throw error;
        await hooks.onError(path, error);
        await takeStep(process);
      }
    }
    return status;
  },
});

/** Why rm leaves a folder alone. Throws FileError. */
function refusalOf(process: Process, folders: 'all' | 'empty' | 'none', path: string): string | undefined {
  const { node, path: real } = process.system.files.get(process.path(path), false);
  const isBusybox = hasBusybox(process);
  if (node.kind !== 'folder') return undefined;
  if (folders === 'none') return isBusybox ? `'${path}' is a directory` : `cannot remove '${path}': Is a directory`;
  if (folders === 'empty' && node.entries.size > 0) throw new FileError('ENOTEMPTY');
  if (isDotName(path))
    return isBusybox ? "can't remove '.' or '..'" : `refusing to remove '.' or '..' directory: skipping '${path}'`;
  return real === '/' && !isBusybox ? "it is dangerous to operate recursively on '/'" : undefined;
}
