import { jsonEqual } from '../../../../base/index.ts';
import {
  type Deployment,
  hasReason,
  type KubernetesObject,
  type ResourceRef,
  resourceRefs,
  selectorOfMap,
  type Service,
  type StatefulSet,
} from '../../../../kubernetes/api/index.ts';
import { keepBuiltImages } from '../../cluster/apply/built-images.ts';
import { ClashingItems, listItems } from '../../cluster/apply/clashing-items.ts';
import { sendManifest } from '../../cluster/apply/send-manifest.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import type { Send } from '../../editing/manifests/manifest-actions.ts';
import { type ManifestInFile, refOfFile, titleOf } from '../../editing/manifests/manifest-in-file.ts';
import { t } from '../../ui/l10n.ts';
import { checkReplacement, recreationFrom } from './recreate.ts';
import type { Recreations } from './recreations.ts';

/** What can be done about a refused manifest that is right in itself. */
export type Remedy =
  | { readonly type: 'recreate' | 'remove'; readonly loss: string; readonly send: Send }
  /** The object would have to be recreated, and the server refuses the new one too. */
  | { readonly type: 'blocked'; readonly error: unknown }
  | { readonly type: 'none' };

/** Only these are recreated. They hold no data, unlike a claim, a volume, a definition or a namespace. */
const workloadKinds: ReadonlySet<string> = new Set(['Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet']);

/** Finds the remedy for one refusal. `files` are all manifests of this apply. */
export async function findRemedy(
  session: ClusterSession,
  recreations: Pick<Recreations, 'run'>,
  { file, error }: { readonly file: ManifestInFile; readonly error: unknown },
  files: readonly ManifestInFile[],
): Promise<Remedy> {
  if (error instanceof ClashingItems)
    return {
      type: 'remove',
      loss: t(
        'This removes {0} from {1} in the cluster. Fields that the file sets get its values, whoever has changed them.',
        listItems(error.items),
        titleOf(file),
      ),
      send: (allowed, target, options, command) =>
        sendManifest(allowed, target, { ...options, removes: error.items }, command),
    };
  const ref = refOfFile(file, session);
  if (ref.apiVersion !== 'apps/v1' || !workloadKinds.has(ref.kind) || !hasReason(error, 'Invalid'))
    return { type: 'none' };
  const live = await readUnseen<Deployment>(session, await session.resourceOf(ref), ref.namespace, ref.name);
  const wanted = file.manifest.body as unknown as Deployment;
  if (live === undefined || !hasOtherSelector(wanted, live) || !isSafeToDelete(live)) return { type: 'none' };

  const recreation = recreationFrom(ref, live, keepBuiltImages(wanted, live));
  try {
    await checkReplacement(session, recreation, session.other === undefined);
  } catch (other) {
    return { type: 'blocked', error: other };
  }
  const name = titleOf(file);
  const services = await servicesLeftBehind(session, live, wanted, files);
  const loss = [
    t(
      'This deletes {0} with all its pods, so the app is down until the new pods are ready. The files in the pods, the rollout history and changes such as kubectl scale are lost. Data on claims stays, except on ephemeral volumes.',
      name,
    ),
    ...services.map((service) => t('The Service {0} selects the old labels, and will not find the new pods.', service)),
  ].join(' ');
  const send: Send = async (allowed) => {
    await recreations.run(allowed, recreation);
    return { result: 'created', warning: undefined };
  };
  return { type: 'recreate', loss, send };
}

function hasOtherSelector({ spec }: Deployment, live: Deployment): boolean {
  const partsOf = (selector: Deployment['spec']['selector']) => [
    selector.matchLabels ?? {},
    selector.matchExpressions ?? [],
  ];
  return Boolean(spec?.selector) && !jsonEqual(partsOf(spec.selector), partsOf(live.spec.selector));
}

/** An owner would create the old object again, and a StatefulSet can take its claims with it. */
function isSafeToDelete(live: KubernetesObject): boolean {
  const deletesClaims = (live as StatefulSet).spec.persistentVolumeClaimRetentionPolicy?.whenDeleted === 'Delete';
  return !deletesClaims && !live.metadata.ownerReferences?.some(({ controller }) => controller);
}

/** The Services that select the old pods and not the new ones, and that this apply does not change. */
async function servicesLeftBehind(
  session: ClusterSession,
  live: Deployment,
  wanted: Deployment,
  files: readonly ManifestInFile[],
): Promise<readonly string[]> {
  const { namespace = '' } = live.metadata;
  const list = await readUnseen<{ readonly items: readonly Service[] }>(session, resourceRefs.Service, namespace);
  const applied = new Map(
    files
      .filter((file) => file.manifest.header.kind === 'Service' && refOfFile(file, session).namespace === namespace)
      .map(({ manifest }) => [manifest.header.name, manifest.body as unknown as Service]),
  );
  const selects = ({ spec }: Service, { spec: { template } }: Deployment): boolean =>
    Object.keys(spec?.selector ?? {}).length > 0 && selectorOfMap(spec.selector).matches(template.metadata?.labels);
  return (list?.items ?? [])
    .filter((service) => selects(service, live) && !selects(applied.get(service.metadata.name) ?? service, wanted))
    .map(({ metadata }) => metadata.name);
}

/** Reads an object, or without a name a list. Undefined if that fails. The mark of a dry run keeps lessons from counting it. */
async function readUnseen<T>(
  { transport }: ClusterSession,
  { group, version, resource }: Pick<ResourceRef<KubernetesObject>, 'group' | 'version' | 'resource'>,
  namespace = '',
  name?: string,
): Promise<T | undefined> {
  const what = name === undefined ? ({ verb: 'list' } as const) : ({ verb: 'get', name } as const);
  const answer = transport.request({ ...what, group, version, resource, namespace, query: { dryRun: 'All' } });
  return (await answer.catch(() => undefined)) as T | undefined;
}
