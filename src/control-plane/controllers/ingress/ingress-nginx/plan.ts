import { serverText } from '../../../../base/index.ts';
import type { Ingress } from '../../../../kubernetes/api/index.ts';
import { annotationPrefix } from '../annotations.ts';
import { defaultCertificateFiles, type SiteFiles } from '../default-certificate.ts';
import type { IngressVerdict } from '../ingress-events.ts';
import { planSite } from '../ingress-site.ts';
import { nginxConfig } from '../nginx-config.ts';
import { filesFolder, type Route } from '../route.ts';
import type { Entrance } from './entrance.ts';
import { defaultAnnotations, keysWithoutEffect } from './settings.ts';
import { objectOfFlag, type Replica, serviceOfFlag, type Sources } from './sources.ts';

/** What a replica's nginx shall serve. */
export interface NginxPlan {
  readonly config: string;
  /** By absolute path. */
  readonly files: SiteFiles;
  readonly verdicts: readonly IngressVerdict[];
  /** Sentences for the log, about flags and settings. */
  readonly warnings: readonly string[];
}

const passthrough = `${annotationPrefix}ssl-passthrough`;

/** Plans the site of the built-in controller, with the changes that the flags and the ConfigMap ask for. */
export function planNginx(
  sources: Sources,
  replica: Replica,
  entrance: Entrance | undefined,
  selfSigned: SiteFiles,
): NginxPlan {
  const { flag } = replica;
  const warnings = keysWithoutEffect(sources.settings()).map((key) =>
    serverText("The ConfigMap's key {0} has no effect in the lab.", key),
  );
  const defaults = defaultAnnotations(sources.settings());
  const lacksFlag = ({ metadata }: Ingress): boolean =>
    metadata.annotations?.[passthrough] === 'true' && flag('enable-ssl-passthrough') !== 'true';
  const configured = (ingress: Ingress): Ingress => {
    const annotations = {
      ...defaults,
      ...ingress.metadata.annotations,
      ...(lacksFlag(ingress) && { [passthrough]: 'false' }),
    };
    return { ...ingress, metadata: { ...ingress.metadata, annotations } };
  };
  const served = sources.ingresses().filter(sources.selects);
  const { site, plans } = planSite(served.map(configured), sources.references);
  const verdicts = served.map((ingress, index) => {
    const problems = new Map(plans[index]?.problems);
    if (lacksFlag(ingress))
      problems.set(`The annotation ${passthrough} needs the controller's flag --enable-ssl-passthrough.`, {
        topic: 'setting',
      });
    return { ingress, isServed: true, problems };
  });

  const listeners = site.listeners.map(({ ports, routes, hosts = [], certificates }) => ({
    hosts,
    certificates,
    ports: ports.map(({ hasTls }) => ({ hasTls, port: Number(flag(hasTls ? 'https-port' : 'http-port')) })),
    routes: [
      ...routes,
      ...defaultBackendRoutes([...routes.map(({ host }) => host), ...hosts], sources, replica, warnings),
    ],
  }));
  const files = [...(namedCertificate(sources, replica, warnings) ?? selfSigned), ...site.files];
  return {
    config: nginxConfig(listeners, entrance?.ports ?? []),
    files: files.map(([name, content]) => [`${filesFolder}/${name}`, content]),
    verdicts,
    warnings,
  };
}

function defaultBackendRoutes(
  hosts: readonly string[],
  sources: Sources,
  replica: Replica,
  warnings: string[],
): readonly Route[] {
  const wanted = replica.flag('default-backend-service');
  if (wanted === '') return [];
  const service = serviceOfFlag(sources, replica, 'default-backend-service');
  const port = service?.spec.ports?.[0]?.port;
  if (service === undefined || port === undefined) {
    warnings.push(`--default-backend-service: there is no Service ${wanted} with a port.`);
    return [];
  }
  const backends = [
    { address: `${service.metadata.name}.${service.metadata.namespace}.svc.cluster.local:${port}`, weight: 1 },
  ];
  return [...new Set(['', ...hosts])].map((host) => ({
    host,
    path: '/',
    match: 'letters',
    backends,
    lines: ['set $lab_default_backend 1;'],
  }));
}

function namedCertificate(sources: Sources, replica: Replica, warnings: string[]): SiteFiles | undefined {
  const secret = objectOfFlag(replica, 'default-ssl-certificate');
  if (secret === undefined) return undefined;
  const found = sources.references.certificate(...secret);
  if ('problem' in found) return void warnings.push(`--default-ssl-certificate: ${found.problem}`);
  const [certificate = '', key = ''] = found.files.map(([, content]) => content);
  return defaultCertificateFiles(certificate, key);
}
