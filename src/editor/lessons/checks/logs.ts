import { etcdRequestMark } from '../../../base/index.ts';
import { restartsOf } from './restarts.ts';
import { selectorAt } from './shared/check-fields.ts';
import type { CheckKind, StepContext } from './shared/check-kind.ts';
import { missing, passed } from './shared/check-result.ts';
import { type ClusterView, podKind, podsOf, podsWith } from './shared/cluster-view.ts';
import type { BaseCheck, CheckResult } from '../lesson-check.ts';

/**
 * The logs of pods with the label contain a text. grows: in more lines than at the start of the step. inEach: in the log
 * of each pod.
 */
export interface LogsCheck extends BaseCheck {
  readonly labelSelector: string;
  readonly contains: string;
  readonly grows: boolean;
  readonly inEach: boolean;
  /** No container of the pods may have restarted, as all do when the lab restarts. */
  readonly inNewPod?: true;
}

export const logsCheck: CheckKind<LogsCheck> = {
  fields: ['contains', 'grows', 'inEach', 'inNewPod'],
  parse: (place) => ({
    labelSelector: selectorAt(place.at('logs')),
    contains: place.at('contains').text(),
    grows: place.at('grows').flag(),
    inEach: place.at('inEach').flag(),
    ...(place.at('inNewPod').flag() && { inNewPod: true }),
  }),
  shorthands: {
    etcd: {
      fields: [],
      parse: (place) => ({
        namespace: 'kube-system',
        labelSelector: 'component=etcd',
        contains: etcdRequestMark + place.at('etcd').text(),
        grows: true,
        inEach: false,
      }),
    },
  },
  watch: () => [podKind],
  needs: ({ labelSelector }) => [podsWith(labelSelector)],
  needsPolling: () => true,
  logSearch: (check, view) => ({ pods: podsOf(view, check.namespace, check.labelSelector), text: check.contains }),
  baseline: countLines,
  recount(check, view, before, isDue) {
    // The count falls when a pod that was still terminating goes, and takes its old lines with it.
    const countMax = isDue ? before : Number.POSITIVE_INFINITY;
    // It must not fall for a log that can't be read: its old lines would later count as new.
    const pods = podsOf(view, check.namespace, check.labelSelector);
    const countMin = pods.some(({ metadata }) => view.isLogUnreadable?.(metadata.uid)) ? before : 0;
    return Math.max(countMin, Math.min(countLines(check, view), countMax));
  },
  onRestart: 'reset',
  isObservation: ({ inEach, inNewPod }) => !inEach && !inNewPod,
  evaluate(check, view, context) {
    const result = evaluateLogs(check, view, context);
    if (!result.passed || !check.inNewPod) return result;
    const restarted = podsOf(view, check.namespace, check.labelSelector).find((pod) => restartsOf(pod) > 0);
    return restarted === undefined
      ? passed
      : missing('The pod {0} has only restarted its container. Delete it to get a new pod.', restarted.metadata.name);
  },
};

/** The text that is searched for is not quoted: it may be cryptic, or the answer to the step's question. */
function evaluateLogs(check: LogsCheck, view: ClusterView, { counted }: StepContext): CheckResult {
  if (!check.inEach) {
    const lines = countLines(check, view) - (check.grows ? counted : 0);
    if (lines > 0) return passed;
    return check.contains.startsWith(etcdRequestMark)
      ? missing('etcd has seen no such request yet.')
      : missing('The log does not show this yet.');
  }
  const pods = podsOf(view, check.namespace, check.labelSelector);
  if (pods.length === 0) return missing('The log does not show this yet.');
  const found = pods.filter((pod) =>
    view.logLines(pod.metadata.uid).some((line) => lineContains(line, check.contains)),
  );
  return found.length === pods.length
    ? passed
    : missing('The logs of {0} of {1} pods show this.', found.length, pods.length);
}

const ipAddresses = /(?<!\d)\d{1,3}(?:\.\d{1,3}){3}(?!\d)/g;

/** An IP address in the text has to match whole: 10.244.1.2 is not in 10.244.1.23. */
function lineContains(line: string, text: string): boolean {
  return line.includes(text) && (text.match(ipAddresses) ?? []).every((ip) => line.match(ipAddresses)?.includes(ip));
}

function countLines(check: LogsCheck, view: ClusterView): number {
  let count = 0;
  for (const pod of podsOf(view, check.namespace, check.labelSelector))
    for (const line of view.logLines(pod.metadata.uid)) if (lineContains(line, check.contains)) count++;
  return count;
}
