import { isPodReady } from '../../../kubernetes/api/index.ts';
import type { CheckKind } from './shared/check-kind.ts';
import { missing, passed, pending } from './shared/check-result.ts';
import { type ClusterView, type LessonReach, podKind } from './shared/cluster-view.ts';
import {
  type ContainerCheck,
  notRunning,
  podsIn,
  quote,
  selectedPods,
  usesSecret,
  selectionOf,
} from './shared/container-check.ts';

/** A line of the shell succeeds in a ready pod with a label or on a node, and prints a text. */
export interface ExecCheck extends ContainerCheck {
  readonly line: string;
  /** The node. `from` is then empty. */
  readonly ssh?: string | undefined;
  /** Default: the pod's first one. */
  readonly container: string | undefined;
  readonly contains: string;
}

/** The line of an `exec` check is ended after this time. */
const lineSecondsMax = 5;

export const execCheck: CheckKind<ExecCheck> = {
  fields: ['from', 'pod', 'ssh', 'container', 'contains'],
  parse: (place) => ({
    line: place.at('exec').text(),
    ssh:
      place.has('ssh') && place.has('from') ? place.fail('write either from or ssh') : place.at('ssh').optionalText(),
    ...podsIn(place),
    container: place.at('container').optionalText(),
    contains: place.at('contains').text(),
  }),
  watch: ({ ssh }) => (ssh === undefined ? [podKind] : []),
  reachesApp: true,
  poll: async (check, { view, reach, answers }) =>
    answers.set(check.id, await runLine(check, view, reach).catch(() => '')),
  needs: (check) => [selectionOf(check)],
  calls: ({ line }) => line,
  evaluate(check, view, { tellsAnswer }) {
    const output = view.answer(check.id);
    if (output === undefined) return pending;
    if (output.includes(check.contains)) return passed;
    if (check.ssh !== undefined) return missing('This was tried in {0}, and does not work yet.', check.ssh);
    const pods = selectedPods(check, view);
    const pod = pods.find(isPodReady);
    if (pod === undefined) return notRunning(check, pods[0]);
    const mayQuote = tellsAnswer && !usesSecret(pod) && !/secret/i.test(check.line);
    return mayQuote && output.trim() !== ''
      ? missing('This was tried in {0}, and the result was “{1}”.', pod.metadata.name, quote(output))
      : missing('This was tried in {0}, and does not work yet.', pod.metadata.name);
  },
};

/** Resolves with the output. Rejects if the line fails, or no pod can run it. */
async function runLine(check: ExecCheck, view: ClusterView, reach: LessonReach): Promise<string> {
  const { namespace, line, container, ssh } = check;
  if (ssh !== undefined) return (await reach.runOnNode?.(ssh, line, lineSecondsMax)) ?? '';
  const pod = selectedPods(check, view).find(isPodReady);
  if (pod === undefined) throw new Error('no pod can ask');
  // One that never ends would hold up all other checks.
  const command = ['timeout', String(lineSecondsMax), 'sh', '-c', line];
  return reach.runInPod(namespace, pod.metadata.name, command, container ?? pod.spec.containers[0]?.name);
}
