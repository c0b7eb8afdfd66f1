import { type Disposable, DisposableStore, messageOf } from '../../../../base/index.ts';
import { type LessonState, portsOf } from '../../../lessons/index.ts';
import type { LessonView } from '../../../protocol/index.ts';
import { t } from '../../ui/l10n.ts';
import { findPortConflict, type PortConflict } from '../workplace/lesson-ports.ts';
import type { LessonTools } from '../workplace/lesson-tools.ts';

/** Notices when another lab gets in a lesson's way: it holds a port, or the learner types into its terminal. */
export class LabWarnings implements Disposable {
  private readonly tools: LessonTools;
  private readonly onChange: () => void;
  private readonly listeners = new DisposableStore();
  private ports: readonly number[] = [];
  private conflict: PortConflict | undefined;
  private isInOtherTerminal = false;

  constructor(tools: LessonTools, onChange: () => void) {
    this.tools = tools;
    this.onChange = onChange;
    const noteTerminal = (isOther: boolean): void => {
      this.isInOtherTerminal = isOther;
      void this.refresh();
    };
    this.listeners.add(tools.terminal.onCommand(() => noteTerminal(false)));
    this.listeners.add(tools.terminal.onToolInOtherLab(() => noteTerminal(true)));
    this.listeners.add(tools.cluster.own.onDidChange(() => void this.refresh()));
  }

  get view(): LessonView['labWarning'] {
    if (this.conflict !== undefined)
      return { text: this.conflict.text, button: this.conflict.button, type: 'stopOtherLab' };
    if (!this.isInOtherTerminal) return undefined;
    return {
      text: t('Your last command ran in the terminal of another lab, so this lesson can’t see it.'),
      button: t('Open this lesson’s terminal'),
      type: 'openTerminal',
    };
  }

  /** Call it with each state of the lesson. */
  follow({ step, progress, scene, isChoosingPorts }: LessonState): void {
    const mayChange = scene === 'setting' || isChoosingPorts;
    const ports = mayChange || progress.doneSteps.includes(step.id) ? [] : portsOf(step);
    if (ports.join() === this.ports.join()) return;
    this.ports = ports;
    void this.refresh();
  }

  async stopOtherLab(): Promise<void> {
    if (this.conflict !== undefined) await this.tools.cluster.stopLab(this.conflict.labId);
    await this.refresh();
  }

  dispose(): void {
    this.listeners.dispose();
  }

  private async refresh(): Promise<void> {
    const { ports, tools } = this;
    try {
      const conflict = await findPortConflict(tools, ports);
      if (ports === this.ports) this.conflict = conflict;
      this.onChange();
    } catch (error) {
      tools.log.error(messageOf(error));
    }
  }
}
