import type { AuthorizationAttributes } from '../attributes.ts';

const keyLengthMax = 500;

/** The key under which the decision about a question is remembered. It leaves out the name of the object. */
export function decisionKey(attributes: AuthorizationAttributes): string {
  const { verb, group = '', resource = '', subresource = '', namespace = '', path } = attributes;
  return path === undefined ? `r${verb} ${namespace} ${resource} ${subresource} ${group}` : `p${verb} ${path}`;
}

/**
 * True if the key is short, and none of its parts contains a space. Remember no other keys: clients choose the parts.
 * They could fill the memory, or make an allowed question that has the key of a forbidden one.
 */
export function mayRemember(key: string): boolean {
  return key.length <= keyLengthMax && key.split(' ').length === (key.startsWith('r') ? 5 : 2);
}
