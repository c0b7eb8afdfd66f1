import type {
  AppliedObject,
  PodEvent,
  PodEventType,
  PodRecord,
  ScenarioRecord,
  TrialTarget,
} from '../../formats/messages/index.ts';
import type { KubernetesObject } from '../../kubernetes/api/index.ts';
import type { HealthView } from '../viewed-objects.ts';

/** What the rules of a trial read. The cause comes from the record. The objects only say which field is behind it. */
export interface TrialEvidence {
  readonly record: ScenarioRecord;
  readonly targets: readonly TrialTarget[];
  /** The cluster as the scenario has left it. */
  readonly view: HealthView;
  /** The project's objects as they were written. A trial changes some, such as the limits of autoscalers. */
  readonly objects: readonly KubernetesObject[];
  /** By a pod's uid: the end of the log of the run that has failed. */
  readonly failedLogs: ReadonlyMap<string, FailedLog>;
}

/** What a container has written before it crashed, or while it kept failing. */
export interface FailedLog {
  readonly container: string;
  readonly text: string;
  /** The line of the user's own code that the log's stack leads to, as FILE:LINE. */
  readonly sourceLine?: string | undefined;
}

/** The workload that a scenario has disturbed on purpose. A drain has none. */
export const disturbedIn = ({ key }: ScenarioRecord): AppliedObject | undefined =>
  key.kind === 'drain' ? undefined : key.workload;

/** The first exit of a container between a pod's start and its deletion. An init container ends before the pod is ready. */
export function crashOf({ events }: PodRecord): PodEvent | undefined {
  const ready = events.findIndex(({ type }) => type === 'ready');
  const deleting = events.findIndex(({ type }) => type === 'deleting');
  return events.slice(ready + 1, deleting < 0 ? undefined : deleting).find(({ type }) => type === 'exited');
}

/** The first event of a type at or after a time. */
export const eventAfter = ({ events }: PodRecord, type: PodEventType, fromMs = 0): PodEvent | undefined =>
  events.find((event) => event.type === type && event.atMs >= fromMs);

/** True if `on` has happened until a time, and no `off` since. */
export function holdsAt({ events }: PodRecord, on: PodEventType, off: readonly PodEventType[], atMs: number): boolean {
  return events.findLast((event) => event.atMs <= atMs && (event.type === on || off.includes(event.type)))?.type === on;
}
