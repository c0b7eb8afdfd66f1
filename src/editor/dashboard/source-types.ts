import { fieldsOf, type JsonObject, objectsOf, textOf } from '../../base/index.ts';

/** A data source that the server has. */
export interface KnownSource {
  readonly uid: string;
  readonly name: string;
  readonly type: string;
}

/** The type of each data source, by every name under which a dashboard may refer to it. */
export type SourceTypes = ReadonlyMap<string, string>;

/** Collects the types from the server's data sources, and from the dashboard's inputs and variables. */
export function collectSourceTypes(dashboard: JsonObject, known: readonly KnownSource[]): SourceTypes {
  const types = new Map<string, string>();
  for (const { uid, name, type } of known) types.set(uid, type).set(name, type);
  const declared = [...objectsOf(dashboard['__inputs']), ...objectsOf(fieldsOf(dashboard, 'templating')['list'])];
  for (const { type, name, query, pluginId = query } of declared)
    if (type === 'datasource') types.set(`$${textOf(name)}`, textOf(pluginId));
  return types;
}

/** The type of a `datasource` field, unless it is a Prometheus. An unknown name is taken for a Prometheus. */
export function otherSourceType(source: unknown, types: SourceTypes): string | undefined {
  const { type, uid = source } = fieldsOf(source);
  const found = textOf(type) || types.get(textOf(uid).replace(/^\$\{(.*)\}$/, '$$$1'));
  return !found || found.includes('prometheus') ? undefined : found;
}
