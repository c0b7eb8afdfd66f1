import type { Clock } from '../../world/index.ts';

interface Expectation {
  adds: number;
  /** Keys of objects that were deleted but that the cache still shows. */
  readonly deletes: Set<string>;
  readonly sinceMs: number;
}

/** After this time the caches count as correct, whatever was expected. Kubernetes: ExpectationsTimeout. */
export const expectationsTimeoutMs = 300_000;

/**
 * Remembers what a controller has created and deleted until its caches show it. Before that, the controller must not
 * count what it sees, or it would create or delete twice. Kubernetes: UIDTrackingControllerExpectations.
 */
export class Expectations {
  private readonly clock: Clock;
  private readonly byKey = new Map<string, Expectation>();

  constructor(clock: Clock) {
    this.clock = clock;
  }

  /** True if the cache has shown everything that was expected for key, or if the time is over. */
  satisfied(key: string): boolean {
    const expectation = this.byKey.get(key);
    if (expectation === undefined) return true;
    return (
      (expectation.adds <= 0 && expectation.deletes.size === 0) ||
      this.clock.elapsedMs() - expectation.sinceMs >= expectationsTimeoutMs
    );
  }

  /** Replaces all that was expected for key. */
  expect(key: string, creations: number, deletedKeys: readonly string[]): void {
    this.byKey.set(key, { adds: creations, deletes: new Set(deletedKeys), sinceMs: this.clock.elapsedMs() });
  }

  expectCreations(key: string, count: number): void {
    this.expect(key, count, []);
  }

  expectDeletions(key: string, objectKeys: readonly string[]): void {
    this.expect(key, 0, objectKeys);
  }

  /** Says that count creations were seen, or that they failed and will never be seen. */
  creationObserved(key: string, count = 1): void {
    const expectation = this.byKey.get(key);
    if (expectation !== undefined) expectation.adds -= count;
  }

  deletionObserved(key: string, objectKey: string): void {
    this.byKey.get(key)?.deletes.delete(objectKey);
  }

  forget(key: string): void {
    this.byKey.delete(key);
  }
}
