import { fieldsOf, objectsOf, textOf } from '../../base/index.ts';
import type { ProjectSource } from '../../formats/messages/index.ts';
import { type KubernetesObject, type ObjectRef, refKey, resourceRefs } from '../../kubernetes/api/index.ts';
import type { Client } from '../../kubernetes/client/index.ts';
import type { Files } from '../../tools/shared/index.ts';
import { containerImagesOf, podTemplateOf } from '../apply/send/index.ts';
import { ownObjects, releaseSelector, releasesOf } from './live-candidates.ts';
import { renderSource } from '../sources/render-source.ts';

/** What a rendering tells about a source. Of one that fails, only some inputs are known. */
export interface SourceFacts {
  readonly source: ProjectSource;
  readonly workloads: readonly ObjectRef[];
  /** Of each workload's first container. */
  readonly images: readonly string[];
  readonly allImages: readonly string[];
  /** The Secrets, ConfigMaps and claims without which its pods can't start, each as KIND/NAME. */
  readonly needs: readonly string[];
  /** All its objects, in the same form. */
  readonly provides: readonly string[];
  readonly hasFailed: boolean;
  readonly inputs: readonly string[];
}

const workloadKinds = ['Deployment', 'StatefulSet', 'DaemonSet', 'CronJob', 'Job', 'Pod'] as const;

/** The fields of a pod that name an object, with its kind. */
const referenceKinds: ReadonlyMap<string, string> = new Map([
  ...['secret', 'secretRef', 'secretKeyRef'].map((field) => [field, 'Secret'] as const),
  ...['configMap', 'configMapRef', 'configMapKeyRef'].map((field) => [field, 'ConfigMap'] as const),
  ['persistentVolumeClaim', 'PersistentVolumeClaim'],
]);

/** Renders a source, and downloads nothing. */
export async function readSourceFacts(files: Files, source: ProjectSource): Promise<SourceFacts> {
  const rendering = await renderSource({ files }, source);
  const all = 'failure' in rendering ? [] : rendering.objects;
  const objects = all.filter((each) => containerImagesOf(each).length > 0);
  const workloads = objects.map((object) => {
    const { name, namespace } = fieldsOf(object, 'metadata');
    return {
      apiVersion: textOf(object['apiVersion']),
      kind: textOf(object['kind']),
      name: textOf(name),
      namespace: textOf(namespace) || (source.namespace ?? 'default'),
    };
  });
  const images = objects.map((each) =>
    textOf(objectsOf(fieldsOf(podTemplateOf(each), 'spec')['containers'])[0]?.['image']),
  );
  return {
    source,
    workloads,
    images,
    allImages: objects.flatMap(containerImagesOf),
    needs: objects.flatMap((object) => neededNamesIn(fieldsOf(podTemplateOf(object), 'spec'))),
    provides: all.map((object) => `${textOf(object['kind'])}/${textOf(fieldsOf(object, 'metadata')['name'])}`),
    hasFailed: 'failure' in rendering,
    inputs: rendering.inputs,
  };
}

function neededNamesIn(value: unknown): readonly string[] {
  return Object.entries(typeof value === 'object' && value !== null ? value : {}).flatMap(([field, inner]) => {
    const kind = referenceKinds.get(field);
    if (kind === undefined) return neededNamesIn(inner);
    const { name, secretName, claimName, optional } = fieldsOf(inner);
    return optional === true || name === 'kube-root-ca.crt' ? [] : `${kind}/${textOf(name ?? secretName ?? claimName)}`;
  });
}

/** What the pods of these sources need, and none of these sources has. */
export function unmetNeedsOf(sources: readonly SourceFacts[]): readonly string[] {
  const provided = new Set(sources.flatMap(({ provides }) => provides));
  return sources.flatMap(({ needs }) => needs).filter((name) => !provided.has(name));
}

/** The candidates that run in the cluster. A chart is there once for each release, with its name, namespace and files. */
export async function findLiveSources(
  files: Files,
  client: Client,
  candidates: readonly SourceFacts[],
): Promise<readonly ProjectSource[]> {
  const charts = candidates.map(({ source }) => source).filter((source) => source.type === 'chart');
  const secrets =
    charts.length === 0
      ? []
      : (await client.resource(resourceRefs.Secret).list({ labelSelector: releaseSelector })).items;

  const others = candidates.filter(({ source }) => source.type !== 'chart');
  const own = ownObjects(others.map(({ workloads }) => workloads));
  const existing = new Set<string>();
  for (const kind of workloadKinds) {
    const { apiVersion } = own.flat().find((ref) => ref.kind === kind) ?? {};
    if (apiVersion === undefined) continue;
    for (const { metadata } of (await client.resource<KubernetesObject>(resourceRefs[kind]).list()).items)
      existing.add(refKey({ apiVersion, kind, name: metadata.name, namespace: metadata.namespace ?? '' }));
  }
  return [
    ...others.filter((_, at) => own[at]?.some((ref) => existing.has(refKey(ref)))).map(({ source }) => source),
    // A release keeps its supplied values by itself, and they may be secrets.
    ...releasesOf(files, charts, secrets, '').map(({ values: _, ...release }) => release),
  ];
}

/** The namespace of the app: the one in which all workloads of its manifests and kustomizations are. */
export function appNamespaceOf(chosen: readonly SourceFacts[]): string | undefined {
  const workloads = chosen.flatMap((each) => (each.source.type === 'chart' ? [] : each.workloads));
  const [namespace, other] = new Set(workloads.map((ref) => ref.namespace));
  return other === undefined && namespace !== 'default' ? namespace : undefined;
}
