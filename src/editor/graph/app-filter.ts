import { isSystemNamespace, labelHelper } from '../../kubernetes/api/index.ts';
import type { App } from './app.ts';

/** What decides the rows of the tab *Apps*. */
export interface AppFilter {
  /** The app that a lesson's step is about. Nothing hides it. */
  readonly subject?: App | undefined;
  /** Namespaces that the user has hidden. */
  readonly hidden?: ReadonlySet<string>;
  /** Also shows what belongs to the cluster itself. */
  readonly showsSystem?: boolean;
  /** The ids of the apps that an open lesson hides. */
  readonly leftovers?: ReadonlySet<string> | undefined;
}

/** True if an app gets a row. */
export function isAppShown(app: App, { subject, hidden, showsSystem, leftovers }: AppFilter): boolean {
  if (app.id === subject?.id) return true;
  if (hidden?.has(app.namespace) || leftovers?.has(app.id)) return false;
  return showsSystem === true || !isBuiltInApp(app);
}

/** True for the cluster's own apps, and for Drydock's helper pods. */
export const isSystemApp = ({ namespace, workloads }: App): boolean =>
  isSystemNamespace(namespace) || (workloads.length === 1 && workloads[0]?.labels[labelHelper] !== undefined);

/** True for a system app, and for the Service that leads to the API server, which every cluster has. */
export const isBuiltInApp = (app: App): boolean =>
  isSystemApp(app) || (app.kind === '' && app.namespace === 'default' && app.name === 'kubernetes');
