import { ingressAddon } from '../../base/index.ts';
import type { Deployment } from '../../kubernetes/api/index.ts';
import type { Session } from './session.ts';

const { label, namespace, name } = ingressAddon;
const deploymentPath = `/apis/apps/v1/namespaces/${namespace}/deployments/${name}`;
const startTimeoutMs = 60_000;

/** True if the addon's controller has a ready pod. */
export async function isIngressAddonRunning(session: Session): Promise<boolean> {
  const deployment = await session.request<Deployment>('GET', deploymentPath);
  return (deployment?.status?.availableReplicas ?? 0) > 0;
}

/** Starts the controller in the namespace where tutorials look for it. Rejects if it does not become ready. */
export async function enableIngressAddon(session: Session): Promise<void> {
  if ((await session.request('GET', `/api/v1/namespaces/${namespace}`)) === undefined)
    await session.request('POST', '/api/v1/namespaces', { metadata: { name: namespace } });
  await setLabel(session, 'on');
  if (!(await session.waitUntil(() => isIngressAddonRunning(session), startTimeoutMs)))
    throw new Error(
      session.t('The ingress controller has not become ready. For the cause, run: drydock why -n ingress-nginx'),
    );
  await session.note(session.t("The 'ingress' addon is enabled. Its controller is the lab's own nginx."));
}

/** Removes the controller. Its namespace stays, because the user may have put objects there. */
export async function disableIngressAddon(session: Session): Promise<void> {
  await setLabel(session, null);
  await session.note(
    session.t("The 'ingress' addon is disabled. The lab's built-in controller still serves Ingresses."),
  );
}

async function setLabel(session: Session, value: 'on' | null): Promise<void> {
  await session.request('PATCH', '/api/v1/namespaces/kube-system', { metadata: { labels: { [label]: value } } });
}
