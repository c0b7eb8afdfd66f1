import { fieldsOf, type JsonObject, listOf, objectsOf, textOf } from '../../base/index.ts';

/** A value that only one object of a cluster can have. */
export interface ExclusiveValue {
  readonly key: string;
  /** Its path in the object. */
  readonly field: string;
  /** As in the manifest: nodePort: 30080. */
  readonly label: string;
}

type Found = readonly [pool: string, field: string, value: unknown];

const byKind = new Map<unknown, (object: JsonObject, spec: JsonObject) => readonly Found[]>([
  [
    'Service',
    (_, spec) => [
      ...objectsOf(spec['ports']).map(({ nodePort }, at): Found => ['port', `spec.ports[${at}].nodePort`, nodePort]),
      ['port', 'spec.healthCheckNodePort', spec['healthCheckNodePort']],
      ['address', 'spec.clusterIP', spec['clusterIP']],
      ...listOf(spec['clusterIPs']).map((address, at): Found => ['address', `spec.clusterIPs[${at}]`, address]),
    ],
  ],
  ['PriorityClass', (object) => [['priority', 'globalDefault', object['globalDefault'] === true && 'true']]],
]);

/** The exclusive values that a manifest asks for, or that a live object has. */
export function exclusiveValuesOf(manifest: unknown): readonly ExclusiveValue[] {
  const object = fieldsOf(manifest);
  const isBuiltIn = object['apiVersion'] === 'v1' || object['apiVersion'] === 'scheduling.k8s.io/v1';
  const found = isBuiltIn ? (byKind.get(object['kind'])?.(object, fieldsOf(object, 'spec')) ?? []) : [];
  return found.flatMap(([pool, field, value]) => {
    const text = textOf(value);
    if (['', '0', 'None'].includes(text)) return [];
    return { key: `${pool} ${text}`, field, label: `${field.split('.').at(-1)}: ${text}` };
  });
}
