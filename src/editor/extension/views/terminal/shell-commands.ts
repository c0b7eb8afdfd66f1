import type { CommandEvent } from './terminal-tab.ts';

/**
 * Gives each command of a system shell one end, with the line of its start, because lessons wait for that. VS Code may
 * correct the line in between, and may report no end, as for a terminal that is closed.
 */
export class ShellCommands {
  private readonly running = new WeakMap<object, string>();
  private readonly onEvent: (event: CommandEvent) => void;

  constructor(onEvent: (event: CommandEvent) => void) {
    this.onEvent = onEvent;
  }

  start(terminal: object, command: string): void {
    this.end(terminal, undefined);
    this.running.set(terminal, command);
    this.onEvent({ type: 'started', command });
  }

  /** line: for a command whose start was missed, or had no line yet. */
  end(terminal: object, exitCode: number | undefined, line?: string): void {
    const command = this.running.get(terminal) || line;
    this.running.delete(terminal);
    if (command !== undefined) this.onEvent({ type: 'ended', command, exitCode });
  }
}
