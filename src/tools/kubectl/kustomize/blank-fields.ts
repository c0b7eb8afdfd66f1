import { childSchema, isJsonObject, type Schema } from '../../../kubernetes/api/index.ts';

/** The paths, without list positions, of the fields that are null. */
export function nullPaths(value: unknown, path = ''): readonly string[] {
  if (Array.isArray(value)) return value.flatMap((item) => nullPaths(item, path));
  if (isJsonObject(value)) return Object.entries(value).flatMap(([key, field]) => nullPaths(field, `${path}/${key}`));
  return value === null ? [path] : [];
}

/** A strategic merge drops `key:` but keeps `key: null`. It does not look into lists that patches replace. */
export function dropBlanks(
  value: unknown,
  blanks: ReadonlySet<string>,
  schema: Schema | undefined,
  path = '',
): unknown {
  if (Array.isArray(value) && schema?.type === 'list')
    return value.map((item) => dropBlanks(item, blanks, schema.items, path));
  if (!isJsonObject(value)) return value;
  return Object.fromEntries(
    Object.entries(value)
      .filter(([key, field]) => field !== null || !blanks.has(`${path}/${key}`))
      .map(([key, field]) => [key, dropBlanks(field, blanks, schema && childSchema(schema, key), `${path}/${key}`)]),
  );
}
