import { encodeBase64, encodeText, fieldsOf, textOf } from '../../base/index.ts';
import { apiVersionOf, applications, gatewayResources, type JsonObject } from '../../kubernetes/api/index.ts';
import type { Cluster } from '../../tools/helm/index.ts';
import { mappingOfKind } from '../../tools/kubectl/index.ts';
import { withKindsOf } from '../release/draft-release.ts';
import { manifestObjectsOf } from '../release/edit-objects.ts';
import type { Run } from '../run/run.ts';
import type { Part } from './part.ts';

/** The kinds that a run installs when it needs them. */
const addOnKinds = [applications, ...Object.values(gatewayResources)];

/**
 * The cluster as a chart will find it when the earlier sources are written: it has their kinds, and `lookup` finds their
 * objects. It also maps the kinds of add-ons, so that the plan can offer those.
 */
export function foreseenCluster({ cluster }: Run, namespace: string, earlier: readonly Part[]): Cluster {
  const coming = earlier.flatMap((part) =>
    objectsOfPart(part).map((object) => ({ object, namespace: part.source.namespace })),
  );
  const helm = withKindsOf(
    coming.map(({ object }) => object),
    cluster.helm(namespace),
  );

  const ofKind: Cluster['mapper']['ofKind'] = (apiVersion, kind) =>
    helm.mapper.ofKind(apiVersion, kind).catch((error: unknown) => {
      const known = addOnKinds.find((each) => each.kind === kind && apiVersion.startsWith(`${each.group}/`));
      if (known === undefined) throw error;
      return { ...mappingOfKind(apiVersion, kind, known.namespaced), resource: known.resource };
    });
  const lookUp: Cluster['lookUp'] = (mapping, wanted, name) => {
    const found = coming.findLast(({ object, namespace: usual }) => {
      const metadata = fieldsOf(object, 'metadata');
      const isOfKind = object['kind'] === mapping.kind && object['apiVersion'] === apiVersionOf(mapping);
      return (
        isOfKind && metadata['name'] === name && (!mapping.namespaced || (metadata['namespace'] || usual) === wanted)
      );
    });
    return found && asStored(found.object, mapping.namespaced ? wanted : undefined);
  };
  return { ...helm, mapper: { ...helm.mapper, ofKind }, lookUp };
}

/** All objects of a source, apart from a chart's hooks. */
const objectsOfPart = ({ objects, chart }: Part): readonly JsonObject[] =>
  chart === undefined ? objects : [...objects, ...manifestObjectsOf(chart.drafted.release)];

/** The server keeps a Secret's `stringData` as `data`. */
function asStored({ stringData, ...object }: JsonObject, namespace: string | undefined): JsonObject {
  const placed = { ...object, metadata: { ...fieldsOf(object, 'metadata'), ...(namespace && { namespace }) } };
  if (stringData === undefined) return placed;
  const encoded = Object.entries(fieldsOf(stringData)).map(([key, text]) => [
    key,
    encodeBase64(encodeText(textOf(text))),
  ]);
  return { ...placed, data: { ...fieldsOf(object, 'data'), ...Object.fromEntries(encoded) } };
}
