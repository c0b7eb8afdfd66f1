/** The keys and indexes that lead to a field. */
export type Path = readonly (string | number)[];

type Tree = Record<string | number, unknown>;

const shortNames: Readonly<Record<string, string>> = {
  pod: 'spec.template.spec',
  container: 'spec.template.spec.containers.0',
};

/** Reads `spec.ports.0.port`. A dot within a key is `\.`. `pod` and `container` at the start stand for a template's. */
export function parsePath(source: string): Path {
  return source
    .replace(/^(pod|container)(?=\.)/, (name) => shortNames[name] ?? name)
    .split(/(?<!\\)\./)
    .map((key) => (/^\d+$/.test(key) ? Number(key) : key.replaceAll('\\.', '.')));
}

/** The reverse of parsePath. */
export const formatPath = (path: Path): string => path.map((key) => String(key).replaceAll('.', '\\.')).join('.');

/** As people write it: `spec.ports[0].port`. */
export const showPath = (path: Path): string =>
  path.map((key, index) => (typeof key === 'number' ? `[${key}]` : index === 0 ? key : `.${key}`)).join('');

/** Undefined if the field is missing. */
export const getField = (object: unknown, path: Path): unknown =>
  path.reduce((at, key) => (at as Tree | undefined)?.[key], object);

/** A copy with another value in a field. null removes the field or the item. Missing parents are made. */
function withField(at: unknown, [key, ...rest]: Path, value: unknown): unknown {
  if (key === undefined) return value;
  const parent = at ?? (typeof key === 'number' ? [] : {});
  const child = withField((parent as Tree)[key], rest, value);
  if (Array.isArray(parent)) return parent.toSpliced(Number(key), 1, ...(child === null ? [] : [child]));
  const { [key]: _, ...others } = parent as Tree;
  return child === null ? others : { ...parent, [key]: child };
}

/** The same for several fields, by their paths as parsePath reads them. */
export const withFields = <T>(object: T, fields: Readonly<Record<string, unknown>>): T =>
  Object.entries(fields).reduce((before, [path, value]) => withField(before, parsePath(path), value) as T, object);

/** All fields of an object that fit a path, in which `*` stands for every key or index. */
export function matchingPaths(object: unknown, [key, ...rest]: Path): readonly Path[] {
  if (key === undefined) return object === undefined ? [] : [[]];
  if (typeof object !== 'object' || object === null) return [];
  const keys = key !== '*' ? [key] : Array.isArray(object) ? [...object.keys()] : Object.keys(object);
  return keys.flatMap((one) => matchingPaths((object as Tree)[one], rest).map((path) => [one, ...path]));
}
