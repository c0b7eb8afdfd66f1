import {
  type App,
  narrowApp,
  reachOfService,
  type ServiceItem,
  type Workload,
} from '../../../src/editor/graph/index.ts';
import { translate } from '../../shared/translate.ts';
import type { Scene } from '../scene.ts';
import { kindText, podsText, progressText, shortName } from '../state-words.ts';

/** More workloads or pods than this are only counted. */
const namedMax = 2;

/** Where a Service leads that does not share its row's line: `only to shop-green`. '' if it has no ready pod. */
export function reachText(service: ServiceItem, app: App, { census }: Scene): string {
  const { pods, workloads } = reachOfService(service, app, census.endpoints);
  if (pods.length === 0) return '';
  const names = workloads.length > 0 ? workloads.map(({ name }) => name) : pods.map(shortName);
  return translate('only to {0}', names.length > namedMax ? podsText(pods.length) : names.join(', '));
}

/** What some of a row's workloads are called: `shop-green`, with the kind if the row has several kinds, or `2 Pods`. */
export function workloadsName(workloads: readonly Workload[], app: App): string {
  const [first] = workloads;
  if (first === undefined || workloads.length > 1) return kindText({ kind: '', workloads });
  return app.kind === '' ? `${first.kind} ${first.name}` : first.name;
}

/** `Deployment shop-green: 3 of 3 ready`, for each controller of a row that has several workloads. */
export function workloadProgressTexts(app: App, { census }: Scene): readonly string[] {
  if (app.workloads.length < 2) return [];
  return app.workloads
    .filter(({ kind }) => kind !== 'Pod')
    .map((workload) => {
      const part = narrowApp(app, [workload]);
      return `${workload.kind} ${workload.name}: ${progressText(part, census.isLost)}`;
    });
}
