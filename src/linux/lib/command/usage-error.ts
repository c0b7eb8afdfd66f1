import { serverText } from '../../../base/index.ts';

/** The command line is wrong. The message is getopt's. */
export class UsageError extends Error {}

/** The error for a value or a combination of options that the original has and this lab lacks. */
export const unsupported = (what: string): UsageError =>
  new UsageError(serverText('{0} is not supported in this lab', what));
