import { displayWidth, type Disposable, encodeText, type Translate } from '../../base/index.ts';
import type { Terminal } from '../../linux/kernel/index.ts';
import type { Clock } from '../../platform/index.ts';

/** A line that waits for less time was only typed ahead. */
const unreadMs = 3000;

/** Dim lines for beginners: that output ran off the top, and that a typed line waits for a command to end. */
export class LessonHints {
  private readonly terminal: Terminal;
  private readonly t: Translate;
  private readonly clock: Clock;
  private state: 'idle' | 'running' | 'hinted' = 'idle';
  private timer: Disposable | undefined;

  constructor(terminal: Terminal, t: Translate, clock: Clock) {
    this.terminal = terminal;
    this.t = t;
    this.clock = clock;
  }

  /** Call this when a command of a lesson starts. Other commands get no hints. */
  startCommand(): void {
    this.state = 'running';
    this.terminal.screen.row = 0;
  }

  /** Call this with the keys that the terminal gets. It takes none of them away. */
  noteKeys(keys: string): void {
    if (this.state !== 'running' || !keys.includes('\r')) return;
    this.timer ??= this.clock.schedule(unreadMs, () => {
      this.timer = undefined;
      if (this.terminal.mode !== 'canonical' || !this.terminal.hasInput || this.terminal.hasReader) return;
      this.state = 'hinted';
      this.print(this.t('A command still runs. To end it, press Ctrl-C. Then type your line again.'));
    });
  }

  /** Call this when any command has ended, before the prompt. */
  endCommand(): void {
    if (this.state === 'idle') return;
    this.timer?.dispose();
    [this.state, this.timer] = ['idle', undefined];
    const { screen, rows, columns } = this.terminal;
    const hiddenRows = screen.row + Number(!screen.isRowEmpty) - (rows - 1); // the prompt takes a row
    if (hiddenRows <= 0) return;
    const ownRows = Math.ceil(
      displayWidth(
        hiddenRows + 1 === 1
          ? this.t('↑ 1 more line: scroll up with the wheel')
          : this.t('↑ {0} more lines: scroll up with the wheel', hiddenRows + 1),
      ) / columns,
    );
    this.print(
      hiddenRows + ownRows === 1
        ? this.t('↑ 1 more line: scroll up with the wheel')
        : this.t('↑ {0} more lines: scroll up with the wheel', hiddenRows + ownRows),
    );
  }

  private print(line: string): void {
    void this.terminal.write(encodeText(`${this.terminal.screen.isRowEmpty ? '' : '\n'}\x1b[2m${line}\x1b[0m\n`));
  }
}
