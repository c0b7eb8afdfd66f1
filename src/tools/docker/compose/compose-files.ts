import { messageOf, ownValue } from '../../../base/index.ts';
import { goTimeOf, readYamlStream, type YamlScalar, type YamlValue } from '../../../formats/index.ts';
import { type Machine, nearNameHint } from '../../shared/index.ts';
import { type Docker, DockerExit } from '../docker-command.ts';
import { checkForm } from './check-form.ts';
import { composeFileForm } from './compose-schema.ts';
import { ComposeFormError, ComposeValue, isMapping } from './compose-value.ts';
import { interpolate, type VariableSource } from './interpolation.ts';

const usualNames = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml'];
const overrideNames = usualNames.map((name) => name.replace('.', '.override.'));
/** Lists that a later file replaces. It adds to all other lists. */
const replacedLists = ['command', 'entrypoint', 'test'];
/** Fields that may be a list in one file and a mapping in another. */
const namedLists = ['environment', 'labels', 'args', 'depends_on', 'networks', 'annotations', 'sysctls'];

/** The Compose file of the working folder or of the nearest folder above it, and its override file. Rejects without one. */
export async function findComposeFiles({ files, workingFolder }: Machine): Promise<readonly string[]> {
  const firstOf = async (folder: string, names: readonly string[]) => {
    for (const name of names) if (await files.stat(files.join(folder, name))) return [files.join(folder, name)];
    return [];
  };
  for (let folder = workingFolder; ; folder = files.resolve(folder, '..')) {
    const main = await firstOf(folder, usualNames);
    if (main.length > 0) return [...main, ...(await firstOf(folder, overrideNames))];
    if (files.resolve(folder, '..') === folder) break;
  }
  throw new DockerExit(
    1,
    'no configuration file provided: not found',
    await nearNameHint(files, workingFolder, usualNames),
  );
}

/** Reads Compose files, fills in their variables, lays each document over the ones before it, and checks the form. */
export async function readComposeFiles(
  { userFiles }: Docker,
  paths: readonly string[],
  variables: VariableSource,
): Promise<ComposeValue> {
  let merged: unknown;
  for (const path of paths) {
    const text = await userFiles.read(path);
    for (const document of readYamlStream(text, { version: 3, withBigints: true, onTag, onPlain })) {
      if (!isMapping(document)) throw new Error('top-level object must be a mapping');
      const own = filled(withoutTags(document, merged), '', variables);
      try {
        merged = merge(merged, own, '');
        checkForm(merged, composeFileForm);
      } catch (error) {
        throw error instanceof ComposeFormError ? new Error(`validating ${path}: ${error.message}`) : error;
      }
    }
  }
  if (Object.keys(merged ?? {}).length === 0) throw new Error('empty compose file');
  return new ComposeValue(merged);
}

/** A date without quotes is a time, which Compose passes on as Go prints it: `2020-01-01 00:00:00 +0000 UTC`. */
function onPlain(source: string, value: YamlScalar): YamlScalar {
  const [, day, clock, zone] = /^(.*)T([\d:.]+)(.*)$/.exec(goTimeOf(source) ?? '') ?? [];
  const offset = zone?.replace(':', '');
  return day === undefined ? value : `${day} ${clock} ${zone === 'Z' ? '+0000 UTC' : `${offset} ${offset}`}`;
}

/** The key that holds a tag. No file can have it, and it survives the copy that an alias makes. */
const tagKey = '\0tag';

function onTag(tag: string, value: YamlValue): YamlValue {
  return tag === '!reset' || tag === '!override' ? { [tagKey]: tag, value } : value;
}

/** `!reset` and `!override` both delete the earlier value, in place. `!reset` also leaves out its own. */
function withoutTags(value: unknown, earlier: unknown): unknown {
  const tagOf = (inner: unknown) => (isMapping(inner) ? inner[tagKey] : undefined);
  if (Array.isArray(value))
    return value.filter((item) => tagOf(item) !== '!reset').map((item) => withoutTags(item, undefined));
  if (!isMapping(value)) return value;
  if (tagOf(value) !== undefined) return withoutTags(value['value'], undefined);
  const before = isMapping(earlier) ? earlier : {};
  return Object.fromEntries(
    Object.entries(value).flatMap(([key, inner]) => {
      if (tagOf(inner) !== undefined) Reflect.deleteProperty(before, key);
      return tagOf(inner) === '!reset' ? [] : [[key, withoutTags(inner, ownValue(before, key))]];
    }),
  );
}

function filled(value: unknown, path: string, variables: VariableSource): unknown {
  if (Array.isArray(value)) return value.map((item) => filled(item, `${path}.[]`, variables));
  if (isMapping(value))
    return Object.fromEntries(
      Object.entries(value).map(([key, inner]) => [key, filled(inner, `${path}.${key}`, variables)]),
    );
  try {
    return typeof value === 'string' ? interpolate(value, variables) : value;
  } catch (error) {
    throw new Error(`error while interpolating ${path.slice(1)}: ${messageOf(error)}`);
  }
}

function merge(earlier: unknown, later: unknown, key: string): unknown {
  if (earlier === undefined) return later;
  if (later === undefined || later === null) return earlier;
  const [first, second] = [earlier, later].map((value) => {
    if (key === 'build' && typeof value === 'string') return { context: value };
    if (!namedLists.includes(key) || !Array.isArray(value)) return value;
    const unset = key === 'depends_on' ? { condition: 'service_started' } : undefined;
    return Object.fromEntries(new ComposeValue(value, key).named().map(([name, { raw }]) => [name, raw ?? unset]));
  });
  if (Array.isArray(first) && Array.isArray(second) && !replacedLists.includes(key))
    return [...new Set([...first, ...second])];
  if (!isMapping(first) || !isMapping(second)) return later;
  return Object.fromEntries(
    Object.keys({ ...first, ...second }).map((name) => [
      name,
      merge(ownValue(first, name), ownValue(second, name), name),
    ]),
  );
}
