import * as vscode from 'vscode';
import {
  controllerOf,
  type Ingress,
  type ObjectRef,
  type Pod,
  type Service,
} from '../../../../kubernetes/api/index.ts';
import { pollUntil } from '../../../../platform/index.ts';
import { mayServePages, specPath, stateOf } from '../../../../why/index.ts';
import { findAll, valueAt } from '../../../graph/index.ts';
import { type ClusterSession, listSome } from '../../cluster/connection/session.ts';
import { t } from '../../ui/l10n.ts';
import { withCancellableProgress } from '../../ui/short-notices.ts';
import { podsBehind } from './pick-pod.ts';
import { startPortForward } from './port-forward.ts';
import { type Forwards, pickPort } from './port-forward-menu.ts';

/** A Service, workload or pod. From an Ingress, it has the Service's port and a path too. */
interface Backend {
  readonly ref: ObjectRef;
  readonly port?: string | number | undefined;
  readonly path?: string;
}

const pollMs = 1000;
const httpsPorts = [443, 8443];

/** Open in Browser without an address on this computer: waits for a ready pod, forwards a free port, and opens that. */
export async function forwardToBrowser(forwards: Forwards, session: ClusterSession, object: ObjectRef): Promise<void> {
  const backend = object.kind === 'Ingress' ? await pickBackend(session, object) : { ref: object };
  if (backend === undefined) return;
  const { ref, port, path = '' } = backend;
  if (ref.kind === 'Service' && ((await session.get(ref)) as Service).spec.selector === undefined)
    throw new Error(t('{0} has no pods.', `Service ${ref.name}`));
  const pod = podToOpen(await podsBehind(session, ref)) ?? (await waitForPod(session, ref));
  const podPort = await pickPort(session, ref, pod, port);
  if (podPort === undefined) return;

  const name = `${ref.kind} ${ref.namespace}/${ref.name}:${podPort}`;
  // Each connection looks for its pod, so a reload works after a rollout.
  const podOf = async () => ((await podsBehind(session, ref)).find(isServing) ?? pod).metadata;
  await forwards.openShared(
    name,
    (onError) => startPortForward({ transport: session.transport, podPort, localPort: 0, podOf, onError }),
    (host) => `${httpsPorts.includes(podPort) ? 'https://' : ''}${host}${path}`,
  );
}

/** Opens one of the cluster's apps, outside of Kubernetes' own namespaces. */
export async function openWebApp(forwards: Forwards, session: ClusterSession): Promise<void> {
  for (const kind of ['Service', 'Pod']) {
    const type = { apiVersion: 'v1', kind };
    const { items } = await listSome(session, await session.resourceOf(type));
    const objects = items.map((body) => ({
      ref: { ...type, name: body.metadata.name, namespace: body.metadata.namespace ?? '' },
      body,
    }));
    const apps = webAppsAmong(objects.filter(({ ref }) => !ref.namespace.startsWith('kube-')));
    if (apps.length === 0) continue;
    const app = await pickWebApp(apps);
    return app && forwardToBrowser(forwards, session, app);
  }
  throw new Error(t('There is no {0} to choose from.', 'Service'));
}

/** The Services that may serve pages. Without any, the workloads and pods that may. */
function webAppsAmong(objects: readonly { ref: ObjectRef; body: unknown }[]): readonly ObjectRef[] {
  const hasWebPort = (body: unknown, field: string) =>
    findAll(body, field).some(({ text }) => mayServePages(Number(text)));
  const services = objects.filter(
    ({ ref, body }) =>
      ref.kind === 'Service' && valueAt(body, 'spec.selector') && hasWebPort(body, 'spec.ports[].port'),
  );
  const workloads = objects.filter(({ ref, body }) =>
    hasWebPort(body, `${specPath(ref.kind).join('.')}.containers[].ports[].containerPort`),
  );
  return (services.length > 0 ? services : workloads).map(({ ref }) => ref);
}

/** Asks only if there are several. */
async function pickWebApp(apps: readonly ObjectRef[]): Promise<ObjectRef | undefined> {
  if (apps.length === 1) return apps[0];
  const items = apps.map((ref) => ({ label: ref.name, description: `${ref.kind} · ${ref.namespace}`, ref }));
  return (await vscode.window.showQuickPick(items, { title: t('Open in Browser') }))?.ref;
}

/** A local cluster often has no ingress controller, so the forward leads to one of the Ingress's Services. */
async function pickBackend(session: ClusterSession, ingress: ObjectRef): Promise<Backend | undefined> {
  const { spec } = (await session.get(ingress)) as Ingress;
  const routes = (spec?.rules ?? []).flatMap(({ host = '', http }) =>
    (http?.paths ?? []).map(({ path = '/', backend }) => ({ host, path, service: backend.service })),
  );
  const fallback = { host: '', path: '/', service: spec?.defaultBackend?.service };
  const items = [...routes, fallback].flatMap(({ host, path, service }) => {
    if (service === undefined) return [];
    return {
      label: host + path,
      description: `Service ${service.name}`,
      ref: { ...ingress, apiVersion: 'v1', kind: 'Service', name: service.name },
      port: service.port?.number ?? service.port?.name,
      path: /^\/[\w/.~-]*$/.test(path) ? path : '/', // it may be a regular expression
    };
  });
  if (items.length === 0) throw new Error(t('{0} has no pods.', `Ingress ${ingress.name}`));
  return items.length === 1 ? items[0] : vscode.window.showQuickPick(items, { title: t('Open in Browser') });
}

const isServing = ({ metadata, status }: Pod): boolean =>
  metadata.deletionTimestamp === undefined &&
  (status?.conditions ?? []).some((condition) => condition.type === 'Ready' && condition.status === 'True');

/** Picks a ready pod from a list that has the newest first. While a new revision starts, the old one does not count. */
export function podToOpen(pods: readonly Pod[]): Pod | undefined {
  const newest = pods.find(({ metadata }) => metadata.deletionTimestamp === undefined);
  const isStarting = newest?.spec.nodeName !== undefined && stateOf(newest, 'Pod').health === 'busy';
  return pods.find((pod) => isServing(pod) && (!isStarting || controllerOf(pod)?.uid === controllerOf(newest)?.uid));
}

/** A real pull can take minutes, so only the user ends the wait. */
async function waitForPod(session: ClusterSession, ref: ObjectRef): Promise<Pod> {
  return withCancellableProgress(t('Waiting for a ready pod of {0}', ref.name), async (showState, token) => {
    let ready: Pod | undefined;
    const isOver = async (): Promise<boolean> => {
      if (token.isCancellationRequested) return true;
      const pods = await podsBehind(session, ref);
      ready = podToOpen(pods);
      if (ready !== undefined) return true;
      showState(pods[0] === undefined ? t('{0} has no pods.', ref.name) : stateOf(pods[0], 'Pod').text);
      return false;
    };
    await pollUntil(session.clock, isOver, { periodMs: pollMs });
    if (ready === undefined) throw new vscode.CancellationError();
    return ready;
  });
}
