import type { PanelCluster, PanelInit, PanelProblem, PanelReady, PanelStartCluster } from './panel.ts';
import { parseCount, parseFields, parseText, ProtocolError } from './parse.ts';

/** The dashboards that come with Drydock, by the names of their files in media/monitoring/dashboards. */
export const builtInDashboards = ['cluster', 'nodes', 'workloads', 'golden-signals'] as const;
export type BuiltInDashboard = (typeof builtInDashboards)[number];

/** A Service that leads to a Prometheus. */
export interface PrometheusService {
  readonly namespace: string;
  readonly name: string;
  readonly port: number;
  /** The dashboard that the Service asks to be shown first. */
  readonly dashboard?: string | undefined;
}

/** All that were found in the cluster, the newest first. */
export interface DashboardSources {
  readonly type: 'sources';
  readonly sources: readonly PrometheusService[];
}

/** The user has opened the panel again, or with a file. Also sent when this file changes. */
export interface DashboardOpen {
  readonly type: 'open' | 'fileChanged';
  readonly file?: { readonly name: string; readonly text: string } | undefined;
}

/** The answer to an `ask` or an `install`. `text` is Prometheus' JSON, which only the panel parses. */
export type DashboardAnswer = { readonly type: 'answer'; readonly id: number } & (
  | { readonly text: string }
  | { readonly error: string }
);

/** Extension → dashboard panel. A panel that is not in sight asks nothing. */
export type DashboardHostMessage =
  | PanelInit
  | PanelCluster
  | DashboardSources
  | DashboardOpen
  | DashboardAnswer
  | { readonly type: 'sight'; readonly isInSight: boolean };

/** A GET to a path below /api/v1/. `source` is `namespace/name`, and `search` the encoded parameters. */
export interface DashboardAsk {
  readonly type: 'ask';
  readonly id: number;
  readonly source: string;
  readonly path: string;
  readonly search: string;
}

/** Dashboard panel → extension. install: apply the monitoring stack. openJson: edit a copy of a dashboard. */
export type DashboardPanelMessage =
  | PanelReady
  | PanelProblem
  | PanelStartCluster
  | DashboardAsk
  | { readonly type: 'chooseLab' }
  | { readonly type: 'install'; readonly id: number }
  | { readonly type: 'openJson'; readonly name: BuiltInDashboard };

/** All that a panel may ask. The request has the user's rights, so it must not lead anywhere else. */
const readingPaths = /^(query|query_range|rules|labels|label\/\w+\/values|status\/config)$/;

/** True if a panel may ask for this path. */
export const isPrometheusPath = (path: string): boolean => readingPaths.test(path);

/** Checks a message from the dashboard panel, field by field. Throws ProtocolError. */
export function parseDashboardPanelMessage(message: unknown): DashboardPanelMessage {
  const fields = parseFields(message);
  const text = (name: string) => parseText(fields, name);
  const type = text('type');
  if (type === 'ready' || type === 'startCluster' || type === 'chooseLab') return { type };
  if (type === 'problem') return { type, message: text('message') };
  if (type === 'install') return { type, id: parseCount(fields, 'id') };
  if (type === 'ask')
    return { type, id: parseCount(fields, 'id'), source: text('source'), path: text('path'), search: text('search') };
  const name = builtInDashboards.find((known) => known === fields['name']);
  if (type === 'openJson' && name !== undefined) return { type, name };
  throw new ProtocolError(`unknown message ${JSON.stringify(type)}`);
}
