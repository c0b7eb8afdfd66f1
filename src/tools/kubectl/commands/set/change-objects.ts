import {
  createStrategicMergePatch,
  type JsonObject,
  type KubernetesObject,
  type ObjectSchema,
} from '../../../../kubernetes/api/index.ts';
import type { Call } from '../../command-line/command.ts';
import { boolean, type FlagValues, readBy } from '../../../shared/index.ts';
import { fieldManagerFlag, fileFlags, refuseLocalNames, selectorFlag } from '../../command-line/object-flags.ts';
import { dryRunFlag, printFlags } from '../../command-line/print-flags.ts';
import { recordFlag } from '../../command-line/record-flag.ts';
import { CommandError, textInside, throwErrors } from '../../errors.ts';
import { patchSchemaOf } from '../../resources/patch-schema.ts';
import { type LoadedTarget, onlyFiles } from '../../resources/select.ts';
import { asTyped } from '../../resources/typed.ts';
import { patchObject, patchTypes } from '../../server/write-objects.ts';

/** The flags that all of `kubectl set` have. */
export const setFlags = {
  ...fileFlags,
  ...selectorFlag,
  ...printFlags,
  ...dryRunFlag,
  ...recordFlag,
  ...fieldManagerFlag('kubectl-set'),
  all: boolean('All objects of the types, in the namespace'),
  local: boolean('Change the file’s objects and print them, without a server'),
  ...readBy({ changeObjects }),
};

/** How one of the `kubectl set` commands changes objects. */
export interface ObjectChange {
  /** Printed for each changed object, e.g. `image updated`. */
  readonly operation: string;
  /** Printed before the server's error. */
  readonly failure: string;
  /** Sends the object even if it has not changed. */
  readonly always?: true;
  /** Checks the arguments after the objects have been read. */
  check?(objects: readonly LoadedTarget[]): void;
  /** Returns the changed object, or undefined to skip it. Errors that don't stop the command are added to errors. */
  change(
    object: KubernetesObject,
    errors: unknown[],
  ): KubernetesObject | undefined | Promise<KubernetesObject | undefined>;
}

/** Changes the selected objects one by one. Reports errors at the end. Kubernetes: kubectl/pkg/cmd/set. */
async function changeObjects(
  {
    local,
    'field-manager': fieldManager,
    readDryRun,
    resultPrinter,
    selectByFlags,
    recorded,
  }: FlagValues<typeof setFlags>,
  call: Call<typeof setFlags>,
  resources: readonly string[],
  { operation, failure, always, check, change }: ObjectChange,
): Promise<void> {
  const { kubectl } = call;
  const dryRun = readDryRun(kubectl);
  const print = await resultPrinter(kubectl, { dryRun, keepsOrder: true });
  refuseLocalNames(local, resources);
  const selected = await selectByFlags(call, {
    args: resources,
    isTyped: true,
    ...(local ? onlyFiles : { latest: true }),
  });
  const targets = await selected.load();
  check?.(targets);
  const errors: unknown[] = [];
  const isSent = !local && dryRun !== 'client';
  for (const target of targets) {
    const changed = await tryChange(target, change, errors);
    if (changed === undefined) continue;
    const object = recorded(call, changed);
    const patch = patchBetween(target.object, object);
    if (Object.keys(patch).length === 0 && always !== true) continue;
    try {
      const options = { dryRun, fieldManager };
      const result = isSent ? await patchObject(kubectl, target, patchTypes.strategic, patch, options) : object;
      await print(asTyped(result), operation);
    } catch (error) {
      errors.push(failure === '' ? error : new Error(`${failure} ${textInside(error)}`));
    }
  }
  throwErrors(errors);
}

async function tryChange(target: LoadedTarget, change: ObjectChange['change'], errors: unknown[]) {
  try {
    return await change(target.object, errors);
  } catch (error) {
    errors.push(
      error instanceof CommandError
        ? error
        : new Error(`error: ${target.mapping.resource}/${target.name} ${textInside(error)}\n`),
    );
    return undefined;
  }
}

/** The strategic merge patch that turns before into after. */
export const patchBetween = (before: KubernetesObject, after: KubernetesObject): JsonObject =>
  createStrategicMergePatch(
    before as unknown as JsonObject,
    after as unknown as JsonObject,
    patchSchemaOf(before.apiVersion ?? '', before.kind ?? '') as ObjectSchema,
  );
