import { serverText } from '../../../base/index.ts';
import type { Program } from '../../../linux/kernel/index.ts';
import { defineCommand, execCommand, flag, UsageError } from '../../../linux/lib/index.ts';

const script = `set -e; mode=$1 owner=$2; shift 2
mkdir -p -m "$mode" -- "$@"; chmod -- "$mode" "$@"; [ -z "$owner" ] || chown -- "$owner" "$@"`;

/** `install -d`, with which guides make the folder for a repository's key. */
export const install: Program = defineCommand({
  summary: 'Make directories with a mode and an owner',
  usage: '-d DIRECTORY...',
  helpFlags: '-h',
  flags: {
    makesFolders: flag.boolean('-d --directory', 'Make directories and their parents (required)'),
    mode: flag.text('-m --mode MODE', 'Their permissions (default: 755)'),
    owner: flag.text('-o --owner USER', 'Their owner'),
    group: flag.text('-g --group GROUP', 'Their group'),
  },
  run(process, { makesFolders, mode = '755', owner = '', group }, operands) {
    if (!makesFolders)
      throw new UsageError(serverText("this lab's install only makes folders, with -d. For a file, use cp and chmod"));
    const account = group === undefined ? owner : `${owner}:${group}`;
    return execCommand(
      process,
      ['sh', '-c', script, 'install', mode, account, ...operands],
      (error) => `install: ${error}`,
    );
  },
});
