// Compares what the graph and Why? show at a step with the cluster, and with what the step declares.
import { inEnglish, say } from '../../src/base/index.ts';
import type { LabSession } from '../../src/editor/extension/cluster/connection/session.ts';
import { lessonNamespaces } from '../../src/editor/extension/course/scene/lesson-namespaces.ts';
import { checkedObjects, pointNowhere, stageOf } from '../../src/editor/extension/course/scene/lesson-pointer.ts';
import type { LessonState } from '../../src/editor/lessons/index.ts';
import type { GraphPoint } from '../../src/editor/protocol/index.ts';
import { isSystemNamespace, type Pod, resourceRefs } from '../../src/kubernetes/api/index.ts';
import { unlessGone } from '../../src/kubernetes/client/index.ts';
import { isProblem, memberStates, quorumReason, type Reason } from '../../src/kubernetes/health/index.ts';
import { reasonsIn } from '../../test/support/ask-why.ts';
import type { DrawnPod, LiveGraph } from './live-graph.ts';
import { until } from './until.ts';

type StepState = Pick<LessonState, 'lesson' | 'step' | 'progress'>;

const pollMs = 1000;
/** A box names so many containers, and counts the rest. */
const containersMax = 4;
/** While Why? reports one of these, the API server answers no list of pods. */
const isOutage = ({ id, down = [] }: Reason): boolean =>
  id === 'no-quorum' || down.includes('kube-apiserver') || down.includes('etcd');

/**
 * Waits until the picture of a step is true. A watch lags and a pod needs time to start, so only what lasts until the
 * deadline rejects. wasSubjectDrawn: at the step's start, which counts if the step deletes its subject.
 */
export async function expectTruePicture(
  graph: LiveGraph,
  cluster: LabSession,
  stateNow: () => StepState,
  wasSubjectDrawn = false,
): Promise<void> {
  let flaws: readonly string[] = [];
  const isTrue = async (): Promise<boolean> => {
    const state = stateNow();
    const reasons = await askWhy(cluster);
    const point = pointOf(state, cluster);
    const hasSubject =
      isSubjectDrawn(graph, cluster, state) || (wasSubjectDrawn && (await isSubjectGone(cluster, point)));
    flaws = [
      ...(await findWrongContents(graph, cluster, point, reasons)),
      ...(hasSubject ? [] : [`the view ${point.tab?.view} does not draw what the step is about`]),
      ...findUndeclaredProblems(state, reasons),
    ];
    return flaws.length === 0;
  };
  await until(() => flaws.join('\n'), isTrue, pollMs);
}

/** True also for a step without a subject. A packet is drawn on top of the view. */
export function isSubjectDrawn(graph: LiveGraph, cluster: LabSession, state: StepState): boolean {
  const point = pointOf(state, cluster);
  if (state.step.about === undefined || point.packet !== undefined) return true;
  return point.about !== undefined && graph.draws(point, point.about);
}

/** All that *Why?* reports, also while etcd has no quorum. */
export async function askWhy(cluster: LabSession): Promise<readonly Reason[]> {
  const members = cluster.objects.informer(resourceRefs.RaftMember).lister.list();
  const ofEtcd = quorumReason(memberStates(members));
  if (ofEtcd !== undefined && isOutage(ofEtcd)) return [ofEtcd];
  return [...(ofEtcd ? [ofEtcd] : []), ...(await reasonsIn(cluster, undefined, false))];
}

function pointOf(state: StepState, { discovery }: LabSession): GraphPoint {
  const [namespace, ...moreNamespaces] = lessonNamespaces(state.lesson);
  const checked = checkedObjects(state.step.checks, discovery);
  return { ...pointNowhere, ...stageOf(state, undefined, discovery), namespace, moreNamespaces, checked };
}

async function isSubjectGone(cluster: LabSession, { about }: GraphPoint): Promise<boolean> {
  const resource = about && (await cluster.resourceOf(about));
  return (
    about !== undefined && (!resource || (await unlessGone(cluster.client.resource(resource).get(about))) === undefined)
  );
}

function findUndeclaredProblems({ step }: StepState, reasons: readonly Reason[]): readonly string[] {
  return reasons
    .filter((reason) => isProblem(reason) && !step.problems?.includes(reason.id))
    .map(
      ({ id, object, sentence }) =>
        `"problems" lacks ${id}, which Why? reports for ${object.kind} ${object.name}: ${say(sentence, inEnglish)}`,
    );
}

/** Compares the tabs with new lists, which share no watch with them. Kubernetes' own pods are left out. */
async function findWrongContents(
  graph: LiveGraph,
  { client }: LabSession,
  point: GraphPoint,
  reasons: readonly Reason[],
): Promise<readonly string[]> {
  if (reasons.some(isOutage)) return [];
  const lists = await Promise.all([
    client.resource(resourceRefs.Pod).list({ fieldSelector: 'metadata.namespace!=kube-system' }),
    client.resource(resourceRefs.DockerContainer).list(),
  ]).catch(() => undefined);
  if (lists === undefined) return ['the cluster does not list its pods'];

  const pods = describePods(lists[0].items.map(toDrawnPod));
  const containers = lists[1].items.map(({ metadata }) => metadata.name);
  const cards = graph.docker.groups.flatMap((group) => group.containers.map(({ name }) => name));
  return [
    ...findDifferences('apps', describePods(graph.podsInApps(point)), pods),
    ...findDifferences('objects', describePods(graph.podsInObjects(point, reasons)), pods),
    ...findDifferences('docker', cards, containers),
  ];
}

const toDrawnPod = ({ metadata, spec }: Pod): DrawnPod => ({
  ...metadata,
  containers: [...(spec.initContainers ?? []), ...spec.containers].map(({ name }) => name),
});

const describePods = (pods: readonly DrawnPod[]): readonly string[] =>
  pods
    .filter(({ namespace }) => !isSystemNamespace(namespace))
    .map(({ namespace, name, containers }) => `${namespace}/${name} (${describeContainers(containers)})`);

const describeContainers = (names: readonly string[]): string =>
  names.length < containersMax ? names.toSorted().join(', ') : `${containersMax} containers or more`;

const findDifferences = (view: string, drawn: readonly string[], listed: readonly string[]): readonly string[] => [
  ...listed.filter((one) => !drawn.includes(one)).map((one) => `the view ${view} lacks ${one}`),
  ...drawn.filter((one) => !listed.includes(one)).map((one) => `the view ${view} draws ${one}, which does not exist`),
];
