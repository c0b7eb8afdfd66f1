import type { Translate } from '../../../base/index.ts';
import { resolveIntOrPercent } from '../../../kubernetes/api/index.ts';
import { scalarAt } from '../links/follow-path.ts';
import { manifestTitle, nearestTo } from '../links/nearest.ts';
import type { KnownManifest } from '../links/neighbourhood.ts';
import { readSelector, selectedWorkloads } from './selectors.ts';
import { inlineCode, type Paragraphs, type Subject } from './subject.ts';

/** A number of pods. For a percentage, `derivation` has a sentence with the calculation. */
interface PodCount {
  readonly count: number;
  readonly derivation: readonly string[];
}

const kindsWithReplicas: ReadonlySet<string> = new Set([
  'Deployment',
  'StatefulSet',
  'ReplicaSet',
  'ReplicationController',
]);
const exampleNodeCount = 3;

/** A Deployment's maxSurge or maxUnavailable in pods. Kubernetes: deployment/util, ResolveFenceposts. */
export function explainRollout({ manifest, path, translate }: Subject): Paragraphs {
  if (scalarAt(manifest.facts.root, 'spec', 'strategy', 'type') === 'Recreate') return [];
  const replicas = replicasOf(manifest);
  const limit = (field: string): string => scalarAt(manifest.facts.root, ...path.slice(0, -1), field) ?? '25%';
  const surge = countPods(limit('maxSurge'), replicas, 'up', translate);
  const unavailable = countPods(limit('maxUnavailable'), replicas, 'down', translate);
  if (surge === undefined || unavailable === undefined) return [];
  if (Number.parseInt(limit('maxSurge'), 10) + Number.parseInt(limit('maxUnavailable'), 10) === 0) return []; // invalid
  if (path.at(-1) === 'maxSurge')
    return [
      ...surge.derivation,
      translate('Pods during an update: at most {0}, apart from terminating ones.', replicas + surge.count),
    ];
  const isRaised = surge.count + unavailable.count === 0;
  return [
    ...unavailable.derivation,
    ...(isRaised ? [translate('{0} is 0 too, so Kubernetes uses 1 here.', 'maxSurge')] : []),
    translate(
      'Available pods during an update: at least {0} of {1}.',
      Math.max(0, replicas - (isRaised ? 1 : unavailable.count)),
      replicas,
    ),
  ];
}

/** A DaemonSet rounds both limits up. Its manifest does not say on how many nodes it runs. */
export function explainDaemonSetRollout({ manifest, path, translate }: Subject): Paragraphs {
  const value = scalarAt(manifest.facts.root, ...path) ?? '';
  const pods = value.endsWith('%') ? countPods(value, exampleNodeCount, 'up', translate) : undefined;
  if (pods === undefined) return [];
  return [
    translate(
      '{0} of the nodes that should run this pod, rounded up. With {1} nodes, that is {2}.',
      inlineCode(value),
      exampleNodeCount,
      pods.count,
    ),
  ];
}

/** How many pods a PodDisruptionBudget lets go. Kubernetes: controller/disruption, getExpectedPodCount. */
export function explainBudget(subject: Subject): Paragraphs {
  const { manifest, path, translate } = subject;
  const selector = readSelector({ ...subject, path: ['spec', 'selector'] });
  const selected = selector === undefined ? [] : selectedWorkloads(selector, subject);
  // Several files may have versions of one workload. The nearest count, if they agree.
  const nearest = nearestTo(manifest.file, selected, subject.around());
  const replicas = new Map([...selected, ...nearest].map((each) => [manifestTitle(each), replicasOf(each)]));
  if (nearest.some((each) => replicasOf(each) !== replicas.get(manifestTitle(each)))) return [];
  const total = [...replicas.values()].reduce((sum, count) => sum + count, 0);
  const pods = countPods(scalarAt(manifest.facts.root, ...path) ?? '', total, 'up', translate);
  if (pods === undefined) return [];
  const evictable = path.at(-1) === 'minAvailable' ? Math.max(0, total - pods.count) : Math.min(total, pods.count);
  return [
    ...pods.derivation,
    translate('With the replicas in your files all ready, {0} of {1} may be evicted at a time.', evictable, total),
  ];
}

/** NaN if the manifest does not tell. */
const replicasOf = ({ facts }: KnownManifest): number =>
  kindsWithReplicas.has(facts.kind) ? Number(scalarAt(facts.root, 'spec', 'replicas') ?? 1) : Number.NaN;

function countPods(value: string, total: number, rounding: 'up' | 'down', translate: Translate): PodCount | undefined {
  if (!/^\d{1,9}%?$/.test(value) || !Number.isSafeInteger(total) || total <= 0) return undefined;
  if (!value.endsWith('%')) return { count: Number(value), derivation: [] };
  const count = resolveIntOrPercent(value, total, rounding);
  const exact = (Number.parseInt(value, 10) * total) / 100;
  const values = [inlineCode(value), total, exact, count];
  if (exact === count) return { count, derivation: [translate('In pods, {0} of {1} is {2}.', ...values)] };
  const sentence =
    rounding === 'up'
      ? translate('In pods, {0} of {1} is {2}, rounded up to {3}.', ...values)
      : translate('In pods, {0} of {1} is {2}, rounded down to {3}.', ...values);
  return { count, derivation: [sentence] };
}
