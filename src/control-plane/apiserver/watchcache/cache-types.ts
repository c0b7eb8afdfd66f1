import type { Disposable } from '../../../base/index.ts';
import type { KubernetesObject } from '../../../kubernetes/api/index.ts';
import type { IndexedField } from './selection.ts';

/** Called for every change, during the cache's own update. So allocators and indexes are never late. */
export type ChangeListener = (object: KubernetesObject | undefined, previous: KubernetesObject | undefined) => void;

export interface WatchOptions {
  /** The user that watches. */
  readonly user: string;
  /** If undefined, the watch starts now, and first gets an ADDED event for every existing object. */
  readonly afterRevision: number | undefined;
  /** After the ADDED events for existing objects, sends a bookmark that marks their end. */
  readonly initialEventsEnd: boolean;
  readonly bookmarks: boolean;
  readonly present?: (object: KubernetesObject) => KubernetesObject;
  /** The apiVersion and kind in bookmarks, as this watcher sees the objects. */
  readonly typeMeta: { readonly apiVersion: string; readonly kind: string };
  readonly onClosed?: () => void;
}

/** A watch that has started. */
export interface RunningWatch extends Disposable {
  /** Ends the watch after all waiting events, with a bookmark if the client wants bookmarks. */
  end(): void;
}

/** What the caches of a server share. */
export interface CacheHost {
  /** The revision of the store that all caches have reached. */
  readonly revision: number;
  /** Calls deliver() of this cache soon, but not in this turn. */
  wake(cache: { deliver(): void }): void;
  /** Says that a change has added so many bytes to the history. */
  notePast(revision: number, bytes: number): void;
  /** Writes a line to the server's log. */
  onProblem(line: string): void;
}

/** What a cache must know of its resource. */
export interface CacheShape {
  /** It ends with /. */
  readonly prefix: string;
  readonly namespaced: boolean;
  readonly indexedFields: readonly IndexedField[];
}
