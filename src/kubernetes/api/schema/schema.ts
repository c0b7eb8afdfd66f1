/** The schema of a value. Decoding, patches, server-side apply, protobuf, OpenAPI and the editor all use it. */
export type Schema = ScalarSchema | AnySchema | ListSchema | MapSchema | ObjectSchema;

export type ScalarType =
  | 'string'
  | 'boolean'
  | 'int32'
  | 'int64'
  | 'number'
  | 'bytes'
  | 'quantity'
  | 'int-or-string'
  | 'time'
  | 'micro-time'
  | 'duration';

export interface ScalarSchema {
  readonly type: ScalarType;
  /** The type's name in Go's error messages, e.g. int32, v1.RestartPolicy. */
  readonly goType: string;
  /** The allowed values. Empty if all values are allowed. */
  readonly values: readonly string[];
  /** Only for bytes, which are a list in Go and may have a list type. */
  readonly listType?: ListType;
}

/** Any JSON: a RawExtension, an object without a schema in a custom resource, a default in a JSON Schema. */
export interface AnySchema {
  readonly type: 'any';
  readonly goType: string;
  /** The encoding in protobuf. */
  readonly encoding: 'json' | 'raw-extension' | 'fields';
}

/** How server-side apply and patches treat a list. */
export type ListType = 'atomic' | 'set' | 'map';

export interface ListSchema {
  readonly type: 'list';
  readonly goType: string;
  readonly items: Schema;
  readonly listType: ListType;
  /** False if the type has no marker. Then the list is atomic, but OpenAPI does not mention it. */
  readonly listTypeDeclared: boolean;
  /** The fields that identify an item if listType is 'map'. */
  readonly mapKeys: readonly string[];
  /** Strategic merge patch: true if the patch's list is merged into the object's list. */
  readonly mergesPatch: boolean;
  /** Strategic merge patch: the field that identifies an item. undefined for lists of scalars. */
  readonly patchMergeKey: string | undefined;
  /** Strategic merge patch: with $retainKeys, the patch removes fields of an item that it does not list. */
  readonly retainsKeys: boolean;
  /** True if protobuf puts the list into a separate message (Verbs, ExtraValue). */
  readonly wrapped: boolean;
}

export interface MapSchema {
  readonly type: 'map';
  readonly goType: string;
  readonly values: Schema;
  /** Server-side apply: owned as a whole. */
  readonly atomic: boolean;
}

/** Group, version and kind. */
export interface GroupVersionKind {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
}

export interface Field {
  readonly name: string;
  readonly schema: Schema;
  /** True if Go's JSON tag has no omitempty and no marker makes the field optional. */
  readonly required: boolean;
  /** True if the field is written even when it is empty, because Go's JSON tag has no omitempty. */
  readonly written: boolean;
  /** True if OpenAPI lists the field as required, because it is required or has a marker. */
  readonly mandatory: boolean;
  /** True for a pointer in Go. Then absent and zero are different. */
  readonly pointer: boolean;
  /** 0 if the field is not in protobuf. */
  readonly protobufNumber: number;
  /** Server-side apply: true if the value is owned as a whole, false if not. undefined: the type decides. */
  readonly atomic: boolean | undefined;
  /** Strategic merge patch: with $retainKeys, the patch removes fields that it does not list. */
  readonly retainsKeys: boolean;
  /** Strategic merge patch: true if the patch's value replaces the object's value. */
  readonly replacedByPatch: boolean;
  /** The default from the type's +default marker. */
  readonly defaultText: string | undefined;
  /** Only for schemas with their own descriptions. For built-in types, see loadDescriptions. */
  readonly description?: string;
}

/** An embedded struct. In JSON its fields belong to the outer struct; in protobuf it is a separate message. */
export interface EmbeddedStruct {
  readonly protobufNumber: number;
  readonly schema: ObjectSchema;
}

/** A struct in which only one member is set. */
export interface Union {
  /** The field that tells which member is set. '' if there is no such field. */
  readonly discriminator: string;
  /** For each field, the value of the discriminator: the field's name in Go. */
  readonly members: ReadonlyMap<string, string>;
}

export interface ObjectSchema {
  readonly type: 'object';
  /** e.g. io.k8s.api.apps.v1.DeploymentSpec */
  readonly name: string;
  /** e.g. DeploymentSpec */
  readonly shortName: string;
  /** e.g. v1.DeploymentSpec */
  readonly goType: string;
  readonly kind: GroupVersionKind | undefined;
  /** Server-side apply: owned as a whole. */
  readonly atomic: boolean;
  /** All fields by JSON name, including those of embedded structs. */
  readonly fields: ReadonlyMap<string, Field>;
  readonly embedded: readonly EmbeddedStruct[];
  /** Fields that get their zero value if they are absent, as when Go decodes into a struct. */
  readonly filled: readonly Field[];
  readonly description?: string;
  /** True if fields that are not in the schema are kept. */
  readonly preservesUnknown: boolean;
  readonly union?: Union | undefined;
}

/** The schema of a field or list item. A number is an index in a list. Returns undefined if it does not exist. */
export function childSchema(schema: Schema, step: string | number): Schema | undefined {
  if (schema.type === 'list') return schema.items;
  if (schema.type === 'map') return schema.values;
  return schema.type === 'object' ? schema.fields.get(String(step))?.schema : undefined;
}

/** The schema at a path, e.g. ['spec', 'containers', 0, 'image']. */
export function schemaAt(schema: Schema, path: readonly (string | number)[]): Schema | undefined {
  let current: Schema | undefined = schema;
  for (const step of path) {
    if (current === undefined) return undefined;
    current = childSchema(current, step);
  }
  return current;
}
