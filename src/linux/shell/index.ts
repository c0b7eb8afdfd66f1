export { builtins } from './builtins/builtins.ts';
export { quoteIfNeeded } from './escapes.ts';
export { hasPattern, matchesPattern } from './glob-pattern.ts';
export { InteractiveShell, type ShellListener } from './interactive-shell.ts';
export { shellProgram } from './program.ts';
export { promptedLines } from './prompted-lines.ts';
export { Shell } from './shell.ts';
