import { newStatusError, type StatusError } from '../../../kubernetes/api/index.ts';
import type { AuthorizationAttributes, UserInfo } from '../attributes.ts';
import { qualifiedResource } from '../errors.ts';

/** The 403 error for a request that is not allowed. Kubernetes: responsewriters.forbiddenMessage. */
export function newUnauthorizedRequest(
  user: UserInfo,
  attributes: AuthorizationAttributes,
  reason: string,
): StatusError {
  const why = reason === '' ? '' : `: ${reason}`;
  const { verb, group = '', resource = '', subresource, namespace, name, path } = attributes;
  const who = `forbidden: User ${quote(user.name)} cannot ${verb}`;
  if (path !== undefined) return newStatusError(403, 'Forbidden', `${who} path ${quote(path)}${why}`, {});
  const subject = `${qualifiedResource({ group, resource })}${name ? ` ${quote(name)}` : ''}`;
  const what = subresource ? `${resource}/${subresource}` : resource;
  const where = namespace ? `in the namespace ${quote(namespace)}` : 'at the cluster scope';
  return newStatusError(
    403,
    'Forbidden',
    `${subject} is ${who} resource ${quote(what)} in API group ${quote(group)} ${where}${why}`,
    { ...(name && { name }), ...(group && { group }), kind: resource },
  );
}

const quote = (text: string): string => JSON.stringify(text);
