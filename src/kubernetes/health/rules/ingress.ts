import type { Ingress, IngressBackend } from '../../api/index.ts';
import { closestName } from '../../../base/index.ts';
import { changeField, changeTo, openManifest } from '../fixes.ts';
import { message } from '../message.ts';
import { findIngressMistakes } from '../mistakes/ingress-paths.ts';
import { quote, wrongField } from '../proofs.ts';
import type { FieldPath, Reason } from '../reason.ts';
import { type HealthView, isOlderThan, refOf } from '../viewed-objects.ts';
import { explanationOf } from './pod-mistake.ts';

/** So long after it was made, an Ingress may lack its Services and its class: they are often applied after it. */
const quietMs = 5_000;

/** An Ingress that no controller serves, or that names a Service, a port or a Secret that does not exist. */
export function ingressReason(ingress: Ingress, view: HealthView): Reason | undefined {
  if (!isOlderThan(ingress, quietMs, view)) return undefined;
  const { rules = [], defaultBackend } = ingress.spec ?? {};
  const backends = rules.flatMap(({ http }, rule) =>
    (http?.paths ?? []).map(({ backend }, path): readonly [IngressBackend, FieldPath] => [
      backend,
      ['spec', 'rules', rule, 'http', 'paths', path, 'backend', 'service'],
    ]),
  );
  if (defaultBackend !== undefined) backends.push([defaultBackend, ['spec', 'defaultBackend', 'service']]);
  let reason = classReason(ingress, view);
  for (const [backend, path] of backends) reason ??= backendReason(ingress, backend, path, view);
  return reason ?? pathReason(ingress, view) ?? secretReason(ingress, view);
}

/** Another cluster's controller may read paths in its own way. */
function pathReason(ingress: Ingress, view: HealthView): Reason | undefined {
  if (view.isOtherCluster) return undefined;
  const ageOf = ({ metadata }: Ingress): string =>
    `${metadata.creationTimestamp} ${metadata.namespace}/${metadata.name}`;
  const [mistake] = findIngressMistakes(ingress, (host) =>
    view.ingressesOf(host).toSorted((a, b) => (ageOf(a) < ageOf(b) ? -1 : 1)),
  );
  const object = refOf(ingress, 'Ingress');
  return mistake && { ...explanationOf(mistake, object, []), health: 'warning', object };
}

/** Some controllers serve a class without its object. Then the Ingress has an address. */
function classReason(ingress: Ingress, view: HealthView): Reason | undefined {
  const name = ingress.spec?.ingressClassName;
  if (name === undefined || name === 'nginx' || ingress.status?.loadBalancer?.ingress?.length) return undefined;
  if (view.list('IngressClass') === undefined || view.get('IngressClass', undefined, name) !== undefined)
    return undefined;
  const object = refOf(ingress, 'Ingress');
  const right = [...(view.list('IngressClass') ?? [])][0]?.metadata.name ?? 'nginx';
  return {
    id: 'ingress-class',
    health: 'warning',
    object,
    sentence: message('No controller serves this Ingress.'),
    more: message('There is no {0} called “{1}”.', 'IngressClass', name),
    short: message('no controller'),
    proof: wrongField('ingressClassName', name),
    fixes: [...changeTo(right, object, ['spec', 'ingressClassName']), openManifest(object)],
  };
}

function backendReason(
  ingress: Ingress,
  { service }: IngressBackend,
  path: FieldPath,
  view: HealthView,
): Reason | undefined {
  const { namespace } = ingress.metadata;
  const services = view.list('Service', namespace);
  if (service === undefined || services === undefined) return undefined;
  const object = refOf(ingress, 'Ingress');
  const about = {
    health: 'warning',
    object,
    sentence: message('A rule of this Ingress has no valid backend.'),
  } as const;
  const spec = view.get('Service', namespace, service.name)?.spec;
  if (spec === undefined) {
    const right = closestName(
      service.name,
      [...services].map(({ metadata }) => metadata.name),
    );
    return {
      ...about,
      id: 'ingress-service',
      more: message('There is no {0} called “{1}”.', 'Service', service.name),
      short: message('no such Service'),
      proof: wrongField('name', service.name, right),
      fixes: [...changeTo(right, object, [...path, 'name']), openManifest(object)],
    };
  }
  const wanted = service.port?.number ?? service.port?.name ?? '';
  const ports = spec.ports ?? [];
  if (spec.type === 'ExternalName' || ports.some(({ port, name }) => port === wanted || name === wanted))
    return undefined;
  // The usual mistake is the port of the pods instead of the Service's.
  const right = (ports.find(({ targetPort }) => targetPort === wanted) ?? ports[0])?.port;
  return {
    ...about,
    id: 'ingress-port',
    more: message('The Service {0} has no port {1}.', service.name, wanted),
    short: message('wrong port'),
    proof: {
      ...wrongField('port', String(wanted)),
      but: quote(message('but the Service has'), ports.map(({ port }) => port).join(', ')),
    },
    fixes: [
      ...(right === undefined
        ? []
        : changeField(message('Change to {0}', right), object, [...path, 'port'], { number: right })),
      openManifest(object),
    ],
  };
}

function secretReason(ingress: Ingress, view: HealthView): Reason | undefined {
  const { namespace } = ingress.metadata;
  const name = ingress.spec?.tls?.find(
    ({ secretName }) => secretName && view.list('Secret', namespace) && !view.get('Secret', namespace, secretName),
  )?.secretName;
  if (name === undefined) return undefined;
  const object = refOf(ingress, 'Ingress');
  return {
    id: 'ingress-secret',
    health: 'warning',
    object,
    sentence: message('This Ingress has no certificate of its own.'),
    more: message('There is no {0} called “{1}”.', 'Secret', name),
    short: message('no certificate'),
    proof: wrongField('secretName', name),
    fixes: [openManifest(object)],
  };
}
