import { type Disposable, DisposableStore, Emitter, type Listen } from '../../../../base/index.ts';
import type { ServedResource } from '../../cluster/connection/discovery.ts';
import { resourceKey } from '../../cluster/connection/object-store.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import { versionOf } from '../../cluster/apply/when-applied.ts';

/** Follows the objects on which the answers to the language server depend, whoever changes them. */
export interface AnswerWatch extends Disposable {
  /** Follows one object, which need not exist, or else all objects of the resource. */
  add(session: ClusterSession, resource: ServedResource, object?: ObjectName): void;
  /** One of them was created, changed or deleted. All are then forgotten, because the server asks again. */
  readonly onDidChange: Listen<void>;
}

interface ObjectName {
  readonly namespace?: string | undefined;
  readonly name: string;
}

/** The changes of one `kubectl apply` lead to one round of questions. */
const pauseMs = 500;
/** Each key of a name that is typed adds an object. The oldest are dropped. */
const watchedMax = 500;

/** Creates a watch that follows nothing yet. */
export function createAnswerWatch(): AnswerWatch {
  const changes = new Emitter<void>();
  const watched = new Map<string, { readonly resource: string; hasChanged(): boolean }>();
  let followed: ClusterSession | undefined;
  let disposables = new DisposableStore();

  const forget = (): void => {
    disposables.dispose();
    watched.clear();
    followed = undefined;
  };
  const fire = (): void => {
    forget();
    changes.fire();
  };
  const follow = (session: ClusterSession): void => {
    forget();
    followed = session;
    disposables = new DisposableStore();
    const listener = session.objects.onDidChange((changed) => {
      if (![...watched.values()].some((each) => changed.has(each.resource) && each.hasChanged())) return;
      listener.dispose();
      disposables.add(session.clock.schedule(pauseMs, fire));
    });
    disposables.add(listener);
  };
  return {
    onDidChange: changes.event,
    add(session, resource, object) {
      if (session !== followed) follow(session);
      const key = JSON.stringify([resourceKey(resource), object]);
      if (watched.has(key) || !resource.verbs.has('watch')) return;
      if (watched.size >= watchedMax) watched.delete(watched.keys().next().value ?? '');
      const { lister } = session.objects.informer(resource);
      const versions = (): string =>
        (object === undefined ? lister.list() : [lister.get(object.namespace, object.name)])
          .map((each) => each && versionOf(each))
          .join();
      const before = versions();
      watched.set(key, { resource: resourceKey(resource), hasChanged: () => versions() !== before });
    },
    dispose() {
      forget();
      changes.dispose();
    },
  };
}
