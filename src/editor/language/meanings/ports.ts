import { isMap } from 'yaml';
import type { Translate } from '../../../base/index.ts';
import { followPath, scalarAt } from '../links/follow-path.ts';
import { declaredPortsOf, manifestTitle, nearestTo, workloadsBehind } from '../links/nearest.ts';
import { isSameNamespace, type KnownManifest } from '../links/neighbourhood.ts';
import {
  type DeclaredPort,
  isPortNumber,
  leadsTo,
  readContainer,
  readServicePort,
  type ServicePortFacts,
} from '../links/port-facts.ts';
import { isProxied } from '../links/undeclared-ports.ts';
import { firstFew, inlineCode, type Paragraphs, type Subject } from './subject.ts';

/** The route through a port of a Service: from the nodes, if it has a node port, to the containers. */
export function explainServicePort(subject: Subject): Paragraphs {
  const { manifest, path, translate } = subject;
  const { root } = manifest.facts;
  const node = followPath(root, ...path.slice(0, -1));
  if (scalarAt(root, 'spec', 'clusterIP') === 'None')
    return [translate('A headless Service does not forward ports. Clients connect straight to a port of a pod.')];
  if (!isMap(node)) return [];
  const port = readServicePort(node);
  const isOnNodes = ['NodePort', 'LoadBalancer'].includes(scalarAt(root, 'spec', 'type') ?? '');
  const from =
    isOnNodes && port.nodePort !== undefined && port.nodePort !== '0'
      ? [translate('Port {0} of every node', inlineCode(port.nodePort))]
      : [];
  return routesThrough(from, manifest, port, subject);
}

/** The route from a backend of an Ingress to the containers. */
export function explainBackend(subject: Subject): Paragraphs {
  const { manifest, path, around } = subject;
  const backend = followPath(manifest.facts.root, ...path);
  const wanted = scalarAt(backend, 'port', 'number') ?? scalarAt(backend, 'port', 'name');
  const service = nearestTo(
    manifest.file,
    around().named('Service', scalarAt(backend, 'name') ?? '', manifest.facts.namespace),
    around(),
  ).at(-1);
  const port = service?.facts.servicePorts.find(({ name, port }) => wanted === port || wanted === name);
  if (wanted === undefined || service === undefined || port === undefined) return [];
  return routesThrough([inlineCode(manifestTitle(manifest))], service, port, subject);
}

/** The Services that lead to a port of a container. */
export function explainContainerPort({ manifest, path, around, translate }: Subject): Paragraphs {
  const { root, pods, namespace } = manifest.facts;
  const port = readContainer(followPath(root, ...path.slice(0, -3))).ports[Number(path.at(-2))];
  if (port === undefined || !isPortNumber(port.number)) return [];
  const selectsPod = ({ facts }: KnownManifest): boolean =>
    facts.selector.length > 0 &&
    scalarAt(facts.root, 'spec', 'type') !== 'ExternalName' &&
    isSameNamespace(facts.namespace, namespace) &&
    facts.selector.every(({ key, text }) => pods[0]?.labels.get(key) === text);
  const routes = around()
    .builds.nearest(manifest.file, around().ofKind('Service').filter(selectsPod))
    .flatMap((service) =>
      service.facts.servicePorts
        .filter((own) => leadsTo(own, port))
        .map(
          (own) =>
            `${serviceHop(service, isProxied(service) ? own.port : port.number, translate)} → ${containerHop(port, translate)}`,
        ),
    );
  return firstFew(routes, translate);
}

/** The port that a probe or a hook calls. A name counts only within its own container. */
export function explainProbePort({ manifest: { facts }, path, translate }: Subject): Paragraphs {
  const target = scalarAt(facts.root, ...path);
  if (target === undefined || scalarAt(facts.root, ...path.slice(0, -1), 'host') !== undefined) return [];
  const container = followPath(
    facts.root,
    ...path.slice(0, path.findLastIndex((step) => typeof step === 'number') + 1),
  );
  const port = readContainer(container).ports.find(({ number, name }) => target === number || target === name);
  if (port !== undefined) return [`kubelet → ${containerHop(port, translate)}`];
  return isPortNumber(target)
    ? [`kubelet → ${translate('port {0} of the pod, which this container does not declare', inlineCode(target))}`]
    : [translate('This container has no port called {0}.', inlineCode(target))];
}

function routesThrough(
  from: readonly string[],
  service: KnownManifest,
  port: ServicePortFacts,
  { around, translate }: Subject,
): Paragraphs {
  if (port.port === '' || scalarAt(service.facts.root, 'spec', 'type') === 'ExternalName') return [];
  const target = inlineCode(port.protocol === 'TCP' ? port.target : `${port.target}/${port.protocol}`);
  const ends = workloadsBehind(service, around()).map((workload) => {
    const title = inlineCode(manifestTitle(workload));
    const declared = declaredPortsOf(workload).find((each) => leadsTo(port, each));
    if (declared !== undefined) return `${containerHop(declared, translate)} (${title})`;
    return isPortNumber(port.target)
      ? translate('port {0} of {1}, which no container declares', target, title)
      : translate('nowhere: {0} has no port called {1}', title, target);
  });
  const start = [...from, serviceHop(service, port.port, translate)].join(' → ');
  if (ends.length === 0) return [`${start} → ${translate('port {0} of its endpoints', target)}`];
  return firstFew(
    ends.map((end) => `${start} → ${end}`),
    translate,
  );
}

const serviceHop = ({ facts }: KnownManifest, port: string, translate: Translate): string =>
  translate('Service {0}', inlineCode(`${facts.name?.text ?? ''}:${port}`));

const containerHop = ({ number, container }: DeclaredPort, translate: Translate): string =>
  translate('port {0} of the container {1}', inlineCode(number), inlineCode(container));
