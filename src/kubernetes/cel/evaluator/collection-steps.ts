// The steps for [a, b], {k: v} and Name{field: v}. A part with `?` before it is left out if it is an empty optional.
import type { StructType } from '../environment.ts';
import { CelError, CelOptional, mapKey, typeNameOf, type Value, ValueList, ValueMap } from '../values/value.ts';
import type { Step } from './frame.ts';

interface Entry {
  readonly value: Step;
  readonly optional: boolean;
}

/** Builds a list. `optional` has the indexes of the elements with `?`. */
export function listStep(steps: readonly Step[], optional: ReadonlySet<number>): Step {
  return (frame) => {
    const elements: Value[] = [];
    for (let index = 0; index < steps.length; index++) {
      const value = (steps[index] as Step)(frame);
      if (value instanceof CelError) return value;
      if (!optional.has(index)) elements.push(value);
      else if (!(value instanceof CelOptional)) return notOptional('list element', value);
      else if (value.value !== undefined) elements.push(value.value);
    }
    return new ValueList(elements);
  };
}

/** Builds a map. Of equal keys, the last one counts. */
export function mapStep(entries: readonly (Entry & { readonly key: Step })[]): Step {
  return (frame) => {
    const pairs = new Map<string, readonly [Value, Value]>();
    for (const entry of entries) {
      const key = entry.key(frame);
      if (key instanceof CelError) return key;
      const value = entry.value(frame);
      if (value instanceof CelError) return value;
      const name = mapKey(key);
      if (name === undefined) return new CelError(`unsupported key type: ${typeNameOf(key)}`);
      if (!entry.optional) pairs.set(name, [key, value]);
      else if (!(value instanceof CelOptional)) return notOptional(`entry '${name.slice(1)}'`, value);
      else if (value.value === undefined) pairs.delete(name);
      else pairs.set(name, [key, value.value]);
    }
    return new ValueMap(pairs);
  };
}

/** Builds a value of a type with fields. */
export function structStep(
  typeName: string,
  type: StructType | undefined,
  fields: readonly (Entry & { readonly name: string })[],
): Step {
  return (frame) => {
    const values = new Map<string, Value>();
    for (const field of fields) {
      const value = field.value(frame);
      if (value instanceof CelError) return value;
      if (!field.optional) values.set(field.name, value);
      else if (!(value instanceof CelOptional)) return notOptional(`entry '${field.name}'`, value);
      else if (value.value === undefined) values.delete(field.name);
      else values.set(field.name, value.value);
    }
    return type?.create?.(values) ?? new CelError(`unknown type '${typeName}'`);
  };
}

const notOptional = (part: string, value: Value) =>
  new CelError(`cannot initialize optional ${part} from non-optional value ${typeNameOf(value)}`);
