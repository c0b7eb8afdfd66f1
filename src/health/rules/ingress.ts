import type { Ingress, IngressBackend } from '../../api/index.ts';
import { closestName } from '../../base/index.ts';
import { changeField, inManifest, openManifest } from '../fixes.ts';
import { markWrong } from '../letters.ts';
import { message } from '../message.ts';
import type { Reason } from '../reason.ts';
import { refOf } from '../template-of.ts';
import type { HealthView } from '../viewed-objects.ts';

type Path = readonly (string | number)[];

/** So long after it was made, an Ingress may lack its Services and its class: they are often applied after it. */
const quietMs = 5_000;

/** An Ingress that no controller serves, or that names a Service, a port or a Secret that does not exist. */
export function ingressReason(ingress: Ingress, view: HealthView): Reason | undefined {
  if (!view.isPast(Date.parse(ingress.metadata.creationTimestamp ?? '') + quietMs)) return undefined;
  const { rules = [], defaultBackend } = ingress.spec ?? {};
  const backends = rules.flatMap(({ http }, rule) =>
    (http?.paths ?? []).map(({ backend }, path): readonly [IngressBackend, Path] => [
      backend,
      ['spec', 'rules', rule, 'http', 'paths', path, 'backend', 'service'],
    ]),
  );
  if (defaultBackend !== undefined) backends.push([defaultBackend, ['spec', 'defaultBackend', 'service']]);
  let reason = classReason(ingress, view);
  for (const [backend, path] of backends) reason ??= backendReason(ingress, backend, path, view);
  return reason ?? secretReason(ingress, view);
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
    proof: { label: inManifest, parts: [{ text: 'ingressClassName: ' }, { text: name, isWrong: true }] },
    fixes: [
      ...changeField(message('Change to {0}', right), object, ['spec', 'ingressClassName'], right),
      openManifest(object),
    ],
  };
}

function backendReason(
  ingress: Ingress,
  { service }: IngressBackend,
  path: Path,
  view: HealthView,
): Reason | undefined {
  const { namespace } = ingress.metadata;
  const services = view.list('Service', namespace);
  if (service === undefined || services === undefined) return undefined;
  const object = refOf(ingress, 'Ingress');
  const about = { health: 'warning', object, sentence: message('A rule of this Ingress leads nowhere.') } as const;
  const spec = view.get('Service', namespace, service.name)?.spec;
  if (spec === undefined) {
    const right = closestName(
      service.name,
      [...services].map(({ metadata }) => metadata.name),
    );
    const wrong =
      right === undefined ? [{ text: service.name, isWrong: true as const }] : markWrong(service.name, right);
    return {
      ...about,
      id: 'ingress-service',
      more: message('There is no {0} called “{1}”.', 'Service', service.name),
      short: message('no such Service'),
      proof: { label: inManifest, parts: [{ text: 'name: ' }, ...wrong] },
      fixes: [
        ...(right === undefined ? [] : changeField(message('Change to {0}', right), object, [...path, 'name'], right)),
        openManifest(object),
      ],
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
      label: inManifest,
      parts: [{ text: 'port: ' }, { text: String(wanted), isWrong: true }],
      but: { label: message('but the Service has'), parts: [{ text: ports.map(({ port }) => port).join(', ') }] },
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
    proof: { label: inManifest, parts: [{ text: 'secretName: ' }, { text: name, isWrong: true }] },
    fixes: [openManifest(object)],
  };
}
