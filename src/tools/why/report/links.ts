// Which objects belong together. A reference is any word of one object that is the name of another, so that hosts in
// variables and the fields of custom resources count too.
import { addTo, fieldsOf, type JsonObject, objectsOf, textOf } from '../../../base/index.ts';
import type { DockerContainer } from '../../../kubernetes/api/index.ts';
import { indexBy, isSystemItem, type Item } from './inventory.ts';

/** Fields whose words name no other object. */
const skippedFields = new Set(['image', 'managedFields', 'status', 'log', 'access', 'hosts', 'schema', 'rules']);
/** Lists whose members have names of their own. */
const namedMembers = new Set(['containers', 'initContainers', 'ports', 'volumes', 'volumeMounts']);
/** A reference to one of these may have missed it, because it is in another namespace. */
const misplacedKinds: readonly string[] = ['Service', 'ConfigMap', 'Secret', 'PersistentVolumeClaim'];
const charactersMax = 8000;
const candidatesMax = 50;

/** The words of a text that could be names: `db.shop:5432` has db.shop, db, shop and 5432. */
export function wordsOf(text: string): readonly string[] {
  const words = text.slice(0, charactersMax).match(/[\w.-]+/g) ?? [];
  return words.flatMap((word) => (word.includes('.') && /[a-z]/.test(word) ? [word, ...word.split('.')] : word));
}

/** The labels of the pods that an item has or would have. */
export function podLabelsOf({ kind, object, pods }: Item): JsonObject {
  if (kind === 'Pod') return fieldsOf(object, 'metadata', 'labels');
  return { ...pods[0]?.metadata.labels, ...fieldsOf(templateOf(object), 'metadata', 'labels') };
}

/** The pod template of a workload. Empty for other objects. */
export function templateOf(object: unknown): JsonObject {
  return { ...fieldsOf(object, 'spec', 'template'), ...fieldsOf(object, 'spec', 'jobTemplate', 'spec', 'template') };
}

/** True for a pod, and for what makes pods. */
export const isWorkload = ({ kind, object }: Item): boolean => kind === 'Pod' || 'spec' in templateOf(object);

/** The words by which other objects call an item. */
export function namesOf({ kind, object }: Item): readonly string[] {
  return [
    object.metadata.name,
    ...(kind === 'DockerContainer' ? ((object as DockerContainer).report?.hosts ?? []) : []),
  ];
}

/** How items belong together. */
export interface Relations {
  /** For each item, those to which it leads. Shared things, such as a StorageClass, don't lead back. */
  readonly links: ReadonlyMap<Item, readonly Item[]>;
  /** For each item whose selector matches nothing, the workloads that nothing selects. It may have meant one. */
  readonly guesses: ReadonlyMap<Item, readonly Item[]>;
}

/** Relates the items by name, owner, network and selector. */
export function linkItems(items: readonly Item[]): Relations {
  const links = new Map<Item, Item[]>();
  const link = (from: Item, to: Item): void => {
    if (from === to) return;
    addTo(links, from, to);
    if (to.home !== undefined || to.kind === 'DockerContainer' || to.kind === 'PersistentVolume')
      addTo(links, to, from);
  };

  const byName = indexBy(items, namesOf);
  const byUid = indexBy(items, ({ object }) => [object.metadata.uid ?? '']);
  const byNetwork = indexBy(items, ownNetworksOf);
  for (const item of items) {
    const words = mentionsOf(item);
    for (const word of words) for (const target of meant(item, byName.get(word) ?? [], words)) link(item, target);
    for (const { uid } of item.object.metadata.ownerReferences ?? [])
      for (const owner of byUid.get(uid) ?? []) link(item, owner);
    for (const network of ownNetworksOf(item)) link(item, byNetwork.get(network)?.[0] ?? item);
  }
  return { links, guesses: linkSelectors(items, link) };
}

function ownNetworksOf({ kind, object }: Item): readonly string[] {
  const networks = kind === 'DockerContainer' ? ((object as DockerContainer).report?.networks ?? []) : [];
  return networks.filter((name) => !['bridge', 'host', 'none'].includes(name));
}

function mentionsOf({ kind, object, pods }: Item): ReadonlySet<string> {
  const words = new Set([object.metadata.name]);
  const visit = (value: unknown, field: string, depth: number): void => {
    if (typeof value === 'string') for (const word of wordsOf(value)) words.add(word);
    else if (depth > 20) return;
    else if (Array.isArray(value)) for (const each of value) visit(each, field, depth + 1);
    else
      for (const [key, each] of Object.entries(fieldsOf(value))) {
        const isOwnName = key === 'name' && namedMembers.has(field);
        const isRoute = key === 'rules' && !kind.endsWith('Role');
        if (isRoute || (!skippedFields.has(key) && !isOwnName)) visit(each, key, depth + 1);
      }
  };
  if (kind !== 'Secret') visit({ ...object, metadata: undefined, kind: undefined, apiVersion: undefined }, '', 0);
  // Only a StatefulSet's pods name its claims.
  if (kind === 'StatefulSet') for (const pod of pods.slice(0, 3)) visit(pod.spec.volumes, 'volumes', 0);
  return words;
}

function meant(source: Item, named: readonly Item[], words: ReadonlySet<string>): readonly Item[] {
  const isDocker = ({ kind }: Item) => kind === 'DockerContainer';
  const candidates = named.slice(0, candidatesMax).filter((each) => isDocker(each) === isDocker(source));
  const near = candidates.filter(({ home }) => home === undefined || home === source.home);
  const isMisplaced = (each: Item) =>
    misplacedKinds.includes(each.kind) && !isSystemItem(each) && !isSystemItem(source) && near.length === 0;
  const far = candidates.filter((each) => !near.includes(each) && (words.has(each.home ?? '') || isMisplaced(each)));
  return [...near, ...far];
}

/** A selector that matches nothing leads to the unselected workloads that have one of its values in a label or name. */
function linkSelectors(items: readonly Item[], link: (from: Item, to: Item) => void): Relations['guesses'] {
  const labelsOf = (item: Item) =>
    item.kind === 'Service' ? fieldsOf(item.object.metadata.labels) : podLabelsOf(item);
  const pairsOf = ({ home }: Item, labels: JsonObject) =>
    Object.entries(labels).map(([key, value]) => `${home} ${key}=${textOf(value)}`);
  const targets = items.filter((item) => isWorkload(item) || item.kind === 'Service');
  const byLabel = indexBy(targets, (item) => pairsOf(item, labelsOf(item)));
  const selected = new Set<Item>();
  const lonely = new Map<Item, ReadonlySet<string>>();
  for (const item of items.filter((each) => !isWorkload(each))) {
    const spec = fieldsOf(item.object, 'spec');
    const selector =
      item.kind === 'Service' ? spec['selector'] : fieldsOf(spec['selector'] ?? spec['podSelector'])['matchLabels'];
    const wanted = Object.entries(fieldsOf(selector));
    if (wanted.length === 0) continue;
    const matches = (byLabel.get(pairsOf(item, fieldsOf(selector))[0] ?? '') ?? []).filter(
      (each) =>
        isWorkload(each) !== (item.kind === 'ServiceMonitor') &&
        wanted.every(([key, value]) => labelsOf(each)[key] === value),
    );
    if (matches.length === 0) lonely.set(item, valueWordsOf(item, fieldsOf(selector)));
    for (const match of matches.slice(0, candidatesMax)) link(item, match);
    if (item.kind === 'Service') for (const match of matches) selected.add(match);
  }
  const unselected = indexBy(targets, (item) => (isWorkload(item) && !selected.has(item) ? [item.home ?? ''] : []));
  const guesses = new Map<Item, readonly Item[]>();
  for (const [item, words] of lonely) {
    const candidates = unselected.get(item.home ?? '')?.slice(0, candidatesMax) ?? [];
    const alike = candidates.filter((each) => [...valueWordsOf(each, labelsOf(each))].some((word) => words.has(word)));
    for (const each of alike.slice(0, 3)) link(item, each);
    if (alike.length === 0) guesses.set(item, candidates);
  }
  return guesses;
}

const valueWordsOf = ({ object }: Item, labels: JsonObject): ReadonlySet<string> =>
  new Set(
    [object.metadata.name, ...Object.values(labels)]
      .join()
      .toLowerCase()
      .match(/[a-z\d]+/g),
  );

/** The words by which a command or a URL calls an item: its names, its pods', its hosts and its outside ports. */
export function addressesOf(item: Item): readonly string[] {
  const spec = fieldsOf(item.object, 'spec');
  const { report, status } = item.object as DockerContainer;
  const outsidePorts = objectsOf(spec['ports']).flatMap(({ nodePort, port }) =>
    spec['type'] === 'LoadBalancer' ? [nodePort, port] : [nodePort],
  );
  return [
    ...namesOf(item),
    ...item.pods.map(({ metadata }) => metadata.name),
    ...[spec['clusterIP'], ...outsidePorts].map((value) => String(value ?? '')),
    ...(item.kind === 'Ingress' ? objectsOf(spec['rules']).map(({ host }) => textOf(host)) : []),
    ...(item.kind === 'DockerContainer'
      ? [status.image, ...(report?.ports ?? []).map((each) => `${each.hostPort}`)]
      : []),
  ].filter((word) => word !== '');
}
