import type { Machine } from './machine.ts';

/**
 * Tells the user how to get a feature that the built-in tool lacks. Installing the real tool is not enough: containers,
 * lessons and the lab's terminal keep running the built-in one.
 */
export function realToolHint(tool: string, { environment, isContainer }: Machine): string {
  const variable = `DRYDOCK_${tool.toUpperCase()}`;
  if (isContainer === true) return `Containers in the lab can run only the built-in ${tool}.`;
  if (environment[variable])
    return `Drydock always runs this command itself. To use your own ${tool}, run it in an ordinary terminal.`;
  return [
    `Install the real ${tool} and restart VS Code. Then choose "Drydock (system shell)" from the menu beside the terminal's + button, and run it there.`,
    `Without VS Code, set ${variable} to its path and run "drydock ${tool}" in your own shell.`,
  ].join('\n');
}
