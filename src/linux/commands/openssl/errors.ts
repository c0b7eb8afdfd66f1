import { serverText } from '../../../base/index.ts';
import { UsageError } from '../../lib/command/index.ts';

/** openssl ends with this message. */
export class OpensslError extends Error {}

/** What a command of openssl prints for an error. Rethrows one that is neither an OpensslError nor a UsageError. */
export function describeOpensslError(command: string, error: unknown): string {
  if (error instanceof OpensslError) return error.message;
  if (!(error instanceof UsageError)) throw error;
  return `${command}: ${error.message.replace(/^unrecognized option '(.*)'/, serverText("The lab's openssl has no option {0}.", '$1'))}`;
}
