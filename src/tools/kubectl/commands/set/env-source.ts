import {
  type Container,
  type EnvVar,
  type KubernetesObject,
  quantityMilliValue,
  quantityValue,
} from '../../../../kubernetes/api/index.ts';
import { decodeBase64, decodeText, ownValue } from '../../../../base/index.ts';
import type { Kubectl } from '../../kubectl.ts';

type Source = NonNullable<EnvVar['valueFrom']>;

/** Where a variable's value comes from, in words. Kubernetes: env.GetEnvVarRefString. */
export function describeSource({ configMapKeyRef, secretKeyRef, fieldRef, resourceFieldRef }: Source): string {
  if (configMapKeyRef) return `configmap ${configMapKeyRef.name}, key ${configMapKeyRef.key}`;
  if (secretKeyRef) return `secret ${secretKeyRef.name}, key ${secretKeyRef.key}`;
  if (fieldRef) return `field path ${fieldRef.fieldPath}`;
  if (!resourceFieldRef) return 'invalid valueFrom';
  const { containerName, resource } = resourceFieldRef;
  return `resource field ${containerName ? `${containerName}/` : ''}${resource}`;
}

/** Reads the value that the source has now. Throws if there is none. Kubernetes: env.GetEnvVarRefValue. */
export async function readSource(
  { api, namespace }: Kubectl,
  { configMapKeyRef, secretKeyRef, fieldRef, resourceFieldRef }: Source,
  container: Container,
  { metadata }: KubernetesObject,
): Promise<string> {
  const reference = secretKeyRef ?? configMapKeyRef;
  if (reference) {
    const { name = '', key } = reference;
    const resource = secretKeyRef ? 'secrets' : 'configmaps';
    const path = `/api/v1/namespaces/${encodeURIComponent(namespace)}/${resource}/${encodeURIComponent(name)}`;
    const { data = {} } = await api.get<{ readonly data?: Readonly<Record<string, string>> }>(path);
    const value = ownValue(data, key);
    if (value === undefined)
      throw new Error(`key ${key} not found in ${secretKeyRef ? 'secret' : 'config map'} ${name}`);
    return secretKeyRef ? decodeText(decodeBase64(value) ?? new Uint8Array()) : value;
  }
  if (fieldRef) {
    const [, field = '', key] = /^metadata\.(\w+)(?:\['(.+)'\])?$/.exec(fieldRef.fieldPath) ?? [];
    const value = (metadata as unknown as Readonly<Record<string, unknown>>)[field];
    if (!/^(annotations|labels|name|namespace|uid)$/.test(field))
      throw new Error(`unsupported fieldPath: ${fieldRef.fieldPath}`);
    if (field !== 'annotations' && field !== 'labels') return String(value ?? '');
    const map = (value ?? {}) as Readonly<Record<string, string>>;
    if (key !== undefined) return ownValue(map, key) ?? '';
    return Object.keys(map)
      .sort()
      .map((name) => `${name}=${JSON.stringify(map[name])}`)
      .join('\n');
  }
  if (!resourceFieldRef) throw new Error('invalid valueFrom');
  const { resource, divisor = '0' } = resourceFieldRef;
  const [kind = '', name = ''] = resource.split('.');
  const quantity = (container.resources?.[kind as 'limits' | 'requests'] ?? {})[name] ?? '0';
  const unit = /^0+$/.test(divisor) ? '1' : divisor;
  const read = name === 'cpu' ? quantityMilliValue : quantityValue;
  return String(Math.ceil(read(quantity) / read(unit)));
}
