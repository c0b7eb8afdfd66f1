import type { KubernetesObject } from '../../../kubernetes/api/index.ts';
import type { WatchEvent, WatchEventType } from '../../../kubernetes/client/index.ts';

/** A class, so that V8 does not create these in its old space. See etcd/mvcc/history.ts. */
class PlainEvent implements WatchEvent {
  readonly type: WatchEventType;
  readonly object: KubernetesObject;

  constructor(type: WatchEventType, object: KubernetesObject) {
    this.type = type;
    this.object = object;
  }
}

/** A change of one object. The events for watchers are built only once and shared. */
export class CacheEvent {
  readonly revision: number;
  /** The old state, or undefined for a creation. */
  readonly previous: KubernetesObject | undefined;
  /** For watchers without a selector. A DELETED event has the last state, with the revision of the deletion. */
  readonly event: WatchEvent;
  private entering: WatchEvent | undefined;
  private leaving: WatchEvent | undefined;

  constructor(
    type: WatchEventType,
    object: KubernetesObject,
    previous: KubernetesObject | undefined,
    revision: number,
  ) {
    this.event = new PlainEvent(type, object);
    this.previous = previous;
    this.revision = revision;
  }

  /** The event for a watcher whose selector did not match the object before. */
  asAdded(): WatchEvent {
    if (this.event.type === 'ADDED') return this.event;
    this.entering ??= { type: 'ADDED', object: this.event.object };
    return this.entering;
  }

  /** The event if the selector does not match any more: the old state with the new resourceVersion. */
  asDeleted(): WatchEvent {
    if (this.event.type === 'DELETED') return this.event;
    const { previous } = this;
    if (previous === undefined) return this.event;
    this.leaving ??= { type: 'DELETED', object: withRevision(previous, this.revision) };
    return this.leaving;
  }

  /** The event that a watcher with this selector gets, if any. Kubernetes: cacher, convertToWatchEvent. */
  convert(matches: ((object: KubernetesObject) => boolean) | undefined): WatchEvent | undefined {
    if (matches === undefined) return this.event;
    const { event, previous } = this;
    const before = previous !== undefined && matches(previous);
    if (event.type === 'DELETED') return before ? event : undefined;
    if (matches(event.object)) return before ? event : this.asAdded();
    return before ? this.asDeleted() : undefined;
  }
}

/** The object with another resourceVersion, frozen. All other parts are shared. */
export function withRevision(object: KubernetesObject, revision: number): KubernetesObject {
  return Object.freeze({
    ...object,
    metadata: Object.freeze({ ...object.metadata, resourceVersion: String(revision) }),
  });
}
