import {
  type Container,
  type EnvVarSource,
  type Pod,
  quantityMilliValue,
  quantityValue,
  type ResourceFieldSelector,
} from '../../../kubernetes/api/index.ts';
import type { Description } from './description-writer.ts';

/** Writes a container's environment. pod is undefined for a pod template. Kubernetes: describeContainerEnvVars. */
export function writeEnvironment(out: Description, container: Container, pod: Pod | undefined): void {
  if (container.envFrom?.length) writeEnvironmentFrom(out, container.envFrom);
  out.line(2, 'Environment:', ...(container.env?.length ? [] : ['<none>']));
  for (const { name, value = '', valueFrom } of container.env ?? []) {
    if (valueFrom) writeSource(out, name, valueFrom, container, pod);
    else for (const [index, line] of value.split('\n').entries()) out.line(3, index === 0 ? `${name}:` : '', line);
  }
}

function writeEnvironmentFrom(out: Description, sources: NonNullable<Container['envFrom']>): void {
  out.line(2, 'Environment Variables from:');
  for (const { prefix, configMapRef, secretRef } of sources) {
    const source = configMapRef ?? secretRef;
    const kind = configMapRef ? 'ConfigMap' : secretRef ? 'Secret' : '';
    const from = prefix ? `${kind} with prefix '${prefix}'` : kind;
    out.line(3, source?.name, from, `Optional: ${source?.optional ?? false}`);
  }
}

function writeSource(
  out: Description,
  name: string,
  { fieldRef, resourceFieldRef, secretKeyRef, configMapKeyRef }: EnvVarSource,
  container: Container,
  pod: Pod | undefined,
): void {
  if (fieldRef) {
    out.field(3, name, `${fieldValue(fieldRef.fieldPath, pod)} (${fieldRef.apiVersion ?? ''}:${fieldRef.fieldPath})`);
  } else if (resourceFieldRef) {
    out.field(3, name, `${resourceValue(resourceFieldRef, container)} (${resourceFieldRef.resource})`);
  } else if (secretKeyRef) {
    const from = `<set to the key '${secretKeyRef.key}' in secret '${secretKeyRef.name ?? ''}'>`;
    out.line(3, `${name}:`, from, `Optional: ${secretKeyRef.optional ?? false}`);
  } else if (configMapKeyRef) {
    const from = `<set to the key '${configMapKeyRef.key}' of config map '${configMapKeyRef.name ?? ''}'>`;
    out.line(3, `${name}:`, from, `Optional: ${configMapKeyRef.optional ?? false}`);
  }
}

/** kubectl knows the values of two fields only. */
function fieldValue(path: string, pod: Pod | undefined): string {
  if (path === 'metadata.name') return pod?.metadata.name ?? '';
  return path === 'metadata.namespace' ? (pod?.metadata.namespace ?? '') : '';
}

/** Kubernetes: ExtractContainerResourceValue. */
function resourceValue({ resource, divisor }: ResourceFieldSelector, container: Container): string {
  const [, side, name = ''] = /^(limits|requests)\.(.*)$/.exec(resource) ?? [];
  if (side === undefined || !/^(cpu|memory|ephemeral-storage|hugepages-.*)$/.test(name)) return '';
  const amount = container.resources?.[side as 'limits' | 'requests']?.[name] ?? '0';
  const unit = divisor === undefined || quantityMilliValue(divisor) === 0 ? '1' : divisor;
  const measure = name === 'cpu' ? quantityMilliValue : quantityValue;
  const value = Math.ceil(measure(amount) / measure(unit));
  return value === 0 && /^limits\.(cpu|memory)$/.test(resource) ? 'node allocatable' : String(value);
}
