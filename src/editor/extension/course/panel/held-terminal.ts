import { type Disposable, DisposableStore, shortText } from '../../../../base/index.ts';
import type { Clock } from '../../../../platform/index.ts';
import { findTerminalHold, holdAfterMs, type LessonState } from '../../../lessons/index.ts';
import type { LessonView } from '../../../protocol/index.ts';
import { t } from '../../ui/l10n.ts';
import type { Terminals } from '../../views/terminal/terminals.ts';

const quotedLengthMax = 40;

interface HeldTerminalOptions {
  readonly lessonId: string;
  readonly terminal: Pick<Terminals, 'onCommand' | 'onDidChangeFront' | 'frontCommandIn'>;
  readonly clock: Pick<Clock, 'schedule'>;
  onChange(): void;
}

/** Notices when a command keeps running in the lesson's terminal in sight, so that typing there has no effect. */
export class HeldTerminal implements Disposable {
  private readonly options: HeldTerminalOptions;
  private readonly listeners = new DisposableStore();
  private timers = new DisposableStore();
  private running: { readonly line: string; readonly forMs: number } | undefined;

  constructor(options: HeldTerminalOptions) {
    this.options = options;
    this.listeners.add(options.terminal.onCommand(() => this.restartTimers()));
    this.listeners.add(options.terminal.onDidChangeFront(() => this.restartTimers()));
    this.restartTimers();
  }

  /** What the panel says about it. Undefined if the step does not need the terminal. */
  warningFor(state: LessonState): LessonView['labWarning'] {
    if (this.running === undefined) return undefined;
    const hold = findTerminalHold(state, this.running.line, this.running.forMs);
    if (hold === undefined) return undefined;

    const command = shortText(this.running.line, quotedLengthMax);
    if (hold === 'unfinished')
      return {
        text: t(
          '“{0}” is still running, so the terminal takes no other command. If it does not end by itself, click the terminal and press Ctrl-C.',
          command,
        ),
      };
    return {
      text: t(
        '“{0}” keeps running, so this terminal takes no other command. Use another one, or press Ctrl-C if you no longer need it.',
        command,
      ),
      button: t('Go to a free terminal'),
      type: 'openTerminal',
    };
  }

  dispose(): void {
    this.listeners.dispose();
    this.timers.dispose();
  }

  private restartTimers(): void {
    const { clock, terminal, lessonId } = this.options;
    this.timers.dispose();
    this.timers = new DisposableStore();
    this.note(undefined, 0);
    for (const delayMs of Object.values(holdAfterMs))
      this.timers.add(clock.schedule(delayMs, () => this.note(terminal.frontCommandIn(lessonId), delayMs)));
  }

  private note(line: string | undefined, forMs: number): void {
    if (line === undefined && this.running === undefined) return;
    this.running = line === undefined ? undefined : { line, forMs };
    this.options.onChange();
  }
}
