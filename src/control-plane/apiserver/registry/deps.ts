import type { Clock, Random } from '../../../platform/index.ts';
import type { Store } from '../../etcd/index.ts';
import type { AdmissionChain } from '../admission/index.ts';
import type { UserInfo } from '../attributes.ts';
import type { Call } from '../call.ts';
import type { Freshness } from '../freshness.ts';
import type { WatchCache } from '../watchcache/index.ts';
import type { PastReads } from './past-reads.ts';
import type { WriteHooks } from './hooks/write-hooks.ts';

/** What all functions of the registry need. */
export interface RegistryDeps {
  readonly store: Store;
  readonly clock: Clock;
  readonly random: Random;
  readonly watchCache: WatchCache;
  readonly freshness: Freshness;
  readonly admission: AdmissionChain;
  readonly hooks: WriteHooks;
  readonly pastReads: PastReads;
  /** Writes that have lost against another one try again one after the other, so that they don't lose again. */
  readonly retryInTurn: <T>(key: string, write: () => Promise<T>) => Promise<T>;
  readonly onWrite: ((key: string, modRevision: number, user: UserInfo, command?: string) => void) | undefined;
  /** Throws Forbidden unless the user may also use this verb, such as create for a patch that finds no object. */
  readonly authorizeAs: (call: Call, verb: 'create' | 'update', name: string) => void;
}
