import type { StructType } from './environment.ts';
import { type CelType, dyn, listType, mapType, objectType, parseType } from './types.ts';

type Fields = Readonly<Record<string, string>>;

/** The fields of request and namespaceObject. Kubernetes: plugin/cel, BuildRequestType and BuildNamespaceType. */
const structTypes: Readonly<Record<string, Fields>> = {
  'kubernetes.GroupVersionKind': { group: 'string', version: 'string', kind: 'string' },
  'kubernetes.GroupVersionResource': { group: 'string', version: 'string', resource: 'string' },
  'kubernetes.UserInfo': {
    username: 'string',
    uid: 'string',
    groups: 'list(string)',
    extra: 'map(string, list(string))',
  },
  'kubernetes.AdmissionRequest': {
    kind: 'kubernetes.GroupVersionKind',
    resource: 'kubernetes.GroupVersionResource',
    subResource: 'string',
    requestKind: 'kubernetes.GroupVersionKind',
    requestResource: 'kubernetes.GroupVersionResource',
    requestSubResource: 'string',
    name: 'string',
    namespace: 'string',
    operation: 'string',
    userInfo: 'kubernetes.UserInfo',
    dryRun: 'bool',
    options: 'dyn',
  },
  'kubernetes.NamespaceSpec': { finalizers: 'list(string)' },
  'kubernetes.NamespaceCondition': {
    status: 'string',
    type: 'string',
    lastTransitionTime: 'timestamp',
    message: 'string',
    reason: 'string',
  },
  'kubernetes.NamespaceStatus': { conditions: 'list(kubernetes.NamespaceCondition)', phase: 'string' },
  'kubernetes.NamespaceMetadata': {
    name: 'string',
    generateName: 'string',
    namespace: 'string',
    labels: 'map(string, string)',
    annotations: 'map(string, string)',
    UID: 'string',
    creationTimestamp: 'timestamp',
    deletionGracePeriodSeconds: 'int',
    deletionTimestamp: 'timestamp',
    generation: 'int',
    resourceVersion: 'string',
    finalizers: 'list(string)',
  },
  'kubernetes.Namespace': {
    metadata: 'kubernetes.NamespaceMetadata',
    spec: 'kubernetes.NamespaceSpec',
    status: 'kubernetes.NamespaceStatus',
  },
};

export const requestType = objectType('kubernetes.AdmissionRequest');
export const namespaceType = objectType('kubernetes.Namespace');
export const variablesType = objectType('kubernetes.variables');
export const authorizerType = objectType('kubernetes.authorization.Authorizer');
export const resourceCheckType = objectType('kubernetes.authorization.ResourceCheck');

const structs: ReadonlyMap<string, StructType> = new Map(
  Object.entries(structTypes).map(([name, fields]) => {
    const types = new Map(Object.entries(fields).map(([field, text]) => [field, parseType(text)] as const));
    return [name, { field: (field: string) => types.get(field) }] as const;
  }),
);

/** Finds a type with fields that all policies can use. */
export function policyStruct(name: string): StructType | undefined {
  return structs.get(name);
}

/**
 * The type that other expressions see for a policy's variable. Simple types, lists and maps stay; all others become
 * dyn. Kubernetes: convertCelTypeToDeclType.
 */
export function variableType(type: CelType): CelType {
  const [first = dyn, second = dyn] = type.parameters;
  if (type.kind === 'list') return listType(variableType(first));
  if (type.kind === 'map') return mapType(variableType(first), variableType(second));
  return ['error', 'object', 'opaque', 'type', 'parameter'].includes(type.kind) ? dyn : type;
}
