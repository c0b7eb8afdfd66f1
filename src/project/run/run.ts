import { type Message, message, MessageError, messageOf } from '../../base/index.ts';
import type { SourcePlace } from '../../formats/index.ts';
import type {
  AppliedObject,
  ProjectSource,
  RunEvent,
  RunOutcome,
  RunQuestion,
  RunRequest,
  RunResult,
} from '../../formats/messages/index.ts';
import type { KubernetesObject, ObjectRef } from '../../kubernetes/api/index.ts';
import { hintOf } from '../../tools/helm/index.ts';
import type { Recipe } from '../images/find-recipes.ts';
import type { LabSession } from '../clusters/session.ts';
import type { Part } from '../render/part.ts';
import type { RunHost } from './run-host.ts';
import type { RunMemory } from '../clusters/run-memory.ts';

/** How a run talks to its caller. */
export interface RunOptions {
  onEvent(event: RunEvent): void;
  /** Resolves with the answer, or with undefined for cancel. */
  ask(question: RunQuestion): Promise<unknown>;
  /** Called before the first write. A watcher need not wait for the result, which may take minutes. */
  readonly onWriting?: ((known: Omit<RunResult, 'outcome'>) => void) | undefined;
  /** Cancels the run. A write that has begun is completed, and a release that has begun is marked as failed. */
  readonly signal?: AbortSignal | undefined;
  /** Ends only the wait for the app, because another run follows. The outcome is then `cancelled`. */
  readonly outdated?: AbortSignal | undefined;
  /** Set if the run starts a project for a trial. It then writes no manifests for a Dockerfile. */
  readonly trial?: TrialHooks | undefined;
}

/** What a trial adds to a run. */
interface TrialHooks {
  /** Takes the place of the lab's. */
  readonly memory: RunMemory;
  /** Called before any build or question about images. It may end the run. */
  onRendered(lab: LabSession, parts: readonly Part[]): Promise<void>;
  /** Called before any build. */
  onImages(images: OtherImages): Promise<void>;
  /** Gets all objects of the project, apart from the hooks of charts. */
  onWritten(objects: readonly WrittenObject[]): void;
}

/** The images of a project that are not built. */
export interface OtherImages {
  readonly others: readonly string[];
  /** True if the user has said that this image comes from its registry. */
  isPulled(image: string): boolean;
}

/** An object of a project in the lab. */
export interface WrittenObject {
  readonly ref: ObjectRef;
  /** As the server had it just after the write: with its defaults, its namespace and the built images. */
  readonly object: KubernetesObject;
  /** With the namespace that it was given. */
  readonly source: ProjectSource;
  /** What its own images were built from. */
  readonly builds?: readonly (Pick<Recipe, 'context' | 'dockerfile' | 'text'> & { readonly image: string })[];
}

/** What all steps of one run share. */
export interface Run extends RunOptions {
  readonly host: RunHost;
  readonly request: RunRequest;
  readonly lab: LabSession;
  readonly signal: AbortSignal;
  /** The result's `inputs`. Each step adds what it has read, also if it fails. */
  readonly inputs: Set<string>;
}

/** Thrown by a step to end the run. */
export class RunEnd extends Error {
  readonly outcome: RunOutcome;

  constructor(outcome: RunOutcome) {
    super(outcome.type);
    this.outcome = outcome;
  }
}

/** Ends a run before its first write. */
export function failRun(reason: Message, place?: SourcePlace): never {
  throw new RunEnd({ type: 'failed', reason, place });
}

/** Ends a run that the user has cancelled. */
export function cancelRun(): never {
  throw new RunEnd({ type: 'cancelled' });
}

/** The words of any error, with Helm's hint. */
export function describeError(error: unknown): Message {
  if (error instanceof MessageError) return error.reason;
  const hint = hintOf(error);
  return hint === undefined ? message('{0}', messageOf(error)) : message('{0}\n{1}', messageOf(error), hint);
}

/** One message with a line for each. */
export const joinLines = (first: Message, ...others: readonly (Message | undefined)[]): Message =>
  others.reduce<Message>((all, line) => (line === undefined ? all : message('{0}\n{1}', all, line)), first);

/** An object as results name it. */
export const appliedObjectOf = ({ kind, name, namespace = '' }: ObjectRef): AppliedObject => ({
  kind,
  name,
  namespace,
});
