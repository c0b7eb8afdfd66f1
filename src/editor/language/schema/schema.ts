import type { FieldError } from '../../../kubernetes/api/index.ts';
import type { ManifestHeader } from '../documents/document.ts';

/**
 * The schema for the language features: types with their fields, by name. The features don't know where it comes from.
 */
export interface SchemaSource {
  /** Every kind that a manifest can have. */
  readonly kinds: readonly ManifestKind[];
  /** Finds a type by its name. Returns undefined if there is none. */
  type(name: string): SchemaType | undefined;
  /** The documentation of a type or of one of its fields. It is loaded when it is first needed. */
  description(type: string, field?: string): Promise<string | undefined>;
  /** Drydock's own explanation of a field, as Markdown. Absent: there are no guides. */
  readonly guide?: (type: string, field: string) => Promise<string | undefined>;
  /** The errors that the rules of an object's kind find, beyond its fields' types. Absent: there are no rules. */
  readonly fieldErrors?: (object: unknown) => readonly FieldError[];
  /** True for a kustomize patch. It needs no field, and may have directives such as `$patch`. */
  readonly isPatch?: boolean;
  /** True if kustomize gives the workloads a selector. */
  readonly getsSelector?: boolean;
}

/** A kind that can be used in manifests. */
export interface ManifestKind {
  /** e.g. apps/v1 */
  readonly apiVersion: string;
  readonly kind: string;
  /** Name of the SchemaType. */
  readonly type: string;
  /** True for a kind that people rarely write in files. It is checked, but not suggested. */
  readonly isRare?: true;
  /** True for the kind of a CustomResourceDefinition. */
  readonly isCustom?: true;
}

export interface SchemaType {
  readonly name: string;
  readonly fields: ReadonlyMap<string, SchemaField>;
}

export interface SchemaField {
  readonly name: string;
  readonly type: FieldType;
  readonly required: boolean;
  /** The allowed values, if they are known. */
  readonly values?: readonly string[];
}

/** The type of a field's value. `any` allows every value. */
export type FieldType =
  | {
      readonly kind:
        | 'string'
        | 'integer'
        | 'number'
        | 'boolean'
        | 'intOrString'
        | 'quantity'
        | 'time'
        | 'bytes'
        | 'any';
    }
  | { readonly kind: 'object'; readonly type: string }
  | { readonly kind: 'array'; readonly items: FieldType }
  | { readonly kind: 'map'; readonly values: FieldType };

/** Finds a kind. Returns undefined if the schema does not have it. */
export function findKind(schema: SchemaSource, { apiVersion, kind }: ManifestHeader): ManifestKind | undefined {
  return schema.kinds.find((known) => known.kind === kind && known.apiVersion === apiVersion);
}

/** The versions of the kind that a name most likely means. A built-in kind hides a custom one. */
export function kindsNamed(kinds: readonly ManifestKind[], name: string | undefined): readonly ManifestKind[] {
  const named = kinds.filter(({ kind }) => kind === name);
  return named.every(({ isCustom }) => isCustom) ? named : named.filter(({ isCustom }) => !isCustom);
}

/** A type's name without its group and version: `Container`. */
export const shortName = (typeName: string): string => typeName.slice(typeName.lastIndexOf('.') + 1);

/** A type as text for the user: `[]Container`, `map[string]string`, `integer`. */
export function formatType(type: FieldType): string {
  switch (type.kind) {
    case 'object':
      return shortName(type.type);
    case 'array':
      return `[]${formatType(type.items)}`;
    case 'map':
      return `map[string]${formatType(type.values)}`;
    case 'intOrString':
      return 'integer or string';
    case 'bytes':
      return 'base64 string';
    case 'time':
      return 'RFC 3339 time';
    default:
      return type.kind;
  }
}

/** The field that a path of keys and list indices leads to, from a kind's type; the root itself has no field. */
export function resolvePath(
  schema: SchemaSource,
  rootType: string,
  path: readonly (string | number)[],
): ResolvedPath | undefined {
  let type: FieldType = { kind: 'object', type: rootType };
  let owner: string | undefined;
  let field: SchemaField | undefined;
  for (const step of path) {
    if (typeof step === 'number') {
      if (type.kind !== 'array') return undefined;
      type = type.items;
    } else if (type.kind === 'map') type = type.values;
    else if (type.kind === 'object') {
      const found: SchemaField | undefined = schema.type(type.type)?.fields.get(step);
      if (found === undefined) return undefined;
      owner = type.type;
      field = found;
      type = found.type;
    } else return undefined;
  }
  return { type, ...(owner === undefined || field === undefined ? {} : { owner, field }) };
}

export interface ResolvedPath {
  /** The type at the end of the path. */
  readonly type: FieldType;
  /** The last field in the path, and the type that has this field. */
  readonly owner?: string;
  readonly field?: SchemaField;
}
