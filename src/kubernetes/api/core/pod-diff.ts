import { unifiedDiff } from '../../../base/index.ts';
import { sortedMap } from '../field-error.ts';
import type { JsonObject } from '../json-object.ts';
import { type Field, type ObjectSchema, type ScalarType, type Schema, schemaOf } from '../schema/index.ts';
import type { PodSpec } from '../types.ts';
import { difflibSteps } from './difflib.ts';

/**
 * Shows how a pod's spec has changed, for an error message. Like upstream's, it compares the JSON of Go's internal
 * types, which has Go's field names and also the fields that are not set. Kubernetes: util/diff, Diff.
 */
export function podSpecDiff(old: PodSpec, next: PodSpec): string {
  return unifiedDiff(goPodSpec(old), goPodSpec(next), difflibSteps);
}

/** Go's field names that differ from the JSON name by more than the first letter. */
const goNames = new Map(
  `APIGroup APIVersion AWSElasticBlockStore CephFS CSI DNSConfig DNSPolicy FC FSGroup FSGroupChangePolicy FSType
  GCEPersistentDisk GMSACredentialSpec GMSACredentialSpecName GRPC HTTPGet HTTPHeaders IP ISCSI NFS OS RBD
  SELinuxChangePolicy SELinuxOptions StorageOS TCPSocket TTY`
    .split(/\s+/)
    .map((name) => [name.toLowerCase(), name]),
);

/** The fields of the spec that the internal type has in its security context. */
const hostFields = ['hostNetwork', 'hostPID', 'hostIPC', 'shareProcessNamespace', 'hostUsers'];

/** Where the internal types have another order than v1: each field, and the field that it follows. */
const movedFields: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  PodSpec: { setHostnameAsFQDN: 'subdomain', preemptionPolicy: 'priority', overhead: 'runtimeClassName' },
  PodSecurityContext: { fsGroupChangePolicy: 'fsGroup' },
  Volume: { quobyte: 'rbd' },
};

const zeroValues: Partial<Record<ScalarType, unknown>> = {
  string: '',
  boolean: false,
  int32: 0,
  int64: 0,
  quantity: '0',
};

function goPodSpec(spec: PodSpec): string {
  const schema = schemaOf('io.k8s.api.core.v1.PodSpec') as ObjectSchema;
  const fields = goStruct(spec as unknown as JsonObject, schema);
  const host: Record<string, unknown> = {};
  for (const name of hostFields.map(goName)) {
    host[name] = fields[name];
    delete fields[name];
  }
  delete fields['ServiceAccount']; // the deprecated name of serviceAccountName
  fields['SecurityContext'] = { ...host, ...(fields['SecurityContext'] as object | null) };
  return JSON.stringify(fields, undefined, 1).replace(/[<>&]/g, (sign) => `\\u00${sign.charCodeAt(0).toString(16)}`);
}

function goStruct(value: JsonObject, schema: ObjectSchema): Record<string, unknown> {
  return Object.fromEntries(
    inGoOrder(schema).map(({ name, pointer, schema: inner }) => [
      goName(name),
      pointer && value[name] === undefined ? null : goValue(value[name], inner),
    ]),
  );
}

function goValue(value: unknown, schema: Schema): unknown {
  switch (schema.type) {
    case 'object':
      // The types of metav1 have no internal form.
      if (!schema.name.startsWith('io.k8s.api.core.')) return value ?? {};
      return goStruct((value ?? {}) as JsonObject, schema);
    case 'list':
      return Array.isArray(value) && value.length > 0 ? value.map((item) => goValue(item, schema.items)) : null;
    case 'map':
      return sortedMap((value ?? undefined) as JsonObject | undefined);
    case 'any':
      return value ?? null;
    default:
      return value ?? zeroValues[schema.type] ?? null;
  }
}

function inGoOrder({ fields, shortName }: ObjectSchema): readonly Field[] {
  const moved = movedFields[shortName];
  if (moved === undefined) return [...fields.values()];
  const names = [...fields.keys()];
  const rank = ({ name }: Field) =>
    moved[name] === undefined ? names.indexOf(name) : names.indexOf(moved[name]) + 0.5;
  return [...fields.values()].sort((a, b) => rank(a) - rank(b));
}

function goName(name: string): string {
  return goNames.get(name.toLowerCase()) ?? name.charAt(0).toUpperCase() + name.slice(1);
}
