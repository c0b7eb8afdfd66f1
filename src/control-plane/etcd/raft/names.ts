import { encodeHex } from '../../../base/index.ts';
import type { Random } from '../../../platform/index.ts';

/*
 * To Raft, a member is its name and a random number, like etcd-2=91bc3c398fb3c146. A member that is removed and added
 * again has lost its log and its vote, so it must not count as the same one.
 */

/** The names that members can have. */
export const memberNames = ['etcd-1', 'etcd-2', 'etcd-3', 'etcd-4', 'etcd-5'];

/** A new identity with the name. */
export function newId(name: string, random: Random): string {
  return `${name}=${encodeHex(random.bytes(8))}`;
}

export const nameOf = (id: string): string => id.slice(0, id.indexOf('='));

/** The number that etcd's protocol shows. */
export const numberOf = (id: string): bigint => BigInt(`0x${id.slice(id.indexOf('=') + 1)}`);
