import * as vscode from 'vscode';
import { type Disposable, withoutColours, withoutControls } from '../../../../base/index.ts';
import { commandText } from '../../../../formats/index.ts';
import { platform } from '../../../../platform/real/systems/index.ts';

const controlC = '\x03';

/** A terminal without a shell, in which a run prints its steps. */
export class RunTerminal implements Disposable {
  private readonly name: string;
  private readonly onInterrupt: () => void;
  private opened: OpenTerminal | undefined;

  /** onInterrupt is called at Ctrl-C, and when the terminal is closed. */
  constructor(name: string, onInterrupt: () => void) {
    this.name = name;
    this.onInterrupt = onInterrupt;
  }

  /** Creates the terminal out of sight, also after the user has closed it. Without one, all that is printed is dropped. */
  open(): void {
    if (this.opened !== undefined) return;
    this.opened = openTerminal(this.name, this.onInterrupt, () => {
      this.opened = undefined;
      this.onInterrupt();
    });
  }

  show(preserveFocus = false): void {
    this.open();
    this.opened?.terminal.show(preserveFocus);
  }

  /** Passes escape sequences on. */
  write(text: string): void {
    this.opened?.write(text.replace(/\r?\n/g, '\r\n'));
  }

  print(line: string): void {
    this.write(`${withoutControls(line)}\n`);
  }

  /** Prints a piece of a program's output as plain text. */
  printOutput(text: string): void {
    this.write(withoutColours(text).split(/\r?\n/).map(withoutControls).join('\n'));
  }

  /** Sets a run off from the one before it. */
  printHeading(line: string): void {
    this.write(`\n\x1b[36m${withoutControls(line)}\x1b[0m\n`);
  }

  printCommand(command: readonly string[]): void {
    this.write(`\x1b[1m$ ${commandText(command, platform)}\x1b[0m\n`);
  }

  printError(line: string): void {
    this.write(`\x1b[31m${withoutControls(line)}\x1b[0m\n`);
  }

  dispose(): void {
    this.opened?.terminal.dispose();
  }
}

interface OpenTerminal {
  readonly terminal: vscode.Terminal;
  write(text: string): void;
}

function openTerminal(name: string, onControlC: () => void, close: () => void): OpenTerminal {
  const written = new vscode.EventEmitter<string>();
  // VS Code drops what is written before it has opened the terminal.
  let early: string[] | undefined = [];
  const pty: vscode.Pseudoterminal = {
    onDidWrite: written.event,
    open() {
      written.fire(early?.join('') ?? '');
      early = undefined;
    },
    close,
    handleInput: (keys) => keys.includes(controlC) && onControlC(),
  };
  return {
    terminal: vscode.window.createTerminal({ name, pty, isTransient: true }),
    write(text) {
      if (early === undefined) written.fire(text);
      else early.push(text);
    },
  };
}
