import type { Disposable } from '../../../../base/index.ts';
import { columnOfPanel, readingColumn } from '../../ui/editor-column.ts';
import { t } from '../../ui/l10n.ts';
import { tell } from '../../ui/short-notices.ts';
import { requestFor } from '../run/run-request.ts';
import { TrialPanel, type TrialTools } from './trial-panel.ts';

/** The trials of a window: one at a time, in one panel. */
export class WindowTrials implements Disposable {
  private readonly tools: TrialTools;
  private panel: TrialPanel | undefined;

  constructor(tools: TrialTools) {
    this.tools = tools;
  }

  /** Starts a trial of the project of a file or folder, or else of that of the window. */
  async start(given: unknown): Promise<void> {
    const request = await requestFor(this.tools, given);
    const last = this.panel?.isOpen ? this.panel : undefined;
    if (last?.isBusy) {
      last.reveal();
      return tell(t('A trial is running already. Stop it, or wait for its end.'));
    }

    const isSame = last?.request.root === request.root && last.request.start === request.start;
    this.panel = isSame ? last : new TrialPanel(this.tools, request, columnOfPanel('trial') ?? readingColumn());
    if (isSame) last.reveal();
    else last?.dispose();
    this.panel.start().catch(this.tools.complain);
  }

  dispose(): void {
    this.panel?.dispose();
  }
}
