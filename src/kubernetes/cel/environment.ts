import { type CelType, parseType, typeType } from './types.ts';
import type { Value } from './values/value.ts';

/** A type with fields. */
export interface StructType {
  field(name: string): CelType | undefined;
  /** Creates a value from Name{field: value}. Absent if expressions can't create values of this type. */
  create?(fields: ReadonlyMap<string, Value>): Value;
}

/** Defines the names that an expression can use. */
export interface Environment {
  readonly variables: ReadonlyMap<string, CelType>;
  /** Finds a type with fields by its name. */
  struct?(name: string): StructType | undefined;
  /** True if expressions can call jsonpatch.escapeKey. Kubernetes: MutatingAdmissionPolicy's environment. */
  readonly jsonPatch?: boolean;
}

const builtInTypes =
  'bool bytes double duration int list(A) map(A,B) null string timestamp type uint optional_type(V) net.IP net.CIDR';
const typesByName = new Map(
  builtInTypes
    .split(' ')
    .map(parseType)
    .map((type) => [type.name, typeType(type)]),
);

/** The type of a type name in an expression, such as `int` in type(x) == int. */
export function typeOfTypeName(name: string): CelType | undefined {
  return typesByName.get(name);
}
