import { fromEveryPanel, type PanelCluster, type PanelInit } from './panel.ts';
import { type MessageOf, oneOf, parseCount, parseMessage, parseText } from '../../formats/messages/index.ts';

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

const fromPanel = {
  ...fromEveryPanel,
  startCluster: {},
  chooseLab: {},
  /** A GET to a path below /api/v1/. `source` is `namespace/name`, and `search` the encoded parameters. */
  ask: { id: parseCount, source: parseText, path: parseText, search: parseText },
  /** Apply the monitoring stack. */
  install: { id: parseCount },
  /** Edit a copy of a dashboard. */
  openJson: { name: oneOf(...builtInDashboards) },
};

/** Dashboard panel → extension. */
export type DashboardPanelMessage = MessageOf<typeof fromPanel>;

/** Checks a message from the dashboard panel. Throws ProtocolError. */
export const parseDashboardPanelMessage = (message: unknown): DashboardPanelMessage => parseMessage(fromPanel, message);

/** All that a panel may ask. The request has the user's rights, so it must not lead anywhere else. */
const readingPaths = /^(query|query_range|rules|labels|label\/\w+\/values|status\/config)$/;

/** True if a panel may ask for this path. */
export const isPrometheusPath = (path: string): boolean => readingPaths.test(path);
