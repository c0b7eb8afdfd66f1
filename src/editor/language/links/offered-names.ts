import { stringifyObject } from '../documents/stringify.ts';
import { findKind, resolvePath, type SchemaSource, shortName } from '../schema/schema.ts';
import { referenceFields, selectorFields } from './facts.ts';
import { itemsAt, type NodePath, scalarAt } from './follow-path.ts';
import { declaredPortsOf, manifestTitle, nearestTo, workloadsBehind } from './nearest.ts';
import { isSameNamespace, type KnownManifest, type Neighbourhood } from './neighbourhood.ts';
import { isPortNumber } from './port-facts.ts';

/** A value that another place of the manifests offers. */
export interface OfferedName {
  /** As YAML: a string such as "1" has its quotes. */
  readonly value: string;
  /** The manifest that has it: `Deployment web`. */
  readonly detail: string;
}

type Offer = readonly [value: string | number | undefined, from: KnownManifest];

/** What the manifests offer for the value at `path` in the document that begins at `start`. None if its YAML is broken. */
export function namesFor(
  around: Neighbourhood,
  schema: SchemaSource,
  file: string,
  start: number,
  path: NodePath,
): readonly OfferedName[] {
  const own = around.manifests.find((other) => other.start === start && other.file === file);
  const kind = own && findKind(schema, own.document.header);
  const place = kind && resolvePath(schema, kind.type, path);
  if (own === undefined || place?.owner === undefined || place.type.kind === 'map') return [];
  const offers = new Map(offersFor(`${shortName(place.owner)}.${place.field?.name}`, own, path, around));
  return [...offers].flatMap(([value, from]) =>
    value === undefined || value === '' ? [] : { value: stringifyObject(value).trimEnd(), detail: manifestTitle(from) },
  );
}

function offersFor(field: string, own: KnownManifest, path: NodePath, around: Neighbourhood): readonly Offer[] {
  const { root, namespace, labels, pods } = own.facts;
  const sibling = (key: string): string | undefined => scalarAt(root, ...path.slice(0, -1), key);
  const near = (manifests: readonly KnownManifest[], within = namespace): readonly KnownManifest[] =>
    around.builds.nearest(
      own.file,
      manifests.filter(({ facts }) => isSameNamespace(facts.namespace, within)),
    );
  const kind = referenceFields[field] === 'kind' ? sibling('kind') : referenceFields[field];
  if (kind !== undefined)
    return near(around.ofKind(kind), sibling('namespace')).map((other) => [other.facts.name?.text, other]);
  if (field === 'VolumeMount.name') {
    const volumes = itemsAt(root, ...path.slice(0, path.lastIndexOf('spec') + 1), 'volumes');
    const claims = itemsAt(root, 'spec', 'volumeClaimTemplates');
    return [...volumes, ...claims].map((item) => [scalarAt(item, 'name') ?? scalarAt(item, 'metadata', 'name'), own]);
  }
  if (field === 'ServicePort.targetPort')
    return workloadsBehind(own, around).flatMap((other) =>
      declaredPortsOf(other).flatMap(({ number, name }) =>
        [toPort(number), name].map((value): Offer => [value, other]),
      ),
    );
  if (field.startsWith('ServiceBackendPort.')) {
    const services = around.named('Service', scalarAt(root, ...path.slice(0, -2), 'name') ?? '', namespace);
    return nearestTo(own.file, services, around).flatMap((other) =>
      other.facts.servicePorts.map(({ name, port }): Offer => [path.at(-1) === 'name' ? name : toPort(port), other]),
    );
  }
  const key = String(path.at(-1));
  if (field === 'ObjectMeta.labels' && path.includes('template'))
    return labels.filter((label) => label.isSelector && label.key === key).map(({ text }) => [text, own]);
  if (!selectorFields.has(field) || path.includes('namespaceSelector')) return [];
  const selectsOwnPods =
    path[1] === 'selector' && own.facts.kind !== 'Service' && own.facts.kind !== 'PodDisruptionBudget';
  if (selectsOwnPods) return [[pods[0]?.labels.get(key), own]];
  return near(around.manifests.filter(({ facts }) => facts.pods[0]?.labels.has(key))).map((other) => [
    other.facts.pods[0]?.labels.get(key),
    other,
  ]);
}

const toPort = (port: string): number | undefined => (isPortNumber(port) ? Number(port) : undefined);
