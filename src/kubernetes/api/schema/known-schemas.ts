import { type OpenApiSchema, schemaFromOpenApi } from './from-open-api.ts';
import type { GroupVersionKind, ObjectSchema } from './schema.ts';
import { builtInNames, builtInSchema, builtInSchemaOfKind } from './built-in-schemas.ts';

// Drydock's own kinds (lab.drydock.dev, metrics.k8s.io) declare their schemas next to their definitions.
const added = new Map<string, () => ObjectSchema>();
const addedKinds = new Map<string, () => ObjectSchema>();

/**
 * Registers the schema of one of Drydock's own kinds, and returns its name. It is built when it is first needed. API
 * servers keep the schemas of custom resources themselves.
 */
export function addSchema(name: string, kind: GroupVersionKind, openApi: OpenApiSchema): string {
  let schema: ObjectSchema | undefined;
  const build = () => (schema ??= schemaFromOpenApi(name, kind, openApi));
  added.set(name, build);
  addedKinds.set(`${kind.group}/${kind.version}/${kind.kind}`, build);
  return name;
}

/** Finds a definition by its full name, e.g. io.k8s.api.core.v1.Pod. Returns undefined if it does not exist. */
export function schemaOf(name: string): ObjectSchema | undefined {
  return builtInSchema(name) ?? added.get(name)?.();
}

/** Finds the definition of a kind. Returns undefined if it does not exist. */
export function schemaOfKind(group: string, version: string, kind: string): ObjectSchema | undefined {
  return builtInSchemaOfKind(group, version, kind) ?? addedKinds.get(`${group}/${version}/${kind}`)?.();
}

/** The names of all definitions. */
export function schemaNames(): readonly string[] {
  return [...builtInNames(), ...added.keys()];
}
