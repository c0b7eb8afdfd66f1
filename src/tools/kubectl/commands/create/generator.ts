import type { KubernetesObject } from '../../../../kubernetes/api/index.ts';
import { type Call, type Command, command } from '../../command-line/command.ts';
import { type Flags, type FlagValues, readBy } from '../../../shared/index.ts';
import { fieldManagerFlag, readValidation, saveConfigFlag, validateFlag } from '../../command-line/object-flags.ts';
import { dryRunFlag, printFlags } from '../../command-line/print-flags.ts';
import { textInside, usageError } from '../../errors.ts';
import { type NewFields, sendTyped } from '../../resources/send-typed.ts';

const createFlags = {
  ...printFlags,
  ...dryRunFlag,
  ...fieldManagerFlag('kubectl-create'),
  ...saveConfigFlag,
  ...validateFlag,
};

/** What `kubectl create KIND NAME` needs to know of a kind. */
interface Generator<F extends Flags> extends Omit<Command, 'flags' | 'run' | 'complete'> {
  readonly flags: F;
  /** Printed before the server's error, if given. */
  readonly failure?: string;
  /** False for kinds without namespaces. */
  readonly namespaced?: boolean;
  make(flags: FlagValues<F>, name: string, call: Call<F>): NewFields | Promise<NewFields>;
}

/** A command that makes an object from flags. */
export function generator<F extends Flags>({
  make,
  flags,
  failure,
  namespaced = true,
  ...rest
}: Generator<F>): Command {
  const allFlags = { ...createFlags, ...(flags as object), ...readBy({ make }) };
  return command<typeof allFlags>({
    ...rest,
    flags: allFlags,
    async run(
      call,
      { validate, make, 'field-manager': fieldManager, 'save-config': saveConfig, readDryRun, resultPrinter },
    ) {
      const { kubectl } = call;
      const name = onlyName(call);
      const dryRun = readDryRun(kubectl);
      const print = await resultPrinter(kubectl, { dryRun, keepsOrder: true });
      const fieldValidation = readValidation(validate);
      const object = await make(name, call as Call as Call<F>);
      const created: KubernetesObject = await sendTyped(kubectl, object, namespaced, {
        dryRun,
        fieldValidation,
        fieldManager,
        saveConfig,
      }).catch((error: unknown) => {
        throw failure === undefined ? error : new Error(`${failure} ${textInside(error)}`);
      });
      await print(created, 'created');
    },
  });
}

/** The one name before `--`. Kubernetes: create.NameFromCommandArgs. */
export function onlyName({ args, beforeDashes = args.length, path }: Call): string {
  if (beforeDashes !== 1) throw usageError(path, `exactly one NAME is required, got ${beforeDashes}`);
  return args[0] as string;
}
