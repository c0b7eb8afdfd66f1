import { isMap, isSeq, type Node } from 'yaml';
import { type LabelSelector, type Selector, selectorOf, StatusError } from '../../../kubernetes/api/index.ts';
import { keyText, mergedPairs } from '../documents/nodes.ts';
import { followPath, itemsAt, scalarAt } from '../links/follow-path.ts';
import { manifestTitle } from '../links/nearest.ts';
import { isSameNamespace, type KnownManifest } from '../links/neighbourhood.ts';
import { firstFew, inlineCode, type Paragraphs, type Subject } from './subject.ts';

/** A hover waits no longer for the cluster. */
const clusterWaitMsMax = 200;

/** The pods that a selector matches, in the files and in the cluster. */
export async function explainSelector(subject: Subject): Promise<Paragraphs> {
  const { translate } = subject;
  const selector = readSelector(subject);
  if (selector === undefined) return [];
  const list = (names: readonly string[]): string => firstFew(names.map(inlineCode), translate).join(', ');
  const workloads = selectedWorkloads(selector, subject).map(manifestTitle);
  const inFiles =
    workloads.length === 0
      ? translate('In your files, no pod matches.')
      : translate('In your files, the pods of {0} match.', list(workloads));
  const lines =
    selector.requirements.length === 0
      ? [translate('An empty selector matches all pods of the namespace.')]
      : [inFiles];
  const pods = await askCluster(selector, subject);
  if (pods === undefined) return lines;
  return [
    ...lines,
    pods.length === 0
      ? translate('In the cluster, no pod matches now.')
      : translate('Matching pods in the cluster now: {0}', list(pods)),
  ];
}

/** The selector at the subject's path. Undefined if it is unfinished or invalid, or looks into other namespaces. */
export function readSelector({ manifest: { facts }, path }: Subject): Selector | undefined {
  const node = followPath(facts.root, ...path);
  const hasSibling = (key: string): boolean => followPath(facts.root, ...path.slice(0, -1), key) !== null;
  if (!isMap(node) || hasSibling('namespaceSelector') || hasSibling('namespaces')) return undefined;
  const isPlainMap = facts.apiVersion === 'v1' && path.at(-1) === 'selector';
  const labels = mergedPairs(isPlainMap ? node : followPath(node, 'matchLabels'));
  if (labels.some(({ value }) => scalarAt(value) === undefined)) return undefined;
  const matchLabels = Object.fromEntries(labels.map((pair) => [keyText(pair), scalarAt(pair.value)]));
  const matchExpressions = itemsAt(node, 'matchExpressions').map((item) => ({
    key: scalarAt(item, 'key') ?? '',
    operator: scalarAt(item, 'operator') ?? '',
    values: stringsIn(followPath(item, 'values')),
  }));
  const isEmpty = labels.length + matchExpressions.length === 0;
  // A Service with an empty selector selects nothing.
  if (isEmpty && (isPlainMap || (node.items.length > 0 && !isMap(followPath(node, 'matchLabels'))))) return undefined;
  try {
    return selectorOf({ matchLabels, matchExpressions } as LabelSelector);
  } catch (error) {
    if (error instanceof StatusError) return undefined;
    throw error;
  }
}

/** The manifests whose pods match, from the subject's folder if it has any. */
export function selectedWorkloads(selector: Selector, { manifest, around }: Subject): readonly KnownManifest[] {
  const { namespace } = manifest.facts;
  const exact = selector.requirements.flatMap(({ key, operator, values: [text = ''] }) =>
    operator === '=' ? { key, text } : [],
  );
  const candidates = exact.length > 0 ? around().workloadsWith(exact, namespace) : around().manifests;
  const matches = ({ facts }: KnownManifest): boolean =>
    facts.pods[0] !== undefined &&
    isSameNamespace(facts.namespace, namespace) &&
    selector.matches(Object.fromEntries(facts.pods[0].labels));
  return around().builds.nearest(manifest.file, candidates.filter(matches));
}

const stringsIn = (list: Node | null): readonly string[] =>
  isSeq(list) ? list.items.map((item) => scalarAt(item) ?? '') : [];

function askCluster(selector: Selector, { host, manifest }: Subject): Promise<readonly string[] | undefined> {
  return new Promise((resolve) => {
    const timer = host.schedule(clusterWaitMsMax, () => resolve(undefined));
    void host
      .selectPods(selector.toString(), manifest.facts.namespace)
      .then(resolve, () => resolve(undefined))
      .finally(() => timer.dispose());
  });
}
