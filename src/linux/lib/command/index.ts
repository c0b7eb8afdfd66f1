export { checkAppletFlag } from './busybox.ts';
export { type Command, findSubcommand, optionsBySpelling, parseCommandLine } from './command.ts';
export { commandOf, defineCommand, defineSubcommand, type DescribedProgram, wrapProgram } from './define-command.ts';
export * as flag from './flag.ts';
export type { Flag, Flags, FlagUse, FlagValues } from './flag.ts';
export { helpOf } from './help.ts';
export { unsupported, UsageError } from './usage-error.ts';
