// Changed copies of frozen objects. If there is nothing to change, the result is the object itself.

/** Sets the fields that are not undefined. */
export function withFields<T extends object>(
  object: T,
  values: { readonly [K in keyof T]?: NoInfer<T[K]> | undefined },
): T {
  let changes: Partial<T> | undefined;
  for (const field in values) {
    const value = values[field];
    if (value === undefined || value === object[field]) continue;
    changes ??= {};
    changes[field] = value;
  }
  return changes === undefined ? object : { ...object, ...changes };
}

/** The fields without those that are undefined. Spread it into a new object to add optional fields. */
export function definedFields<T extends object>(values: T): { readonly [K in keyof T]?: Exclude<T[K], undefined> } {
  const defined: Partial<T> = {};
  for (const field in values) if (values[field] !== undefined) defined[field] = values[field];
  return defined as { readonly [K in keyof T]?: Exclude<T[K], undefined> };
}

/** Sets one field. undefined removes it. */
export function withField<T extends object, K extends keyof T>(object: T, field: K, value: T[K] | undefined): T {
  if (object[field] === value) return object;
  if (value !== undefined) return { ...object, [field]: value };
  const { [field]: _removed, ...rest } = object;
  return rest as T;
}

/** Takes some fields from another object, and removes those that it lacks. */
export function withFieldsOf<T extends object>(object: T, other: T | undefined, names: readonly (keyof T)[]): T {
  return names.reduce((result, name) => withField(result, name, other?.[name]), object);
}

/** Removes fields. */
export function withoutFields<T extends object>(object: T, ...names: readonly (keyof T)[]): T {
  return withFieldsOf(object, undefined, names);
}

/** Maps a list. Returns the same list object if no item has changed. */
export function mapShared<T>(items: readonly T[], map: (item: T, index: number) => T): readonly T[] {
  let result: T[] | undefined;
  for (let index = 0; index < items.length; index += 1) {
    const item = items[index] as T;
    const mapped = map(item, index);
    if (result === undefined && mapped !== item) result = items.slice(0, index);
    if (result !== undefined) result.push(mapped);
  }
  return result ?? items;
}
