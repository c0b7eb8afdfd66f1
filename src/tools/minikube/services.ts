import { isPortClosed, portProblemMessage, say } from '../../base/index.ts';
import { alignRows } from '../../formats/index.ts';
import {
  apiVersionOf,
  type EndpointSlice,
  type PacketTrace,
  resourceRefs,
  type Service,
} from '../../kubernetes/api/index.ts';
import { flag, FlagError } from '../shared/index.ts';
import { type Command, defineCommand } from './run-command.ts';
import type { Session } from './session.ts';

type Scheme = 'http' | 'https';

const https = flag.boolean('Use https in the URL');

const list = defineCommand({
  summary: 'List the URLs of all Services',
  flags: {
    namespace: flag.text('The namespace. Default: all', { short: 'n' }),
    https,
    ...flag.named('url all', flag.notSimulated(flag.boolean('it always lists all URLs'))),
    wait: flag.notSimulated(flag.integer('it does not wait')),
  },
  run: async (session, { namespace, https }) =>
    printTable(session, await listServices(session, namespace), https ? 'https' : 'http'),
});

/** `minikube service`. */
export const service: Command = defineCommand({
  summary: "Open a Service's node port in the browser, or print its URL",
  usage: '[SERVICE...]',
  flags: {
    namespace: flag.text('The namespace', { short: 'n', default: 'default' }),
    url: flag.boolean('Print the URL instead of opening it'),
    all: flag.boolean('All Services of the namespace that have a node port'),
    https,
    wait: flag.integer('How many seconds to wait for a ready pod', { default: 10 }),
    interval: flag.noEffect(flag.integer('it checks several times a second')),
  },
  sharesFlags: true,
  commands: { list },
  complete: async (session, { namespace = 'default' }) => [
    'list',
    ...(await listServices(session, namespace)).map(({ metadata }) => metadata.name),
  ],
  async run(session, { all, https, namespace, wait, url }, names) {
    if (all === names.length > 0) throw new FlagError('specify either the name of a Service or --all');
    const scheme = https ? 'https' : 'http';
    const services = await selectServices(session, namespace, names);
    for (const each of services)
      if (!(await session.waitUntil(() => hasReadyEndpoint(session, each), wait * 1000)))
        await session.note(
          session.t(
            "Service '{0}' has no ready pod, so its URL does not answer yet. See: drydock why -n {1}",
            each.metadata.name,
            namespace,
          ),
        );
    const ports = services.flatMap(nodePorts);
    await warnOfTakenPorts(session, ports);
    if (url) return session.print(ports.map((port) => urlOf(scheme, port)));
    await printTable(session, services, scheme);
    for (const port of ports) {
      const isOpened = await session.askWindow({ name: 'browser', scheme, port });
      const url = urlOf(scheme, port);
      await session.note(
        isOpened ? session.t('Opening {0} in your browser.', url) : session.t('Open {0} in your browser.', url),
      );
    }
  },
});

/** `minikube tunnel`. */
export const tunnel: Command = {
  summary: 'List the addresses of LoadBalancer Services. The lab needs no tunnel',
  flags: {
    cleanup: flag.noEffect(flag.boolean('there are no old tunnels', { short: 'c' })),
    'bind-address': flag.notSimulated(flag.text('the lab listens only on 127.0.0.1', { default: '127.0.0.1' })),
  },
  async run(session) {
    const services = await listServices(session, '');
    await session.note(
      session.t('The lab needs no tunnel: LoadBalancer Services and Ingresses are always open on 127.0.0.1.'),
    );
    await session.print(services.filter(({ spec }) => spec.type === 'LoadBalancer').flatMap(loadBalancerLines));
  },
};

/** If the computer does not give a load balancer its port, the node port takes its place. */
function loadBalancerLines({ metadata, spec, status }: Service): readonly string[] {
  const states = status?.loadBalancer?.ingress?.[0]?.ports ?? [];
  return (spec.ports ?? []).map(({ port, nodePort }) => {
    const isOpen = states.some((state) => state.port === port && state.error === undefined);
    return `${metadata.namespace}/${metadata.name}:${port} -> 127.0.0.1:${isOpen ? port : (nodePort ?? '<pending>')}`;
  });
}

function listServices(session: Session, namespace: string): Promise<readonly Service[]> {
  return session.list(`/api/v1${namespace && `/namespaces/${encodeURIComponent(namespace)}`}/services`);
}

/** Without names, selects all that have a node port. */
async function selectServices(
  session: Session,
  namespace: string,
  names: readonly string[],
): Promise<readonly Service[]> {
  const all = await listServices(session, namespace);
  if (names.length === 0) return all.filter((each) => nodePorts(each).length > 0);
  return names.map((name) => {
    const found = all.find(({ metadata }) => metadata.name === name);
    if (found === undefined)
      throw new Error(
        session.t(
          "Service '{0}' was not found in '{1}' namespace. Choose another with -n, or see: minikube service list",
          name,
          namespace,
        ),
      );
    if (nodePorts(found).length > 0) return found;
    const forward = `kubectl port-forward -n ${namespace} service/${name} :${found.spec.ports?.[0]?.port ?? 80}`;
    throw new Error(
      session.t("Service '{0}' has no TCP node port. Give it the type NodePort, or run: {1}", name, forward),
    );
  });
}

async function hasReadyEndpoint(session: Session, { metadata: { namespace, name } }: Service): Promise<boolean> {
  const slices = await session.list<EndpointSlice>(
    `/apis/discovery.k8s.io/v1/namespaces/${namespace}/endpointslices?labelSelector=kubernetes.io/service-name=${name}`,
  );
  return slices.some(({ endpoints }) => endpoints?.some(({ conditions }) => conditions?.ready !== false));
}

/** If another program of the computer has a node port, the URL leads to that program. */
async function warnOfTakenPorts(session: Session, ports: readonly number[]): Promise<void> {
  for (const port of ports) {
    const spec = { from: {}, to: {}, url: `tcp://127.0.0.1:${port}` };
    const question = { apiVersion: apiVersionOf(resourceRefs.PacketTrace), kind: 'PacketTrace', metadata: {}, spec };
    const trace = await session
      .request<PacketTrace>('POST', `/apis/${question.apiVersion}/packettraces`, question)
      .catch(() => undefined); // the user may have no right to ask
    const problem = trace?.status?.request?.portProblem;
    if (problem === undefined || !isPortClosed(problem)) continue;
    await session.note(say(portProblemMessage(problem), session.t));
    await session.note(
      session.t(
        'The lab could not open port {0} on this computer. Choose another nodePort, or run: curl $(minikube ip):{0}',
        port,
      ),
    );
  }
}

function printTable(session: Session, services: readonly Service[], scheme: Scheme): Promise<void> {
  const rows = services.map((each) => {
    const urls = nodePorts(each).map((port) => urlOf(scheme, port));
    const ports = (each.spec.ports ?? []).map(({ port }) => port);
    return [each.metadata.namespace ?? '', each.metadata.name, ports.join(), urls.join(' ') || 'No node port'];
  });
  return session.machine.output.write(alignRows([['NAMESPACE', 'NAME', 'TARGET PORT', 'URL'], ...rows]));
}

function nodePorts({ spec }: Service): readonly number[] {
  return (spec.ports ?? []).flatMap(({ protocol, nodePort }) => (protocol === 'TCP' ? (nodePort ?? []) : []));
}

/** Node ports are open on the computer's loopback address. A node's own address would not work in a browser. */
function urlOf(scheme: Scheme, port: number): string {
  return `${scheme}://127.0.0.1:${port}`;
}
