import {
  type Command as TreeCommand,
  defineCommand,
  flag,
  type Flags,
  type FlagValues,
  type Machine,
} from '../../shared/index.ts';
import type { Cluster } from '../release/release.ts';

/** The flags of every command. */
export const globalFlags = {
  debug: flag.boolean('also print the values and the manifests'),
  help: flag.boolean('show this help', { short: 'h' }),
  'kube-as-group': flag.texts('act as a member of this group'),
  'kube-as-user': flag.text('act as this user'),
  'kube-context': flag.text("the kubeconfig's context to use"),
  kubeconfig: flag.text("the kubeconfig to use (default: the lab's)"),
  namespace: flag.text('the namespace of the release', { short: 'n' }),
};

export type GlobalValues = FlagValues<typeof globalFlags>;

/** One use of a command. */
export interface Call<F extends Flags = Flags> {
  readonly machine: Machine;
  readonly flags: FlagValues<F> & GlobalValues;
  readonly args: readonly string[];
  /** The namespace to work in. Asks no server. */
  namespace(): Promise<string>;
  /** The machine's time, in RFC 3339 with the offset of its zone. */
  now(): string;
  /** Connects at the first call. Rejects if the cluster does not answer. */
  cluster(): Promise<Cluster>;
  /** Writes a line to stdout. */
  print(line: string): Promise<void>;
  /** Writes a line to stderr. */
  tell(line: string): Promise<void>;
}

/** A command of helm. */
export type Command<F extends Flags = Flags> = TreeCommand<Call<F>, F, GlobalValues>;

/** Makes a command whose run knows the types of its flags. */
export const command: <F extends Flags>(definition: Command<F>) => Command = defineCommand;
