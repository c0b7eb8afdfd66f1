import { readFile } from 'node:fs/promises';
import path from 'node:path';
import type { Translate } from '../../../../base/index.ts';
import {
  isPodReady,
  isSystemNamespace,
  type KubernetesObject,
  resourceRefs,
} from '../../../../kubernetes/api/index.ts';
import { createClient, unlessGone } from '../../../../kubernetes/client/index.ts';
import { readYamlStream } from '../../../../formats/index.ts';
import type { WelcomeApp } from '../../../protocol/index.ts';
import type { LabSession } from '../../cluster/connection/session.ts';
import { sendManifest, type Target, wasAppliedFrom } from '../../../../project/apply/send/index.ts';
import { sayWhy } from '../../ui/translate-health.ts';
import type { Reasons } from '../../views/why/reasons.ts';

const place = { namespace: 'default', name: 'hello' };
const kind = 'Deployment';

/** The manifest of the first app, in the learner's copy of a lesson. */
export const firstAppFile = { lessonId: 'first-app', path: path.join('files', 'hello-app.yaml') } as const;

/** The Service of the first app. */
export const firstAppService = { apiVersion: 'v1', kind: 'Service', ...place };

/** The resources that `firstAppOf` reads. */
export const firstAppResources = [resourceRefs.Pod, resourceRefs.Node, resourceRefs[kind], resourceRefs.Service];

/**
 * Applies the manifest of the learner's first app, a Deployment and a Service, in the same way as Apply in the editor.
 * If the user has other objects of these names, it does nothing unless `mayReplace` agrees.
 */
export async function startFirstApp(
  session: Pick<LabSession, 'transport' | 'resourceOf'>,
  manifest: string,
  mayReplace?: (titles: readonly string[]) => Promise<boolean>,
): Promise<void> {
  const targets: Target[] = [];
  const others: string[] = [];
  for (const document of [...readYamlStream(await readFile(manifest, 'utf8'))]) {
    if (document === null) continue;
    const body = document as unknown as KubernetesObject;
    const resource = await session.resourceOf({ apiVersion: body.apiVersion ?? '', kind: body.kind ?? '' });
    targets.push({ resource, namespace: place.namespace, body });
    const { name } = body.metadata;
    const existing = await unlessGone(
      createClient(session.transport)
        .resource(resource)
        .get({ ...place, name }),
    );
    if (existing !== undefined && !wasAppliedFrom(existing, body)) others.push(`${body.kind} ${name}`);
  }
  if (others.length > 0 && !(await mayReplace?.(others))) return;
  for (const target of targets)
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
  const [deployment, service] = [resourceRefs[kind], resourceRefs.Service].map((resource) =>
    objects.informer<KubernetesObject>(resource).lister.get(place.namespace, place.name),
  );
  if (deployment === undefined || service === undefined) return { ...facts, state: 'none' };
  const mine = own.filter(
    ({ metadata }) =>
      metadata.namespace === place.namespace &&
      metadata.deletionTimestamp === undefined &&
      metadata.ownerReferences?.some(({ name }) => name === `${place.name}-${metadata.labels?.['pod-template-hash']}`),
  );
  const nodes = [...new Set(mine.flatMap(({ spec }) => spec.nodeName ?? []))].sort();
  const known = { ...facts, ...(nodes.length === 0 ? {} : { nodes: nodes.join(', ') }) };
  if (mine.some(isPodReady)) return { ...known, state: 'running' };
  const [pod] = mine;
  const reason =
    (pod && reasons.of({ apiVersion: 'v1', kind: 'Pod', ...place, name: pod.metadata.name })) ??
    reasons.of({ apiVersion: 'apps/v1', kind, ...place });
  return reason === undefined
    ? { ...known, state: 'starting' }
    : { ...known, state: 'trouble', message: sayWhy(reason, t) };
}
