import { isAlias, isMap, isScalar, isSeq, type Node, type Pair, type YAMLMap } from 'yaml';
import type { ManifestDocument } from '../documents/document.ts';
import { rangeOf, textAt, valueOf, mergedPairs, resolved } from '../documents/nodes.ts';
import type { TextRange } from '../problem.ts';
import { type FieldType, findKind, type SchemaSource, shortName } from '../schema/schema.ts';
import { followPath, itemsAt, scalarAt } from './follow-path.ts';
import { type ContainerFacts, readContainers, readServicePort, type ServicePortFacts } from './port-facts.ts';

/** A word of a manifest that other manifests may repeat. */
export interface Word {
  readonly text: string;
  readonly range: TextRange;
}

/** The name of another object. */
export interface Reference extends Word {
  readonly kind: string;
  /** Undefined: the namespace of the manifest. */
  readonly namespace?: string | undefined;
  /** True if the object may be missing, or if another program may create it later. */
  readonly isOptional: boolean;
  /** The port of a Service that an Ingress uses. */
  readonly port?: Word | undefined;
  /** The keys of a ConfigMap or Secret that are used one by one. */
  readonly keys: readonly Word[];
}

/** One label: in an object's labels, or in a selector that looks for it. */
export interface Label extends Word {
  readonly key: string;
  readonly keyRange: TextRange;
  readonly isSelector: boolean;
}

/** Pods that a manifest describes, directly or with a template. */
export interface PodFacts {
  readonly labels: ReadonlyMap<string, string>;
  readonly containers: readonly ContainerFacts[];
}

/** What a manifest says about itself and about others. All ranges are offsets into the document. */
export interface Facts {
  readonly root: YAMLMap;
  readonly apiVersion: string;
  readonly kind: string;
  readonly name?: Word | undefined;
  readonly namespace?: string | undefined;
  readonly references: readonly Reference[];
  readonly labels: readonly Label[];
  readonly pods: readonly PodFacts[];
  /** For a Service: its selector, the named target ports, and its own ports. */
  readonly selector: readonly Label[];
  readonly targetPorts: readonly Word[];
  readonly servicePorts: readonly ServicePortFacts[];
}

/** Fields that name another object, by their type. A kind in lower case is the name of the field that has the kind. */
export const referenceFields: Readonly<Record<string, string>> = {
  'ConfigMapKeySelector.name': 'ConfigMap',
  'ConfigMapEnvSource.name': 'ConfigMap',
  'ConfigMapVolumeSource.name': 'ConfigMap',
  'ConfigMapProjection.name': 'ConfigMap',
  'SecretKeySelector.name': 'Secret',
  'SecretEnvSource.name': 'Secret',
  'SecretProjection.name': 'Secret',
  'SecretVolumeSource.secretName': 'Secret',
  'LocalObjectReference.name': 'Secret',
  'IngressTLS.secretName': 'Secret',
  'PersistentVolumeClaimVolumeSource.claimName': 'PersistentVolumeClaim',
  'PodSpec.serviceAccountName': 'ServiceAccount',
  'IngressServiceBackend.name': 'Service',
  'StatefulSetSpec.serviceName': 'Service',
  'CrossVersionObjectReference.name': 'kind',
  'RoleRef.name': 'kind',
  'Subject.name': 'kind',
};
/** Fields with the labels that a selector looks for. */
export const selectorFields: ReadonlySet<string> = new Set([
  'LabelSelector.matchLabels',
  'ServiceSpec.selector',
  'ReplicationControllerSpec.selector',
]);
const depthMax = 64;
/** Aliases can make a small document endless. */
const aliasesMax = 1000;
/** Longer documents are left out, because an edit would read them as a whole. */
const charactersMax = 64 * 1024;
const known = new WeakMap<ManifestDocument, { readonly schema: SchemaSource; readonly facts: readonly Facts[] }>();

/** The facts of a document: one for a manifest, and one for each item of a List. Read once for each document. */
export function factsOf(document: ManifestDocument, schema: SchemaSource): readonly Facts[] {
  const before = known.get(document);
  if (before?.schema === schema) return before.facts;
  const root = document.yaml.contents;
  const items = document.header.kind === 'List' ? valueOf(root, 'items') : undefined;
  const roots = isSeq(items) ? items.items : [root];
  const isReadable = document.text.length <= charactersMax && document.isManifest && document.yaml.errors.length === 0;
  const facts = isReadable ? roots.flatMap((item) => (isMap(item) ? readFacts(item, schema) : [])) : [];
  known.set(document, { schema, facts });
  return facts;
}

function readFacts(root: YAMLMap, schema: SchemaSource): readonly Facts[] {
  const apiVersion = textAt(root, 'apiVersion') ?? '';
  const kind = textAt(root, 'kind') ?? '';
  const type = findKind(schema, { apiVersion, kind })?.type;
  if (type === undefined) return [];
  const namespace = textAt(root, 'metadata', 'namespace');
  const name = wordOf(valueOf(root, 'metadata', 'name'));
  const references: Reference[] = [];
  const labels: Label[] = [];
  const pods: PodFacts[] = [];
  const selector: Label[] = [];
  const targetPorts: Word[] = [];
  const servicePorts: ServicePortFacts[] = [];

  let aliasCount = 0;

  const visitField = (owner: string, field: string, map: YAMLMap, value: Node): void => {
    const place = `${owner}.${field}`;
    const refersTo = referenceFields[place];
    if (refersTo !== undefined) {
      const word = wordOf(value);
      const target = refersTo === 'kind' ? textAt(map, 'kind') : refersTo;
      if (word !== undefined && word.text !== '' && target !== undefined) {
        const port = owner === 'IngressServiceBackend' ? portOf(map) : undefined;
        const isOptional = textAt(map, 'optional') === 'true' || owner === 'IngressTLS' || isLoneController(map);
        const keys = [map, ...itemsAt(map, 'items')].flatMap((each) => wordOf(followPath(each, 'key')) ?? []);
        references.push({ ...word, kind: target, isOptional, namespace: textAt(map, 'namespace'), port, keys });
      }
    }
    if ((place === 'ObjectMeta.labels' || selectorFields.has(place)) && isMap(value)) {
      const found = labelsIn(value.items, selectorFields.has(place));
      labels.push(...found);
      if (place === 'ServiceSpec.selector') selector.push(...found);
    }
    if (owner === 'ServicePort' && field === 'targetPort') {
      const word = wordOf(value);
      if (word !== undefined && !/^\d+$/.test(word.text)) targetPorts.push(word);
    }
  };
  const visit = (given: Node | null, fieldType: FieldType, depth: number): void => {
    if (isAlias(given) && ++aliasCount > aliasesMax) return;
    const node = resolved(given);
    if (node === null || depth > depthMax) return;
    if (fieldType.kind === 'array' && isSeq(node))
      for (const item of node.items) visit(item as Node | null, fieldType.items, depth + 1);
    if (fieldType.kind !== 'object' || !isMap(node)) return;
    const owner = shortName(fieldType.type);
    if (owner === 'PodTemplateSpec' || owner === 'Pod') pods.push(podFacts(node));
    if (owner === 'ServicePort') servicePorts.push(readServicePort(node));
    const fields = schema.type(fieldType.type)?.fields;
    for (const { key, value } of node.items) {
      const field = isScalar(key) ? fields?.get(String(key.value)) : undefined;
      if (field === undefined || value === null) continue;
      visitField(owner, field.name, node, value as Node);
      visit(value as Node, field.type, depth + 1);
    }
  };
  visit(root, { kind: 'object', type }, 0);
  const meant = labelsOfSelector(root);
  const [pod] = pods;
  if (pod !== undefined && pods.length === 1 && meant !== undefined) pods.push({ ...pod, labels: meant });
  return [{ root, apiVersion, kind, name, namespace, references, labels, pods, selector, targetPorts, servicePorts }];
}

/** True for the spec of one pod with its own ServiceAccount and no claims. Such a StatefulSet needs no Service. */
function isLoneController(spec: YAMLMap): boolean {
  const account = textAt(spec, 'template', 'spec', 'serviceAccountName') || 'default';
  const isSingle = (textAt(spec, 'replicas') ?? '1') === '1';
  return account !== 'default' && isSingle && itemsAt(spec, 'volumeClaimTemplates').length === 0;
}

/** The labels that a workload's pods should have. If they don't, this is a mistake of the workload only. */
function labelsOfSelector(root: YAMLMap): ReadonlyMap<string, string> | undefined {
  const selector = valueOf(root, 'spec', 'selector');
  const labels = resolved(valueOf(selector, 'matchLabels') ?? selector);
  return isMap(labels) ? labelValues(labels) : undefined;
}

/** The labels of a map, also those that come from an alias or a merge. */
function labelValues(labels: Node | undefined): ReadonlyMap<string, string> {
  return new Map(labelsIn(mergedPairs(labels), false).map(({ key, text }) => [key, text]));
}

function podFacts(pod: YAMLMap): PodFacts {
  const labels = valueOf(pod, 'metadata', 'labels');
  return {
    labels: labelValues(labels),
    containers: readContainers(pod),
  };
}

function labelsIn(pairs: readonly Pair[], isSelector: boolean): readonly Label[] {
  return pairs.flatMap(({ key, value }): readonly Label[] => {
    const word = wordOf(value as Node | null);
    return isScalar(key) && word !== undefined
      ? [{ ...word, key: String(key.value), keyRange: rangeOf(key), isSelector }]
      : [];
  });
}

const portOf = (backend: YAMLMap): Word | undefined =>
  wordOf(valueOf(backend, 'port', 'name')) ?? wordOf(valueOf(backend, 'port', 'number'));

/** An alias has the text of its anchor, and its own place. */
function wordOf(node: Node | null | undefined): Word | undefined {
  const text = scalarAt(node);
  return node && text !== undefined ? { text, range: rangeOf(node) } : undefined;
}
