import { lazyLoad, type Translate, unknownResourceHint } from '../../../base/index.ts';
import { splitApiVersion } from '../../../kubernetes/api/index.ts';
import { CommandError } from '../errors.ts';
import type { Api } from './api.ts';
import { discover } from './discovery.ts';
import { type Mapping, preferredVersions } from './mapping.ts';
import { wellKnown } from './built-in-resources.ts';

/** Finds resources by the names that users type. Kubernetes: meta.RESTMapper behind resource.Builder. */
export interface Mapper {
  /**
   * Finds a resource by a name such as po, pod, pods, Pod, deployments.apps or deployments.v1.apps. Throws if the
   * server does not have it.
   */
  ofArgument(name: string): Promise<Mapping>;
  /**
   * The resource of an object in a file. Throws with upstream's text. As upstream, it also finds a kind that is all in
   * lower case, which the server then refuses.
   */
  ofKind(apiVersion: string, kind: string): Promise<Mapping>;
  /** The resources of a category such as `all`. Resolves with undefined if the category does not exist. */
  ofCategory(name: string): Promise<readonly Mapping[] | undefined>;
  /** All resources, in the server's order. */
  all(): Promise<readonly Mapping[]>;
  /** Forgets the server's answers. Needed after new kinds were added. */
  forget(): void;
}

/** Makes the mapper. It asks the server only for resources that are not in the built-in table. */
export function createMapper(api: Pick<Api, 'get'>, t: Translate): Mapper {
  let load = lazyLoad(() => discover(api));
  const all = () => load();
  return {
    all,
    forget() {
      load = lazyLoad(() => discover(api));
    },
    async ofArgument(argument) {
      const known = wellKnown(argument);
      if (known !== undefined) return known;
      const mappings = await all();
      const found = findResource(mappings, argument) ?? findKind(mappings, argument);
      if (found !== undefined) return found;
      const [resource = ''] = argument.split('.');
      throw new CommandError(
        `the server doesn't have a resource type ${JSON.stringify(resource)}${unknownResourceHint(argument, t)}`,
      );
    },
    async ofKind(apiVersion, kind) {
      const known = wellKnown(`${apiVersion}/${kind}`);
      if (known !== undefined) return known;
      const { group, version } = splitApiVersion(apiVersion);
      const found = (await all()).find(
        (mapping) => hasKind(mapping, kind) && mapping.group === group && mapping.version === version,
      );
      if (found === undefined)
        throw new CommandError(`no matches for kind ${JSON.stringify(kind)} in version ${JSON.stringify(apiVersion)}`);
      return found;
    },
    async ofCategory(name) {
      if (wellKnown(name) !== undefined) return undefined;
      const members = preferredVersions((await all()).filter(({ categories }) => categories.includes(name)));
      return members.length === 0 ? undefined : members;
    },
  };
}

/**
 * resource, resource.group or resource.version.group. Kubernetes: schema.ParseResourceArg,
 * DefaultRESTMapper.ResourcesFor.
 */
function findResource(mappings: readonly Mapping[], argument: string): Mapping | undefined {
  const lower = argument.toLowerCase();
  const [name = '', ...rest] = lower.split('.');
  const isNamed = (mapping: Mapping) =>
    mapping.resource === name || mapping.singular === name || mapping.shortNames.includes(name);
  if (rest.length >= 2) {
    const [version, ...group] = rest;
    const exact = mappings.find(
      (mapping) => isNamed(mapping) && mapping.version === version && mapping.group === group.join('.'),
    );
    if (exact !== undefined) return exact;
  }
  const group = rest.join('.');
  if (group === '') return mappings.find(isNamed);
  return (
    mappings.find((mapping) => isNamed(mapping) && mapping.group === group) ??
    mappings.find((mapping) => isNamed(mapping) && mapping.group.startsWith(group))
  );
}

const hasKind = (mapping: Mapping, kind: string): boolean =>
  mapping.kind === kind || mapping.kind.toLowerCase() === kind;

/** Kind, Kind.group or Kind.version.group. The kind may also be all in lower case. */
function findKind(mappings: readonly Mapping[], argument: string): Mapping | undefined {
  const [kind = '', ...rest] = argument.split('.');
  const [version, ...group] = rest;
  const ofKind = mappings.filter((item) => hasKind(item, kind));
  return (
    ofKind.find((item) => item.version === version && item.group === group.join('.')) ??
    ofKind.find((item) => rest.length === 0 || item.group === rest.join('.'))
  );
}
