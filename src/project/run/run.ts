import { type Message, message, MessageError, messageOf } from '../../base/index.ts';
import type { SourcePlace } from '../../formats/index.ts';
import type {
  AppliedObject,
  RunChoice,
  RunEvent,
  RunOutcome,
  RunQuestion,
  RunRequest,
  RunResult,
} from '../../formats/messages/index.ts';
import type { ObjectRef } from '../../kubernetes/api/index.ts';
import { hintOf } from '../../tools/helm/index.ts';
import type { RunCluster } from '../clusters/cluster.ts';
import type { RunHost } from './run-host.ts';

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
}

/** What differs between the commands that run a project. */
export interface Verb {
  /** What its advice says to type. */
  readonly command: string;
  /** True if it may write a file into the project. */
  readonly writesFiles: boolean;
  /** True if the app stays for the user, who then learns its addresses, and how to give it its builds by hand. */
  readonly isForUse: boolean;
}

/** What all stages of one run share. */
export interface Run extends RunOptions {
  readonly host: RunHost;
  readonly request: RunRequest;
  readonly verb: Verb;
  readonly cluster: RunCluster;
  readonly signal: AbortSignal;
  /** The result's `inputs`. Each stage adds what it has read, also if it fails. */
  readonly inputs: Set<string>;
  /** From the last plan: the result's `workloads`, and what it knows that the run will not see. */
  readonly found: { workloads: readonly AppliedObject[]; unseen: Message[] };
}

/** Thrown by a stage to end the run. */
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

/** Asks a question with choices, and resolves with the answer. Ends the run if the user cancels. */
export async function askChoice(
  run: Pick<Run, 'ask' | 'signal'>,
  text: Message,
  details: readonly Message[],
  choices: readonly RunChoice[],
): Promise<RunChoice> {
  run.signal.throwIfAborted();
  return choices[Number(await run.ask({ type: 'choice', text, details, choices }))] ?? cancelRun();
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

/** Two sentences in one line. */
export const joinWords = (first: Message, second: Message | undefined): Message =>
  second === undefined ? first : message('{0} {1}', first, second);

/** An object as results name it. */
export const appliedObjectOf = ({ kind, name, namespace = '' }: ObjectRef): AppliedObject => ({
  kind,
  name,
  namespace,
});
