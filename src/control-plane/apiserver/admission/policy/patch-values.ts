import {
  CelError,
  CelList,
  CelMap,
  CelOpaque,
  CelUint,
  type CelType,
  dyn,
  objectType,
  string,
  type StructType,
  type Value,
} from '../../../../kubernetes/cel/index.ts';

const patchFields: ReadonlySet<string> = new Set(['op', 'path', 'from']);
const patch = objectType('JSONPatch');

/** The value of JSONPatch{op: 'add', …}. Kubernetes: apiserver/pkg/cel/mutation, JSONPatchVal. */
export class PatchValue extends CelOpaque {
  readonly fields: ReadonlyMap<string, Value>;

  constructor(fields: ReadonlyMap<string, Value>) {
    super();
    this.fields = fields;
  }

  override get type(): CelType {
    return patch;
  }

  override equals(other: Value): Value {
    return other === this;
  }

  override field(name: string): Value | undefined {
    return this.fields.get(name) ?? (patchFields.has(name) ? '' : undefined);
  }
}

/** The value of Object{spec: Object.spec{…}}: fields to apply. Kubernetes: pkg/cel/mutation/dynamic, ObjectVal. */
export class ObjectValue extends CelOpaque {
  override readonly type: CelType;
  readonly fields: ReadonlyMap<string, Value>;

  constructor(type: CelType, fields: ReadonlyMap<string, Value>) {
    super();
    this.type = type;
    this.fields = fields;
  }

  override equals(other: Value): Value {
    return other === this;
  }

  override field(name: string): Value | undefined {
    return this.fields.get(name);
  }
}

const patchStruct: StructType = {
  field: (name) => (name === 'value' ? dyn : patchFields.has(name) ? string : undefined),
  create(fields) {
    for (const [name, value] of fields) {
      if (patchFields.has(name) && typeof value !== 'string')
        return new CelError(`unexpected type for JSONPatchType '${name}' field`);
    }
    return new PatchValue(fields);
  },
};

/** The types that mutations can create. Kubernetes: mutation.DynamicTypeResolver. */
export function mutationStruct(name: string): StructType | undefined {
  if (name === 'JSONPatch') return patchStruct;
  if (name !== 'Object' && !name.startsWith('Object.')) return undefined;
  const type = objectType(name);
  return { field: () => dyn, create: (fields) => new ObjectValue(type, fields) };
}

/**
 * The type name of each object must match its place, for example Object.spec. Returns a message for each that does not.
 * Kubernetes: CheckTypeNamesMatchFieldPathNames.
 */
export function misnamedObjects(value: Value, path = 'Object'): readonly string[] {
  if (value instanceof ObjectValue) {
    const { name } = value.type;
    const own =
      name === path
        ? []
        : [
            `unexpected type name ${JSON.stringify(name)}, expected ${JSON.stringify(path)}, which matches field name path from root Object type`,
          ];
    return [...own, ...[...value.fields].flatMap(([field, inner]) => misnamedObjects(inner, `${path}.${field}`))];
  }
  if (value instanceof CelList)
    return Array.from({ length: value.size }, (_unused, index) => misnamedObjects(value.get(index), path)).flat();
  if (value instanceof CelMap) return value.keys().flatMap((key) => misnamedObjects(value.find(key) ?? null, path));
  return [];
}

/** The value as JSON, or undefined if JSON has no such value. */
export function toJson(value: Value): unknown {
  if (value === null || typeof value === 'string' || typeof value === 'boolean' || typeof value === 'number')
    return value;
  if (typeof value === 'bigint') return Number(value);
  if (value instanceof CelUint) return Number(value.value);
  if (value instanceof CelList)
    return value.raw() ?? Array.from({ length: value.size }, (_unused, index) => toJson(value.get(index)));
  if (value instanceof ObjectValue)
    return Object.fromEntries([...value.fields].map(([name, inner]) => [name, toJson(inner)]));
  if (value instanceof CelMap)
    return (
      value.raw() ??
      Object.fromEntries(value.keys().map((key) => [String(toJson(key)), toJson(value.find(key) ?? null)]))
    );
  return undefined;
}
