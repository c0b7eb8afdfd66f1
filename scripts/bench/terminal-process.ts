import { type ChildProcess, type ForkOptions, fork } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { stripVTControlCharacters } from 'node:util';
import type { ShellEvent, ShellRequest } from '../../src/formats/messages/index.ts';

type Start = Omit<Extract<ShellRequest, { type: 'start' }>, 'type' | 'size'>;

/** The process of a lab terminal, as a window sees it. For benchmarks and tests. */
export class TerminalProcess extends EventEmitter {
  readonly child: ChildProcess;
  /** The output since the last command has started. */
  private text = '';

  constructor(cliPath: string, start: Start, env: NodeJS.ProcessEnv, options: ForkOptions = {}) {
    super();
    this.child = fork(cliPath, ['shell', '--window'], { env, execArgv: [], ...options });
    this.child.on('message', (event: ShellEvent) => {
      if (event.type === 'started') this.text = '';
      if (event.type === 'output') this.text += event.text;
      if (this.text.length > 2_000_000) this.text = this.text.slice(-1_000_000);
      this.emit(event.type, event);
    });
    this.send({ type: 'start', size: { columns: 200, rows: 50 }, ...start });
  }

  /** Returns that output without control sequences. */
  output(): string {
    return stripVTControlCharacters(this.text).replaceAll('\r', '');
  }

  send(request: ShellRequest): void {
    this.child.send(request);
  }

  type(text: string): void {
    this.send({ type: 'keys', text });
  }

  /** Resolves with the next event of a type. */
  async next<Type extends ShellEvent['type']>(type: Type): Promise<Extract<ShellEvent, { type: Type }>> {
    return (await once(this, type))[0];
  }

  /** Runs a command at the prompt. Resolves with its output, followed by its exit code in brackets unless that is 0. */
  run(command: string): Promise<string> {
    this.send({ type: 'command', text: command, runs: true });
    return new Promise((resolve) =>
      this.once('ended', ({ exitCode }) => resolve(this.output() + (exitCode === 0 ? '' : `[${exitCode}]`))),
    );
  }

  /** Resolves when the output has this text. */
  async shows(text: string): Promise<void> {
    while (!this.output().includes(text)) await this.next('output');
  }

  /** Ends the process, as a window does when the terminal is closed. */
  async close(): Promise<void> {
    if (!this.child.connected) return;
    this.send({ type: 'stop' });
    await once(this.child, 'exit');
  }
}
