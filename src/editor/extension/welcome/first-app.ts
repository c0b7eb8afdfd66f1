import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { isPodReady, isSystemNamespace, type KubernetesObject, resourceRefs } from '../../../kubernetes/api/index.ts';
import { readYaml } from '../../../formats/index.ts';
import type { WelcomeApp } from '../../protocol/index.ts';
import type { LabSession } from '../connection/session.ts';
import { sendManifest } from '../manifests/send-manifest.ts';
import { sayWhy, type Translate } from '../ui/translate-health.ts';
import type { Reasons } from '../why/reasons.ts';

const place = { namespace: 'default', name: 'hello' };
const kind = 'ReplicationController';

/** The resources that `firstAppOf` reads. */
export const firstAppResources = [resourceRefs.Pod, resourceRefs.Node, resourceRefs[kind]];

/** Applies the manifest of the learner's first app, a ReplicationController, in the same way as Apply in the editor. */
export async function startFirstApp(session: Pick<LabSession, 'transport'>, manifest: string): Promise<void> {
  const target = {
    resource: resourceRefs[kind],
    namespace: place.namespace,
    body: readYaml(await readFile(manifest, 'utf8')) as unknown as KubernetesObject,
  };
  await sendManifest(session, target, { force: true }, `kubectl apply -f ${path.basename(manifest)}`);
}

/** The current state of the first app, from the watches, and what is wrong with it. */
export function firstAppOf(
  { objects }: Pick<LabSession, 'objects'>,
  reasons: Pick<Reasons, 'of'>,
  t: Translate,
): WelcomeApp {
  const pods = objects.informer(resourceRefs.Pod).lister;
  const own = [...pods.list(({ metadata }) => !isSystemNamespace(metadata.namespace))];
  const facts = {
    type: 'app' as const,
    isClusterEmpty: own.length === 0,
    nodeCount: objects.informer(resourceRefs.Node).lister.size,
  };
  if (objects.informer(resourceRefs[kind]).lister.get(place.namespace, place.name) === undefined)
    return { ...facts, state: 'none' };
  const mine = own.filter(
    ({ metadata }) =>
      metadata.namespace === place.namespace &&
      metadata.deletionTimestamp === undefined &&
      metadata.ownerReferences?.some((owner) => owner.kind === kind && owner.name === place.name),
  );
  const pod = mine.find(isPodReady) ?? mine[0];
  const node = pod?.spec.nodeName;
  const known = { ...facts, ...(node === undefined ? {} : { node }) };
  if (pod !== undefined && isPodReady(pod)) return { ...known, state: 'running' };
  const reason =
    (pod && reasons.of({ apiVersion: 'v1', kind: 'Pod', ...place, name: pod.metadata.name })) ??
    reasons.of({ apiVersion: 'v1', kind, ...place });
  return reason === undefined
    ? { ...known, state: 'starting' }
    : { ...known, state: 'trouble', message: sayWhy(reason, t) };
}
