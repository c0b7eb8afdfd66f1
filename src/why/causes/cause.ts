import type { Message } from '../../base/index.ts';
import type { BlamedField } from './fields.ts';

/** What holds for every reason with one id. Other code asks for these properties, and never looks at an id's spelling. */
export interface Cause {
  /** The step that explains it. */
  readonly lesson: LessonStepId | undefined;
  /** Another step, for objects of these kinds. */
  readonly lessonByKind?: Readonly<Record<string, LessonStepId>>;
  readonly class: CauseClass;
  /**
   * Where the manifest opens, unless the rule names a field or its fix changes one. The first that the object has counts.
   * Without any, it opens at the failing container.
   */
  readonly blames?: readonly BlamedField[];
  /** The part of an image's reference that is wrong, since each part may come from another line. */
  readonly blamesPart?: 'repository' | 'tag';
  /**
   * For a rule of `mistakes/` or `access/` that finds it in a container of Docker. same: its advice holds there too. A
   * message replaces advice that names fields of Kubernetes. Without either, a mistake is not reported in Docker.
   */
  readonly inDocker?: 'same' | Message;
  readonly mayComeFrom?: readonly Origin[];
  readonly explains?: readonly Effect[];
  /** It only quotes the log of a program that runs. */
  readonly isLoggedError?: true;
  /** It only tells that a request has got no good answer. */
  readonly isBareRequest?: true;
  /** Among the notes of a traced request, it is never what has made the request fail. */
  readonly isSideNote?: true;
  /** It is about a whole Ingress, so it does not explain a request that has found its rule. */
  readonly mayBeAboutOtherPath?: true;
  /** It tells why a Service, or a rule of a route, leads to no program. */
  readonly isDeadEnd?: true;
  /** It is about the lab's own state, which is never the mistake that a learner has to find. */
  readonly isAboutLab?: true;
  /** It is about a placeholder, or about an app that needs one. */
  readonly isAboutPlaceholder?: true;
}

/** A step of a lesson of the course: `first-app/typo`. */
export type LessonStepId = `${string}/${string}`;

/** What a reason tells. */
export type CauseClass =
  /** What is wrong or unusual. It gets only those facts that its words mention. This is the usual class. */
  | 'cause'
  /** That a program has ended, or does not listen where it is called. It gets all unusual facts of the container. */
  | 'down'
  /** How a running program fails, but not which setting makes it fail. It gets all unusual facts too. */
  | 'symptom'
  /** That a name does not resolve. The name is the first value of its sentence, and each name is a problem of its own. */
  | 'lookup'
  /** That the API server refuses the pods of a workload. */
  | 'pods-refused'
  /** Why a container still runs after it was asked to stop. Views show it on a terminating pod too. */
  | 'stop-wait'
  /** That a container is a placeholder. Unlike other notes, every view shows it in place of a healthy state. */
  | 'placeholder'
  /** That the lab lacks what a real cluster may have. The user has made no mistake. */
  | 'lab-limit'
  /** That a machine belongs to no cluster yet. */
  | 'not-joined';

/** What may lie behind a reason. The code that knows such an origin checks whether it does. */
export type Origin =
  /** Another problem of the same workload that a failed request has shown. */
  | 'failed-call'
  /** A name that the program needs and that does not resolve. That reason takes the place of this one. */
  | 'unknown-name'
  /** A server that is only a placeholder, and that the program waits for. */
  | 'placeholder'
  /** The same, unless the quoted error is about something else. */
  | 'placeholder-error'
  /** A port, file or variable that the program has wanted and not got: see `access/`. */
  | 'inputs'
  /** A file that the image lacks, or that a mount hides. */
  | 'image-files'
  /** A wrong value, which the program's last words lead to: see `values/`. */
  | 'value'
  /** A line break at the end of a Secret's value. */
  | 'secret-newline'
  /** A program that starts slowly or waits for another one, so that the problem may end by itself. */
  | 'slow-start'
  /** A container that a patch has added where it was meant to change one. */
  | 'added-container'
  /** An APIService whose server does not answer. */
  | 'api-service'
  /** A deleted role of a component of Kubernetes. */
  | 'deleted-role'
  /** A cluster whose nodes were all deleted. */
  | 'no-nodes';

/** A failure that a reason explains, if the same workload has both. */
export type Effect =
  /** A request for the home page fails. */
  | 'missing-page'
  /** The log repeats an error, as nginx does for each 404. */
  | 'repeated-error'
  /** A container of Docker fails, and its log does not say why. */
  | 'unlogged-failure'
  /** A 400, 404 or 405, which could otherwise come from a mistyped URL. */
  | 'client-error';

/** Checks the rows of a topic, and keeps their ids as a type. */
export const declareCauses = <Id extends string>(rows: Record<Id, Cause>): Readonly<Record<Id, Cause>> => rows;
