import { endpointSlices, type Secret, secrets, services } from '../../../kubernetes/api/index.ts';
import { decodeBase64, decodeText } from '../../../base/index.ts';
import type { InformerFactory } from '../../../kubernetes/client/index.ts';
import type { Certificate, Tls } from '../../../platform/index.ts';

type Problem = { readonly problem: string };

/** A Secret of the type kubernetes.io/tls, as nginx needs it. */
export interface FoundCertificate {
  /** The name of its two files, without .crt and .key. */
  readonly name: string;
  readonly files: readonly (readonly [string, string])[];
  readonly certificate: Certificate;
}

/** Lists the ready pods behind a Service's port, as `IP:PORT`. By default they come from EndpointSlices. */
export type ListPods = (namespace: string, service: string, portName: string) => readonly string[];

/** Sticky sessions choose among at most so many pods of a Service. */
const podsMax = 100;

/** Finds what Ingresses and routes name: Services, their pods, and Secrets. */
export class References {
  private readonly informers: Pick<InformerFactory, 'informer'>;
  private readonly listPods: ListPods;
  private readonly tls: Tls;
  private readonly certificates = new WeakMap<Secret, FoundCertificate | Problem>();

  constructor(informers: Pick<InformerFactory, 'informer'>, tls: Tls, listPods?: ListPods) {
    this.listPods = listPods ?? this.pods;
    this.informers = informers;
    this.tls = tls;
  }

  /** The address of a Service's port, by its number or name. `pods` lists the addresses behind it. */
  backend(
    namespace: string,
    name: string,
    wanted: number | string | undefined,
  ): { readonly address: string; pods(): readonly string[] } | Problem {
    const spec = this.informers.informer(services).lister.get(namespace, name)?.spec;
    if (spec === undefined) return { problem: `There is no Service "${name}" in the namespace ${namespace}.` };
    const port = spec.ports?.find((each) => each.port === wanted || each.name === wanted);
    // The name of a headless Service leads to the pods themselves.
    const direct = spec.clusterIP === 'None' && typeof port?.targetPort === 'number' ? port.targetPort : undefined;
    const number = direct ?? port?.port ?? (spec.type === 'ExternalName' ? wanted : undefined);
    if (typeof number !== 'number') return { problem: `The Service "${name}" has no port ${wanted}.` };
    return {
      address: `${name}.${namespace}.svc.cluster.local:${number}`,
      pods: () => [...new Set(this.listPods(namespace, name, port?.name ?? ''))].sort().slice(0, podsMax),
    };
  }

  secret(namespace: string, name: string): Secret | Problem {
    const secret = this.informers.informer(secrets).lister.get(namespace, name);
    return secret ?? { problem: `There is no Secret "${name}" in the namespace ${namespace}.` };
  }

  /** A broken certificate would keep nginx from starting, so it is checked here. */
  certificate(namespace: string, name: string): FoundCertificate | Problem {
    const secret = this.secret(namespace, name);
    if ('problem' in secret) return secret;
    const found = this.certificates.get(secret) ?? this.readCertificate(secret);
    this.certificates.set(secret, found);
    return found;
  }

  private readCertificate({ metadata, data }: Secret): FoundCertificate | Problem {
    const { 'tls.crt': crt = '', 'tls.key': key = '' } = data ?? {};
    const identity = { certificatePem: textOf(crt), keyPem: textOf(key) };
    const certificate = this.tls.readCertificate(identity.certificatePem);
    const wrong = this.tls.checkIdentity(identity);
    if (certificate === undefined || wrong !== undefined) {
      const texts = { certificate: 'no certificate in tls.crt', key: 'no private key in tls.key' };
      const what =
        wrong === 'mismatch' ? 'a key that does not belong to its certificate' : texts[wrong ?? 'certificate'];
      return { problem: `The Secret "${metadata.name}" has ${what}.` };
    }
    const name = fileName(metadata);
    return {
      name,
      certificate,
      files: [
        [`${name}.crt`, crt],
        [`${name}.key`, key],
      ],
    };
  }

  private pods(namespace: string, service: string, portName: string): readonly string[] {
    const slices = this.informers
      .informer(endpointSlices)
      .lister.listNamespace(namespace, ({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === service);
    return [...slices].flatMap(({ ports, endpoints, addressType }) => {
      const port = ports?.find(({ name = '' }) => name === portName)?.port;
      const ready = (endpoints ?? []).filter(({ conditions }) => conditions?.ready !== false);
      return port === undefined || addressType !== 'IPv4'
        ? []
        : ready.map(({ addresses }) => `${addresses[0]}:${port}`);
    });
  }
}

/** The name of a file for an object. It fits in the key of a Secret. */
export function fileName({ namespace, name }: { readonly namespace?: string; readonly name: string }): string {
  return `${namespace}_${name}`.slice(0, 240);
}

/** A value of a Secret as text. */
export function textOf(base64: string): string {
  return decodeText(decodeBase64(base64) ?? new Uint8Array(0));
}
