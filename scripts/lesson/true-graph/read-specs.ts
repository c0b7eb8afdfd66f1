// The oracle's own reading of the fields that name other objects.
import type { Ingress, KubernetesObject, Pod } from '../../../src/kubernetes/api/index.ts';
import { type Id, idOf } from './claims.ts';

/** A ConfigMap, Secret or claim that a pod names. */
export interface Use {
  readonly id: Id;
  readonly isOptional: boolean;
}

/** Where one path of a route leads. */
export interface Backend {
  readonly namespace: string | undefined;
  readonly name: string;
  readonly port: number | string | undefined;
}

export interface HttpRoute extends KubernetesObject {
  readonly spec?: {
    readonly rules?: readonly {
      readonly backendRefs?: readonly { kind?: string; namespace?: string; name: string; port?: number }[];
    }[];
  };
}

type Source = { readonly name?: string | undefined; readonly optional?: boolean | undefined } | undefined;

/** All that a pod names, apart from the certificate that Kubernetes gives to every pod. An object can come twice. */
export function readUses({ metadata: { namespace, name: podName }, spec }: Pod): readonly Use[] {
  const uses: Use[] = [];
  const add = (kind: string, source: Source): void => {
    if (source?.name)
      uses.push({ id: idOf(kind, { namespace, name: source.name }), isOptional: source.optional === true });
  };
  for (const { env = [], envFrom = [] } of [...(spec.initContainers ?? []), ...spec.containers]) {
    for (const { configMapRef, secretRef } of envFrom) {
      add('ConfigMap', configMapRef);
      add('Secret', secretRef);
    }
    for (const { valueFrom } of env) {
      add('ConfigMap', valueFrom?.configMapKeyRef);
      add('Secret', valueFrom?.secretKeyRef);
    }
  }
  for (const { name, configMap, secret, persistentVolumeClaim, ephemeral, projected } of spec.volumes ?? []) {
    add('ConfigMap', configMap);
    add('Secret', { name: secret?.secretName, optional: secret?.optional });
    add('PersistentVolumeClaim', { name: ephemeral ? `${podName}-${name}` : persistentVolumeClaim?.claimName });
    for (const source of projected?.sources ?? []) {
      if (source.configMap?.name !== 'kube-root-ca.crt') add('ConfigMap', source.configMap);
      add('Secret', source.secret);
    }
  }
  // The kubelet pulls without a Secret that is missing.
  for (const { name } of spec.imagePullSecrets ?? []) add('Secret', { name, optional: true });
  return uses;
}

/** The Services of an Ingress's paths and of its default backend. */
export function readIngressBackends({ metadata: { namespace }, spec }: Ingress): readonly Backend[] {
  const ofPaths = (spec?.rules ?? []).flatMap(({ http }) => http?.paths ?? []).map(({ backend }) => backend);
  return [...ofPaths, spec?.defaultBackend]
    .flatMap((backend) => backend?.service ?? [])
    .map(({ name, port }) => ({ namespace, name, port: port?.name || port?.number }));
}

/** The Services of an HTTPRoute's rules. */
export function readRouteBackends({ metadata, spec }: HttpRoute): readonly Backend[] {
  return (spec?.rules ?? [])
    .flatMap(({ backendRefs = [] }) => backendRefs)
    .filter(({ kind = 'Service' }) => kind === 'Service')
    .map(({ namespace = metadata.namespace, name, port }) => ({ namespace, name, port }));
}

/** The IngressClass that has to exist. The lab serves the class nginx, and no class, without one. */
export function readNeededClass({ metadata, spec }: Ingress): string | undefined {
  const name = spec?.ingressClassName ?? metadata.annotations?.['kubernetes.io/ingress.class'];
  return name === 'nginx' ? undefined : name;
}
