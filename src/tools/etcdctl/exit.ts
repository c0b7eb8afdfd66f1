import { messageOf, serverText } from '../../base/index.ts';
import { ConnectError } from '../../control-plane/etcd/wire/index.ts';

/** etcdctl's exit codes. */
const exitCodes = {
  error: 1,
  badConnection: 2,
  invalidInput: 3,
  badFeature: 4,
  interrupted: 5,
  badArguments: 128,
} as const;

/** Ends the command. A message is printed after "Error: ", and the hint below it. Hints are ours. */
export class EtcdctlExit extends Error {
  readonly exitCode: number;
  readonly hint: string;
  constructor(kind: keyof typeof exitCodes, message: string, hint = '') {
    super(message);
    this.hint = hint;
    this.exitCode = exitCodes[kind];
  }
}

/** The error for wrong arguments. */
export const badArguments = (message: string, hint = '') => new EtcdctlExit('badArguments', message, hint);

/** The text of an error. For an answer of etcd, these are etcd's own words. */
export const problemOf = (error: unknown): string =>
  error instanceof ConnectError ? error.rawMessage : messageOf(error);

/** A feature that only the real etcdctl has. Its hint depends on where etcdctl runs. */
export class MissingFeatureError extends EtcdctlExit {}

/** The error for something that only the real etcdctl has. */
export const lacking = (what: string, tool = 'etcdctl') =>
  new MissingFeatureError('badFeature', serverText("Drydock's built-in {0} does not have {1}", tool, what));
