import { baseName, folderName } from '../kernel/files/path.ts';
import { printResult } from '../lib/output.ts';
import { defineCommand, flag } from '../lib/command/index.ts';

export const basename = defineCommand({
  summary: 'Print the last part of a path',
  usage: 'PATH [SUFFIX]',
  flagsFirst: true,
  flags: {
    takesMany: flag.boolean('-a --multiple', 'Take each operand as a path'),
    commonSuffix: flag.text('-s --suffix SUFFIX', 'Like -a, and cut SUFFIX off each name'),
  },
  async run(process, { takesMany, commonSuffix }, operands) {
    if (operands.length === 0) return process.complain('basename: missing operand');
    const [paths, suffix] =
      takesMany || commonSuffix !== undefined ? [operands, commonSuffix] : [operands.slice(0, 1), operands[1]];
    return printResult(
      process,
      paths
        .map(baseName)
        .map((name) => (suffix && name.endsWith(suffix) && name !== suffix ? name.slice(0, -suffix.length) : name)),
    );
  },
});

export const dirname = defineCommand({
  summary: 'Print a path without its last part',
  usage: 'PATH...',
  async run(process, _flags, paths) {
    if (paths.length === 0) return process.complain('dirname: missing operand');
    return printResult(process, paths.map(folderName));
  },
});
