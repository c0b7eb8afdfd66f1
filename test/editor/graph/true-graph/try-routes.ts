import { type Claims, idOf, type Tab, tabs } from '../../../../scripts/lesson/true-graph/claims.ts';
import type { Finding } from '../../../../scripts/lesson/true-graph/compare-claims.ts';
import type { LabSession } from '../../../../src/editor/extension/cluster/connection/session.ts';
import { type Ingress, resourceRefs } from '../../../../src/kubernetes/api/index.ts';

/** What the paths from an Ingress to one Service answer. */
export interface TriedRoute {
  readonly from: string;
  readonly to: string;
  /** The status code or the error of each path. */
  readonly answers: readonly (number | string | undefined)[];
}

/** Sends a request along each path, from the DNS's pod. The paths of an Ingress have no host, and one Service. */
export async function tryRoutes(session: LabSession): Promise<readonly TriedRoute[]> {
  const { items } = await session.client.resource(resourceRefs.Ingress).list();
  const routes: TriedRoute[] = [];
  for (const ingress of items) routes.push(await tryRoute(session, ingress));
  return routes;
}

async function tryRoute({ client }: LabSession, { metadata, spec }: Ingress): Promise<TriedRoute> {
  const paths = spec?.rules?.[0]?.http?.paths ?? [];
  const { items } = await client.resource(resourceRefs.Service).list({ fieldSelector: 'metadata.name=lab-ingress' });
  const address = items[0]?.spec.clusterIP;
  const dns = await client.resource(resourceRefs.Pod).list({ labelSelector: 'k8s-app=kube-dns' });
  const from = { namespace: 'kube-system', pod: dns.items[0]?.metadata.name };
  const answers: TriedRoute['answers'][number][] = [];
  // The lab starts its controller only for an Ingress that it serves.
  for (const { path } of paths) {
    const question = { from, url: `http://${address}${path}` };
    const body = {
      apiVersion: 'lab.drydock.dev/v1alpha1',
      kind: 'PacketTrace',
      metadata: { name: 'route' },
      spec: question,
    };
    const result = address && (await client.resource(resourceRefs.PacketTrace).create(body as never)).status?.request;
    answers.push(result ? (result.status ?? result.error) : 'NoController');
  }
  const service = { namespace: metadata.namespace, name: paths[0]?.backend.service?.name ?? '' };
  return { from: idOf('Ingress', metadata), to: idOf('Service', service), answers };
}

/** Finds the routes whose answers contradict their lines. real: what the oracle knows. */
export function compareAnswers(
  routes: readonly TriedRoute[],
  claimsOf: (tab: Tab) => Claims,
  real: Claims,
): readonly Finding[] {
  const isHealthy = (pod: string): boolean => real.pods.some(({ id, looksHealthy }) => id === pod && looksHealthy);
  const isTerminating = (pod: string): boolean =>
    real.pods.some(({ id, status }) => id === pod && status === 'Terminating');
  return tabs.flatMap((tab) => {
    const { lines } = claimsOf(tab);
    return routes.flatMap(({ from, to, answers }): readonly Finding[] => {
      const states = lines.filter((line) => line.from === from && line.to === to).map(({ state }) => state);
      const isOpen = states.length > 0 && !states.includes('broken');
      const isSending = lines.some((line) => line.from === to && line.state === 'fine');
      // A Service may send to a pod that is not ready, and such a pod may not answer.
      const mayFailAtPod = real.lines.some((line) => line.from === to && line.state === 'fine' && !isHealthy(line.to));
      // A Service without a ready pod falls back on terminating ones, whose lines are idle.
      const mayFallBack = real.lines.some((line) => line.from === to && isTerminating(line.to));
      const isServed = answers.every((answer) => answer === 200);

      const text = `${from} answers ${answers.join(' and ')} through ${to}`;
      if (isServed && !(isOpen && (isSending || mayFallBack)))
        return [{ tab, kind: 'served route drawn as leading nowhere', text }];
      if (!isServed && isOpen && isSending && !mayFailAtPod)
        return [{ tab, kind: 'failing route drawn as fine', text }];
      return [];
    });
  });
}
