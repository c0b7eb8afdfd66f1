import type { Disposable } from '../../../base/index.ts';
import type { ApplicationStatus } from '../../../kubernetes/api/index.ts';
import type { LastCompared } from './compare.ts';
import type { LiveObjects } from './live-objects.ts';
import type { ManifestCache } from './manifest-cache.ts';
import { keyText, type Target } from './desired-objects.ts';

/** What the controller remembers of one Application. All of it can be found out again. */
export class Memory implements Disposable {
  /** The manifests of spec.source. */
  readonly current: ManifestCache;
  /** Those of a sync to another commit. */
  readonly other: ManifestCache;
  readonly lastCompared: LastCompared = new Map();
  /** The keyText of each object whose changes matter. */
  readonly followed = new Set<string>();
  /** Since when it is OutOfSync without a sync, by clock.elapsedMs. */
  outOfSyncSinceMs: number | undefined;
  /** The last status that was sent, and what the server kept of it. Argo CD's definition drops the lab's own fields. */
  lastWrite: { readonly sent: ApplicationStatus; readonly stored: ApplicationStatus | undefined } | undefined;

  constructor(newCache: () => ManifestCache) {
    this.current = newCache();
    this.other = newCache();
  }

  /** Follows these objects, too. True if their caches are filled. */
  follow(live: LiveObjects, keys: readonly Target['key'][]): boolean {
    for (const key of keys) this.followed.add(keyText(key));
    return live.watch(keys);
  }

  dispose(): void {
    this.current.dispose();
    this.other.dispose();
  }
}
