import type { KubernetesObject } from '../../../kubernetes/api/index.ts';
import type { Client, Informer } from '../../../kubernetes/client/index.ts';
import type { Clock } from '../../../platform/index.ts';
import type { LessonKind } from '../lesson-check.ts';
import type { Lesson } from '../lesson.ts';
import type { LessonReach } from '../checks/shared/cluster-view.ts';
import type { LessonProgress } from '../progress/progress.ts';
import type { Project } from '../project.ts';
import type { NamedKind } from '../damage/selection.ts';

/** A kind with its running informer. */
export interface WatchedKind extends NamedKind {
  readonly informer: Informer<KubernetesObject>;
}

/** What a lesson has in the cluster. */
export interface LessonScene {
  /**
   * Makes what the first step needs, unless it is there. Resolves with an id that changes whenever the scene is made
   * anew. Rejects with the reason if it can't.
   */
  set(): Promise<string>;
  /** Deletes everything that the lesson has made, and resolves when it is gone. */
  clear(): Promise<void>;
  /** A running informer. Call it after `set`. Throws if the cluster does not have the kind. */
  informerOf(kind: LessonKind): Informer<KubernetesObject>;
  /** The kinds whose deletion the session reports. Call it after `set`. */
  watchInventory?(): readonly WatchedKind[];
  /** Only for a milestone. */
  readonly project?: Project;
}

export interface LessonSessionOptions {
  readonly lesson: Lesson;
  readonly progress: LessonProgress;
  readonly client: Client;
  readonly scene: LessonScene;
  readonly reach: LessonReach;
  /** Takes the value of an `ask` only from its box, not from commands and objects. */
  readonly keepsValues?: boolean;
  readonly clock: Clock;
}
