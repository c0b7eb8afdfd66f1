import type * as vscode from 'vscode';
import { createDeferred, toDisposable } from '../../../../base/index.ts';
import { realClock } from '../../../../platform/real/index.ts';
import { followLogs, type LogFollower, type LogTarget } from '../../../../project/logs/index.ts';
import {
  type LogEntry,
  type LogScope,
  type LogsHostMessage,
  type LogsPanelMessage,
  parseLogsPanelMessage,
} from '../../../protocol/index.ts';
import type { Followed } from '../../cluster/connection/follow-session.ts';
import { onSettingChange } from '../../settings.ts';
import { currentLanguage } from '../../ui/l10n.ts';
import { type Asked, connectPage, type Page, type PanelTools } from '../../ui/panel.ts';

/** Feeds one tab of logs. The page keeps the lines. While it is busy, the streams wait, so nothing piles up here. */
export class LogHost {
  private readonly page: Page<LogsHostMessage>;
  private readonly title: () => string;
  private readonly cluster: Followed;
  private targets: readonly LogTarget[] = [];
  private scope: LogScope = {};
  private follower: LogFollower | undefined;
  private pending: LogEntry[] = [];
  private pendingSent = createDeferred<void>();
  private isPageBusy = false;

  constructor(tools: PanelTools, panel: vscode.WebviewPanel, title: () => string, cluster: Followed) {
    this.title = title;
    this.cluster = cluster;
    this.page = connectPage(tools, 'logs', panel, parseLogsPanelMessage, (message) => this.answer(message));
    const { disposables } = this.page;
    disposables.add(cluster.onDidChange(() => this.follower?.connect(cluster.session?.transport)));
    disposables.add(onSettingChange('language', () => setTimeout(() => this.speak(), 0))); // once it is loaded
    disposables.add(toDisposable(() => this.follower?.dispose()));
    this.page.load();
  }

  show(target: LogTarget, scope: LogScope): void {
    this.targets = [target];
    this.follower?.follow(this.targets);
    this.setScope(scope);
    this.page.post({ type: 'scope', scope });
    this.page.panel.reveal();
  }

  close(): void {
    this.page.panel.dispose();
  }

  private answer(message: Asked<LogsPanelMessage>): void {
    if (message.type === 'ready') return this.start();
    if (message.type === 'scope') return this.setScope({ pod: message.pod, container: message.container });
    this.isPageBusy = false;
    this.send();
  }

  /** A page also starts anew when its tab moves to another window. */
  private start(): void {
    this.speak();
    this.page.post({ type: 'scope', scope: this.scope });
    this.follower?.dispose();
    this.pending = [];
    this.isPageBusy = false;
    this.follower = followLogs(this.cluster.session?.transport, this.targets, {
      clock: realClock,
      onEntries: (entries) => {
        const { promise } = this.pendingSent;
        for (const entry of entries) this.pending.push(entry);
        this.send();
        return promise;
      },
    });
    this.follower.prefer(this.scope.pod);
  }

  private send(): void {
    if (this.isPageBusy || this.pending.length === 0) return;
    this.isPageBusy = true;
    this.page.post({ type: 'entries', entries: this.pending });
    this.pending = [];
    this.pendingSent.resolve();
    this.pendingSent = createDeferred();
  }

  private setScope(scope: LogScope): void {
    this.scope = scope;
    this.follower?.prefer(scope.pod);
  }

  private speak(): void {
    if (this.page.isReady) this.page.panel.title = this.title();
    this.page.post({ type: 'init', ...currentLanguage() });
  }
}
