import { type Message, message } from '../../../base/index.ts';
import { apiVersionOf, splitApiVersion } from '../../../kubernetes/api/index.ts';
import type { Mapper } from './mapper.ts';

/** Names the version in which the server has a kind that it lacks in this one. */
export async function otherVersionAdvice(
  mapper: Mapper,
  apiVersion: string,
  kind: string,
): Promise<Message | undefined> {
  const { group, version } = splitApiVersion(apiVersion);
  // A group with a dot may be that of a missing definition, whose kind only has the same name.
  const found = (await mapper.all()).find(
    (each) => each.kind === kind && (each.group === group || !group.includes('.')),
  );
  if (found === undefined) return undefined;
  return /alpha|beta/.test(version) && !/alpha|beta/.test(found.version)
    ? message('Kubernetes no longer has {0}. {1} is now in {2}.', apiVersion, kind, apiVersionOf(found))
    : message('{0} is in {1}, not in {2}', kind, apiVersionOf(found), apiVersion);
}
