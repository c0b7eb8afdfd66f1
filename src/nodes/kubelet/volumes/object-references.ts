import type { Pod } from '../../../kubernetes/api/index.ts';

/** The objects that a pod's volumes and environment refer to. */
export interface ObjectReferences {
  readonly configMaps: ReadonlySet<string>;
  readonly secrets: ReadonlySet<string>;
  /** The service account tokens in projected volumes. */
  readonly tokens: readonly { readonly audience: string; readonly expirationSeconds: number }[];
}

/** Lists everything that a pod must read before its containers can start. */
export function objectReferences(pod: Pod): ObjectReferences {
  const configMaps = new Set<string>();
  const secrets = new Set<string>();
  const tokens: { readonly audience: string; readonly expirationSeconds: number }[] = [];
  const add = (set: Set<string>, name: string | undefined) => {
    if (name !== undefined) set.add(name);
  };
  for (const volume of pod.spec.volumes ?? []) {
    add(configMaps, volume.configMap?.name);
    add(secrets, volume.secret?.secretName);
    for (const source of volume.projected?.sources ?? []) {
      add(configMaps, source.configMap?.name);
      add(secrets, source.secret?.name);
      const token = source.serviceAccountToken;
      if (token !== undefined)
        tokens.push({ audience: token.audience ?? '', expirationSeconds: token.expirationSeconds ?? 3600 });
    }
  }
  const { initContainers = [], containers, ephemeralContainers = [] } = pod.spec;
  for (const container of [...initContainers, ...containers, ...ephemeralContainers]) {
    for (const from of container.envFrom ?? []) {
      add(configMaps, from.configMapRef?.name);
      add(secrets, from.secretRef?.name);
    }
    for (const variable of container.env ?? []) {
      add(configMaps, variable.valueFrom?.configMapKeyRef?.name);
      add(secrets, variable.valueFrom?.secretKeyRef?.name);
    }
  }
  return { configMaps, secrets, tokens };
}
