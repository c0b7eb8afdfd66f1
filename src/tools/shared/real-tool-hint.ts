import { serverText } from '../../base/index.ts';
import type { Machine } from './machine.ts';

/**
 * Tells the user how to get a feature that the built-in tool lacks. Installing the real tool is not enough: containers,
 * lessons and the lab's terminal keep running the built-in one.
 */
export function realToolHint(tool: string, { environment, isContainer, errors }: Machine): string {
  const variable = `DRYDOCK_${tool.toUpperCase()}`;
  if (isContainer === true) return serverText('Containers in the lab can run only the built-in {0}.', tool);
  if (environment[variable])
    return errors.t(
      'Drydock always runs this command itself. To use your own {0}, run it in an ordinary terminal.',
      tool,
    );
  return [
    errors.t(
      'Install the real {0} and restart VS Code. Then choose "Drydock (system shell)" from the menu beside the terminal\'s + button, and run it there.',
      tool,
    ),
    errors.t('Without VS Code, set {0} to its path and run "drydock {1}" in your own shell.', variable, tool),
  ].join('\n');
}
