import type { Command } from './command/index.ts';

/**
 * For a command to which any word may be data, such as echo. `--help` asks for help only if it stands alone. The parser
 * sees no other line, so `run` reads `process.args`.
 */
export const literalArguments: Pick<Command, 'syntax' | 'rewrite'> = {
  syntax: 'operands',
  rewrite: (args) => (isLoneHelp(args) ? args : []),
};

/** True if `--help` is the only argument. */
export const isLoneHelp = (args: readonly string[]): boolean => args.length === 1 && args[0] === '--help';
