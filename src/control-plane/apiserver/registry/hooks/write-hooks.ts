import type { KubernetesObject } from '../../../../kubernetes/api/index.ts';
import type { TxnRequest, TxnResult } from '../../../etcd/index.ts';
import type { Call } from '../../call.ts';
import type { SendTxn } from '../services/shared-ranges.ts';

/** The object after a hook, and how to end the hook's reservations. */
export interface Hooked {
  readonly object: KubernetesObject;
  /** Called after the write, even if it failed. */
  readonly release?: () => void;
}

/**
 * Runs right before an object is validated and written. It allocates values such as cluster IPs, and checks rules that
 * depend on the user. Throws a StatusError to refuse.
 */
export interface WriteHook {
  create(object: KubernetesObject, call: Call): Hooked;
  update?(next: KubernetesObject, old: KubernetesObject, call: Call): Hooked;
  /** Writes the object to a store that other servers share. Returns undefined if it needs no special care. */
  sendShared?(object: KubernetesObject, request: TxnRequest, send: SendTxn): Promise<TxnResult> | undefined;
}

/** By the prefix of the resource's keys in the store. */
export type WriteHooks = ReadonlyMap<string, WriteHook>;
