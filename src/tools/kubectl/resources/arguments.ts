import { fail } from '../errors.ts';
import type { Mapper } from '../server/mapper.ts';
import type { Mapping } from '../server/mapping.ts';

/**
 * The types and objects that the arguments name: TYPE, TYPE NAME … or TYPE/NAME … Kubernetes: cli-runtime's
 * resource.Builder, ResourceTypeOrNameArgs.
 */
export interface ResourceArguments {
  /** Whole types: `get pods,services`. */
  readonly types: readonly Mapping[];
  /** Single objects, in the order of the command line. */
  readonly objects: readonly { readonly mapping: Mapping; readonly name: string }[];
}

/** Reads resource arguments. Throws with upstream's texts. */
export async function readResourceArguments(mapper: Mapper, args: readonly string[]): Promise<ResourceArguments> {
  const [first = '', ...names] = args;
  const pairs = names.length > 0 && first.includes(',') ? spread(first, names) : args;
  const withSlash = pairs.filter((arg) => arg.includes('/')).length;
  if (withSlash > 0 && withSlash !== pairs.length)
    fail(
      "there is no need to specify a resource type as a separate argument when passing arguments in resource/name form (e.g. 'kubectl get resource/<resource_name>' instead of 'kubectl get resource resource/<resource_name>'",
    );
  if (withSlash > 0) {
    const objects = [];
    for (const pair of pairs) {
      const { type, name } = splitPair(pair);
      objects.push({ mapping: await mapper.ofArgument(type), name });
    }
    return { types: [], objects };
  }
  if (first === '') return { types: [], objects: [] };
  const types = await typesOf(mapper, first);
  if (names.length === 0) return { types, objects: [] };
  if (types.length > 1) fail('you must specify only one resource');
  return { types: [], objects: names.map((name) => ({ mapping: types[0] as Mapping, name })) };
}

/** Puts the type before each name that has none: web becomes pods/web. */
export const withType = (type: string, names: readonly string[]): readonly string[] =>
  names.map((name) => (name.includes('/') ? name : `${type}/${name}`));

/** Pairs each type with each name: `pods,services a b` names four objects. */
function spread(types: string, names: readonly string[]): readonly string[] {
  return [...new Set(types.split(','))].flatMap((type) => names.map((name) => `${type}/${name}`));
}

/** Splits TYPE/NAME. Throws with upstream's texts. */
export function splitPair(pair: string): { readonly type: string; readonly name: string } {
  const [type = '', name = '', ...more] = pair.split('/');
  if (more.length > 0) fail('arguments in resource/name form may not have more than one slash');
  if (type === '' || name === '' || type.includes(','))
    fail('arguments in resource/name form must have a single resource and name');
  return { type, name };
}

async function typesOf(mapper: Mapper, list: string): Promise<readonly Mapping[]> {
  const types = new Map<string, Mapping>();
  for (const name of new Set(list.split(','))) {
    const members = (await mapper.ofCategory(name)) ?? [await mapper.ofArgument(name)];
    for (const mapping of members) types.set(`${mapping.group}/${mapping.version}/${mapping.kind}`, mapping);
  }
  return [...types.values()];
}
