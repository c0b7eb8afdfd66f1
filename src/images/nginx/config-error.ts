import type { DifferenceNote } from '../../base/index.ts';
import { FileError, type Process, reportDifference } from '../../linux/kernel/index.ts';

/** A line of a configuration. The file is empty for the directives of `-g`. */
export interface Place {
  readonly file: string;
  readonly line: number;
}

/** nginx can't start with a configuration. The message is nginx's own text. */
export class NginxConfigError extends Error {
  readonly level: string;
  constructor(message: string, level = 'emerg') {
    super(message);
    this.level = level;
  }
}

/** nginx's own warning about a configuration, or a note of the lab. */
export type ConfigWarning = string | DifferenceNote;

/** Gives the text of each warning to `log`. The lab's notes also become events of the pod. */
export function logWarnings(process: Process, warnings: readonly ConfigWarning[], log: (text: string) => void): void {
  for (const warning of warnings)
    if (typeof warning === 'string') log(warning);
    else reportDifference(process, warning, log);
}

/** A message with its place, as nginx writes it. */
export function located(message: string, place: Place | undefined): string {
  if (place === undefined) return message;
  return `${message} in ${place.file === '' ? 'command line' : `${place.file}:${place.line}`}`;
}

/** The error about a directive, with its place. */
export function configError(message: string, place: Place | undefined): NginxConfigError {
  return new NginxConfigError(located(message, place));
}

const errorNumbers: Readonly<Record<string, number>> = {
  EPERM: 1,
  ENOENT: 2,
  EACCES: 13,
  ENOTDIR: 20,
  EISDIR: 21,
  ENOSPC: 28,
  EROFS: 30,
};

/** A file's error as nginx logs it, for example `2: No such file or directory`. */
export const describeFileError = ({ code, message }: FileError): string => `${errorNumbers[code] ?? 5}: ${message}`;

/** Runs a file operation. If it fails, throws NginxConfigError about `call`, such as `mkdir() "/a"`. */
export function systemCall<T>(call: string, operation: () => T, place?: Place): T {
  try {
    return operation();
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    throw configError(`${call} failed (${describeFileError(error)})`, place);
  }
}
