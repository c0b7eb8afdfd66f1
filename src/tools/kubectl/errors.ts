import { hasReason, StatusError } from '../../kubernetes/api/index.ts';
import { messageOf } from '../../base/index.ts';
import { type ConnectionError, LabUnreachable } from '../shared/index.ts';

/** Ends a command. `error: ` is printed before the message, unless standsAlone is true. */
export class CommandError extends Error {
  readonly exitCode: number;
  readonly standsAlone: boolean;
  constructor(message: string, options: { readonly exitCode?: number; readonly standsAlone?: true } = {}) {
    super(message);
    this.exitCode = options.exitCode ?? 1;
    this.standsAlone = options.standsAlone === true;
  }
}

/**
 * Ends the command with exit code 1. `cp`, `edit` and `set` treat other errors differently: they try again, go on, or add
 * the object's name.
 */
export function fail(message: string): never {
  throw new CommandError(message);
}

/** The error for a wrong command line. */
export const usageError = (path: string, message: string): CommandError =>
  new CommandError(`${message}\nSee '${path} -h' for help and examples`);

/** Several things went wrong, one after another. */
export class Errors extends Error {
  readonly errors: readonly unknown[];
  constructor(errors: readonly unknown[]) {
    super(joined(errors));
    this.errors = errors;
  }
}

/** The server could not be reached. */
export class ServerUnreachable extends Error {
  readonly host: string;
  /** e.g. `Get "https://127.0.0.1:6443/api"` */
  readonly request: string;
  constructor(host: string, request: string, cause: ConnectionError) {
    super(cause.message, { cause });
    this.host = host;
    this.request = request;
  }
}

/** An error or a text that is printed without `error: ` before it, as upstream does in some places. */
export const unmarked = (error: unknown): CommandError => new CommandError(messageOf(error), { standsAlone: true });

/** True if the lab is missing, stopped or frozen. The error's message then says what to do. */
export function isAboutLab(error: unknown): boolean {
  return error instanceof ServerUnreachable && error.cause instanceof LabUnreachable;
}

/** The text of an error that becomes part of another error's text. */
export const textInside = (error: unknown): string =>
  error instanceof ServerUnreachable && !isAboutLab(error) ? `${error.request}: ${error.message}` : messageOf(error);

/** Adds to an error what kubectl was doing, and with which file. Kubernetes: cmdutil.AddSourceToErr. */
export function withSource(doing: string, source: string | undefined, error: unknown): unknown {
  if (source === undefined || source === '' || isAboutLab(error)) return error;
  const message = `error when ${doing} ${JSON.stringify(source)}: ${messageOf(error)}`;
  return error instanceof StatusError ? new StatusError({ ...error.status, message }) : new Error(message);
}

/** For catch: adds what kubectl was doing, and with which file, and throws the error again. */
export const throwWithSource =
  (doing: string, source: string | undefined) =>
  (error: unknown): never => {
    throw withSource(doing, source, error);
  };

/** Throws all errors as one. Does nothing if the list is empty. That the lab does not answer is told once. */
export function throwErrors(errors: readonly unknown[]): void {
  const all = errors.flatMap((error) => (error instanceof Errors ? error.errors : [error]));
  const firstAboutLab = all.findIndex(isAboutLab);
  const told = all.filter((error, index) => !isAboutLab(error) || index === firstAboutLab);
  if (told.length > 0) throw told.length === 1 ? told[0] : new Errors(told);
}

/** The text that kubectl prints for an error, and the exit code. Kubernetes: kubectl/pkg/cmd/util, CheckErr. */
export function describeError(error: unknown): { readonly text: string; readonly exitCode: number } {
  if (error instanceof CommandError && (error.standsAlone || error.message === ''))
    return { text: error.message, exitCode: error.exitCode };
  if (error instanceof CommandError) return { text: `error: ${error.message}`, exitCode: error.exitCode };
  if (hasReason(error, 'Invalid')) return { text: invalidText(error), exitCode: 1 };
  if (error instanceof Errors) return { text: error.errors.map(textOfError).join('\n'), exitCode: 1 };
  const text = knownText(error);
  if (text !== undefined) return { text, exitCode: 1 };
  const message = messageOf(error);
  return { text: message.startsWith('error: ') ? message : `error: ${message}`, exitCode: 1 };
}

/** The line for one of several errors. */
function textOfError(error: unknown): string {
  return knownText(error) ?? messageOf(error);
}

function knownText(error: unknown): string | undefined {
  if (error instanceof StatusError) {
    if (error.reason === 'Unauthorized') return `error: You must be logged in to the server (${error.message})`;
    return `Error from server${error.reason === '' ? '' : ` (${error.reason})`}: ${error.message}`;
  }
  if (isAboutLab(error)) return `error: ${messageOf(error)}`;
  if (error instanceof ServerUnreachable) {
    return error.message.includes('connection refused')
      ? `The connection to the server ${error.host} was refused - did you specify the right host or port?`
      : `Unable to connect to the server: ${error.message}`;
  }
  return undefined;
}

function invalidText(error: StatusError): string {
  const { details, message = '' } = error.status;
  const start = 'The request is invalid';
  if (details === undefined) return message === '' ? start : `${start}: ${message}`;
  const causes = [
    ...new Set((details.causes ?? []).map(({ field, message: text }) => `${field ?? ''}: ${text ?? ''}`)),
  ];
  const isNamed = (details.kind ?? '') !== '' || (details.name ?? '') !== '';
  const head = isNamed
    ? `The ${details.kind ?? ''} ${JSON.stringify(details.name ?? '')} is invalid`
    : message !== '' && causes.length === 0
      ? `${start}: ${message}`
      : start;
  if (causes.length === 0) return head;
  // Upstream adds a line break here even if the cause ends with one.
  return `${head}: ${causes.length === 1 ? causes[0] : `\n${causes.map((cause) => `* ${cause}`).join('\n')}`}\n`;
}

function joined(errors: readonly unknown[]): string {
  const texts = [...new Set(errors.map(messageOf))];
  return texts.length === 1 ? (texts[0] as string) : `[${texts.join(', ')}]`;
}

/** Throws the error if there is one. With ignoreNotFound, throws only those of its parts that are not NotFound. */
export function throwUnlessIgnored(error: unknown, ignoreNotFound: boolean): void {
  if (error === undefined) return;
  if (!ignoreNotFound) throw error;
  throwErrors((error instanceof Errors ? error.errors : [error]).filter((part) => !hasReason(part, 'NotFound')));
}

/** For catch: turns NotFound into undefined, and throws other errors. */
export function allowNotFound(error: unknown): undefined {
  if (!hasReason(error, 'NotFound')) throw error;
}
