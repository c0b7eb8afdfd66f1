import { appendFileSync } from 'node:fs';
import type { Disposable } from '../../../src/base/index.ts';
import type { LabSession } from '../../../src/editor/extension/cluster/connection/session.ts';
import { pointNowhere } from '../../../src/editor/extension/course/scene/lesson-pointer.ts';
import { LiveGraph } from '../live-graph.ts';
import { until } from '../until.ts';
import { type Claims, type Tab, tabs } from './claims.ts';
import { compareClaims, describeFinding, type Finding } from './compare-claims.ts';
import { compareOverview } from './compare-overview.ts';
import { readClaims, readOverviewClaims, type Viewpoint } from './graph-claims.ts';
import { Oracle } from './oracle.ts';

/** Short, because a lesson's cluster moves on while the play waits. */
const pollMs = 50;
const linesMax = 30;
/** With this file, findings are appended to it as lines of JSON, and fail nothing. */
const findingsFile = process.env['GRAPH_FINDINGS'];
/** A finding is recorded if it lasts for this long. */
const lastingMs = 200;

const withoutLesson: Viewpoint = { point: pointNowhere, reasons: [] };

/** A live graph beside its oracle. */
export class GraphCheck implements Disposable {
  readonly graph: LiveGraph;
  readonly oracle: Oracle;
  private readonly session: LabSession;

  /** asksServer: as for the oracle. fed: the connection that feeds the graph. */
  constructor(session: LabSession, { asksServer = false, fed = session } = {}) {
    this.session = session;
    this.graph = new LiveGraph(fed);
    this.oracle = new Oracle(session, { asksServer });
  }

  claimsOf(tab: Tab, viewpoint: Viewpoint = withoutLesson): Claims {
    return readClaims(this.graph, tab, viewpoint);
  }

  /** Compares both tabs and the overview with the cluster, once. */
  async compare(viewpoint: Viewpoint = withoutLesson): Promise<readonly Finding[]> {
    const real = await this.oracle.read();
    return [
      ...tabs.flatMap((tab) => compareClaims(tab, this.claimsOf(tab, viewpoint), real[tab])),
      ...compareOverview(readOverviewClaims(this.graph, viewpoint), real.objects),
    ];
  }

  /** Waits until both tabs are true. Watches lag, so only what lasts until the deadline rejects. */
  expectTrue(where: string, viewpoint?: Viewpoint): Promise<void> {
    return this.expectNone(where, () => this.compare(viewpoint));
  }

  /** Waits until `find` has no findings. */
  async expectNone(where: string, find: () => Promise<readonly Finding[]>): Promise<void> {
    if (findingsFile) return this.record(findingsFile, where, find);
    let lines: readonly string[] = [];
    const isTrue = async (): Promise<boolean> => {
      lines = (await find()).map(describeFinding);
      return lines.length === 0;
    };
    const report = (): string => {
      const more = lines.length > linesMax ? [`and ${lines.length - linesMax} more`] : [];
      return [`the graph is not true at ${where}:`, ...lines.slice(0, linesMax), ...more].join('\n');
    };
    await until(report, isTrue, pollMs);
  }

  dispose(): void {
    this.graph.dispose();
    this.oracle.dispose();
  }

  private async record(file: string, where: string, find: () => Promise<readonly Finding[]>): Promise<void> {
    let lasting = await find();
    // The first look may come before the graph has its objects.
    for (let look = 0; look < 2 && lasting.length > 0; look++) {
      const before = new Set(lasting.map(describeFinding));
      await this.session.clock.sleep(lastingMs);
      lasting = (await find()).filter((finding) => look === 0 || before.has(describeFinding(finding)));
    }
    appendFileSync(file, `${JSON.stringify({ where, findings: lasting })}\n`);
  }
}
