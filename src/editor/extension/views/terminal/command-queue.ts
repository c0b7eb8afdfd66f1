/** Text for a shell's prompt. `runs`: Enter follows. */
export interface QueuedCommand {
  readonly text: string;
  readonly runs: boolean;
}

/** Holds the commands of buttons until a terminal's shell shows its prompt, so that no running program gets one. */
export class CommandQueue {
  private readonly send: (command: QueuedCommand) => void;
  private readonly waiting: QueuedCommand[] = [];
  private isAtPrompt = false;
  private onIdle: (() => void) | undefined;
  /** True once a command has had a single `&`. Its job may still run. */
  mayHaveJobs = false;
  private current: { readonly command: string; readonly isQueued: boolean } | undefined;

  /** Nothing is sent before the first call of `onPrompt`. */
  constructor(send: (command: QueuedCommand) => void) {
    this.send = send;
  }

  /** The command that runs now, or is about to. */
  get running(): string | undefined {
    return this.current?.command;
  }

  /** True while a command runs that the user has typed. It may never end, so nothing should wait for it. */
  get isTaken(): boolean {
    return this.current?.isQueued === false;
  }

  /** Sends a command now, or after all earlier ones have ended. */
  add(command: QueuedCommand): void {
    this.waiting.push(command);
    this.sendNext();
  }

  /** True while a command has not been sent. */
  has(command: QueuedCommand): boolean {
    return this.waiting.includes(command);
  }

  /** Takes a command back. Returns false if it has been sent. */
  withdraw(command: QueuedCommand): boolean {
    return this.has(command) && this.waiting.splice(this.waiting.indexOf(command), 1).length > 0;
  }

  /** Calls `run` once, as soon as no command runs or waits. It replaces an earlier callback. */
  whenIdle(run: () => void): void {
    const isIdle = this.current === undefined && this.waiting.length === 0;
    this.onIdle = isIdle ? undefined : run;
    if (isIdle) run();
  }

  /** The shell has started a command. */
  onStart(command: string): void {
    this.mayHaveJobs ||= /(?<![&>|])&(?![&>])/.test(command);
    this.isAtPrompt = false;
    this.current = { command, isQueued: this.current?.isQueued === true };
  }

  /** The shell waits for a command. */
  onPrompt(): void {
    this.isAtPrompt = true;
    this.current = undefined;
    this.sendNext();
    if (this.onIdle !== undefined) this.whenIdle(this.onIdle);
  }

  /** The shell is gone. Drops the commands that waited for it. */
  reset(): void {
    this.isAtPrompt = false;
    this.current = undefined;
    this.waiting.length = 0;
  }

  private sendNext(): void {
    const next = this.isAtPrompt ? this.waiting.shift() : undefined;
    if (next === undefined) return;
    if (next.runs) {
      this.isAtPrompt = false;
      this.current = { command: next.text, isQueued: true };
    }
    this.send(next);
    this.sendNext();
  }
}
