import { apiVersionOf } from '../../../kubernetes/api/index.ts';
import { command } from '../command-line/command.ts';
import { boolean, list, noEffect, text } from '../../shared/index.ts';
import { fail, usageError } from '../errors.ts';
import { alignRows, toJson, toYaml } from '../../../formats/index.ts';
import { groupResource, type Mapping, preferredVersions } from '../server/mapping.ts';

export const apiResources = command({
  name: 'api-resources',
  summary: 'List the types that the server knows',
  usage: '[flags]',
  examples: [
    ['All types with their short names', 'kubectl api-resources'],
    ['Only those of one API group', 'kubectl api-resources --api-group=apps'],
  ],
  flags: {
    'api-group': text('Only types of this API group'),
    cached: noEffect(boolean('the server is always asked')),
    categories: list('Only types that are in all of these categories'),
    namespaced: boolean('Only types with namespaces, or with =false only those without', { default: true }),
    'no-headers': boolean('Print no headers'),
    output: text('wide, name, json or yaml', { short: 'o', completes: 'output' }),
    'sort-by': text('name or kind'),
    verbs: list('Only types that support all of these verbs, e.g. list,get'),
  },
  async run(
    { kubectl, args, path, given },
    { 'sort-by': sortBy, output, 'api-group': apiGroup, namespaced, verbs, categories, 'no-headers': noHeaders },
  ) {
    if (args.length > 0) throw usageError(path, `unexpected arguments: [${args.join(' ')}]`);
    if (!['', 'name', 'kind'].includes(sortBy)) fail('--sort-by accepts only name or kind');
    if (!['', 'wide', 'name', 'json', 'yaml'].includes(output)) fail(`--output ${output} is not available`);
    const mappings = preferredVersions(await kubectl.mapper.all()).filter(
      (mapping) =>
        mapping.verbs.length > 0 &&
        (!given('api-group') || mapping.group === apiGroup) &&
        (!given('namespaced') || mapping.namespaced === namespaced) &&
        verbs.every((verb) => mapping.verbs.includes(verb)) &&
        categories.every((category) => mapping.categories.includes(category)),
    );
    const key = (mapping: Mapping): string =>
      sortBy === 'name' ? mapping.resource : sortBy === 'kind' ? mapping.kind : mapping.group;
    const sorted = mappings.toSorted((a, b) => compare(key(a), key(b)) || compare(a.resource, b.resource));
    if (output === 'json' || output === 'yaml') {
      const answer = {
        kind: 'APIResourceList',
        apiVersion: 'v1',
        groupVersion: '',
        resources: sorted.map(toApiResource),
      };
      return kubectl.write(output === 'json' ? toJson(answer, { keepsOrder: true }) : toYaml(answer));
    }
    if (output === 'name') return kubectl.write(sorted.map((mapping) => `${groupResource(mapping)}\n`).join(''));
    const rows = sorted.map((mapping) => [
      mapping.resource,
      mapping.shortNames.join(','),
      apiVersionOf(mapping),
      String(mapping.namespaced),
      mapping.kind,
      mapping.verbs.join(','),
      mapping.categories.join(','),
    ]);
    if (!noHeaders) rows.unshift(['NAME', 'SHORTNAMES', 'APIVERSION', 'NAMESPACED', 'KIND', 'VERBS', 'CATEGORIES']);
    await kubectl.write(alignRows(output === 'wide' ? rows : rows.map((row) => row.slice(0, 5))));
  },
});

export const apiVersions = command({
  name: 'api-versions',
  summary: 'List the versions of the API that the server knows, as group/version',
  usage: '',
  async run({ kubectl, args, path }) {
    if (args.length > 0) throw usageError(path, `unexpected arguments: [${args.join(' ')}]`);
    const { groups: all = [] } = await kubectl.api.get<{
      readonly groups?: readonly { readonly versions: readonly { readonly groupVersion: string }[] }[];
    }>('/apis');
    const versions = all.flatMap((group) => group.versions.map(({ groupVersion }) => groupVersion));
    await kubectl.print([...versions, 'v1'].sort().join('\n'));
  },
});

function toApiResource(mapping: Mapping) {
  const { resource, singular, namespaced, group, version, kind, verbs, shortNames, categories } = mapping;
  return {
    name: resource,
    singularName: singular,
    namespaced,
    ...(group === '' ? {} : { group }),
    version,
    kind,
    verbs,
    ...(shortNames.length === 0 ? {} : { shortNames }),
    ...(categories.length === 0 ? {} : { categories }),
  };
}

const compare = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);
