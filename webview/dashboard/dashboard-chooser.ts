import type { Message } from '../../src/base/index.ts';
import cluster from '../../media/monitoring/dashboards/cluster.json' with { type: 'json' };
import goldenSignals from '../../media/monitoring/dashboards/golden-signals.json' with { type: 'json' };
import nodes from '../../media/monitoring/dashboards/nodes.json' with { type: 'json' };
import workloads from '../../media/monitoring/dashboards/workloads.json' with { type: 'json' };
import { type Dashboard, parseDashboard } from '../../src/editor/dashboard/index.ts';
import { type BuiltInDashboard, builtInDashboards } from '../../src/editor/protocol/index.ts';
import { say, translate } from '../shared/translate.ts';

const builtIn = { cluster, nodes, workloads, 'golden-signals': goldenSignals };

/** The dashboards to choose from: Drydock's own, and the user's file. */
export class Shelf {
  chosen: BuiltInDashboard | 'file' = 'cluster';
  /** What is wrong with the file now. Its last good version stays. */
  private fileProblem: Message | undefined;
  private file: { readonly name: string; readonly dashboard: Dashboard | undefined } | undefined;

  get dashboard(): Dashboard | undefined {
    if (this.chosen === 'file') return this.file?.dashboard;
    const read = parseDashboard(JSON.stringify(builtIn[this.chosen]));
    return 'dashboard' in read ? read.dashboard : undefined;
  }

  /** Empty if there is none. */
  get problem(): string {
    return this.chosen === 'file' && this.fileProblem ? say(this.fileProblem) : '';
  }

  get options(): readonly (readonly [string, string])[] {
    const own = builtInDashboards.map((name) => [name, translate(builtIn[name].title)] as const);
    return this.file === undefined ? own : [...own, ['file', this.file.name]];
  }

  /** An unknown name chooses the first dashboard. */
  choose(name: string | undefined): void {
    this.chosen =
      name === 'file' && this.file ? name : (builtInDashboards.find((known) => known === name) ?? 'cluster');
  }

  setFile({ name, text }: { readonly name: string; readonly text: string }): void {
    const read = parseDashboard(text);
    const before = this.file?.name === name ? this.file.dashboard : undefined;
    this.file = { name, dashboard: 'dashboard' in read ? read.dashboard : before };
    this.fileProblem = 'problem' in read ? read.problem : undefined;
  }
}
