import { type Call, command } from '../command-line/command.ts';
import { type FlagValues, readBy, text } from '../../shared/index.ts';
import {
  checkRawFile,
  fieldManagerFlag,
  readValidation,
  requireFiles,
  saveConfigFlag,
  validateFlag,
} from '../command-line/object-flags.ts';
import { dryRunFlag, printFlags } from '../command-line/print-flags.ts';
import { fail, throwWithSource } from '../errors.ts';
import type { DryRun } from '../printers/name.ts';
import { withSavedConfig } from '../resources/last-applied.ts';
import type { LoadedTarget, Targets } from '../resources/select.ts';
import { createObject, type Propagation, replaceObject } from '../server/write-objects.ts';
import { followObject } from '../server/follow.ts';
import { sendRaw } from '../server/raw.ts';
import { deletionFlags, readCascade } from './delete/delete-flags.ts';
import { deleteTargets } from './delete/delete-targets.ts';

/** How long --force waits until the old object is gone. */
const deletionMsMax = 5 * 60_000;

const replaceFlags = {
  ...deletionFlags,
  ...dryRunFlag,
  ...fieldManagerFlag('kubectl-replace'),
  ...printFlags,
  ...saveConfigFlag,
  ...validateFlag,
  raw: text('Send the file to this path with PUT'),
  subresource: text('Replace this part of the object, e.g. status or scale'),
  ...readBy({ deleteFirst }),
};

export const replace = command({
  name: 'replace',
  summary: 'Replace an object by the one in a file',
  usage: '-f FILENAME',
  description: 'Fields that the file leaves out are lost. To keep them, use kubectl apply or kubectl patch.',
  examples: [
    ['Replace an object', 'kubectl replace -f web.yaml'],
    ['Delete and create it again, for fields that can’t be changed', 'kubectl replace --force -f web.yaml'],
  ],
  flags: replaceFlags,
  appliesFiles: true,
  async run(
    call,
    {
      validate,
      cascade,
      raw,
      filename,
      force,
      'field-manager': fieldManager,
      'save-config': saveConfig,
      subresource,
      readDryRun,
      resultPrinter,
      selectByFlags,
      deleteFirst,
    },
  ) {
    const { kubectl } = call;
    const fieldValidation = readValidation(validate);
    const dryRun = readDryRun(kubectl);
    const print = await resultPrinter(kubectl, { dryRun });
    const propagation = await readCascade(kubectl, cascade);
    requireFiles(call.flags);
    check(call.flags, dryRun);
    if (raw !== '') return sendRaw(kubectl, 'PUT', raw, filename[0]);
    const targets = await selectByFlags(call, {
      args: force ? call.args : [],
      isValidated: fieldValidation !== 'Ignore',
    });
    const options = { dryRun, fieldValidation, fieldManager };
    const prepared = ({ object }: LoadedTarget) => withSavedConfig(object, saveConfig);
    if (force) {
      const found = await targets.load();
      await deleteFirst(call, found, propagation);
      for (const target of found)
        await print(await createObject(kubectl, target, prepared(target), options), 'replaced');
      if (found.length === 0) fail('no objects passed to replace');
      return;
    }
    await targets.visit(async (target) => {
      const object = prepared(target);
      const replaced =
        dryRun === 'client'
          ? object
          : await replaceObject(kubectl, target, object, { ...options, subresource }).catch(
              throwWithSource('replacing', target.source),
            );
      await print(replaced, 'replaced');
    });
  },
});

async function deleteFirst(
  { 'grace-period': gracePeriod, wait, timeout, output }: FlagValues<typeof replaceFlags>,
  { kubectl }: Call<typeof replaceFlags>,
  found: readonly LoadedTarget[],
  propagation: Propagation,
): Promise<void> {
  const isImmediate = gracePeriod === 0;
  const visitNames: Targets['visitNames'] = async (run) => {
    for (const target of found) await run(target);
    return found.length;
  };
  await deleteTargets(kubectl, visitNames, {
    gracePeriodSeconds: isImmediate ? 1 : gracePeriod,
    propagation,
    dryRun: 'none',
    ignoreNotFound: true,
    waitMs: isImmediate || wait ? timeout : undefined,
    onlyNames: output === 'name',
  });
  const endMs = kubectl.machine.clock.nowMs() + (timeout || deletionMsMax);
  for (const target of found) await followObject(kubectl, target, endMs, (object) => object === undefined);
}

function check(flags: Call<typeof replaceFlags>['flags'], dryRun: DryRun): void {
  const { force, raw } = flags;
  if (flags['grace-period'] >= 0 && !force) fail('--grace-period must have --force specified');
  if (flags.timeout !== 0 && !force) fail('--timeout must have --force specified');
  if (force && dryRun !== 'none') fail('--dry-run can not be used when --force is set');
  if (raw === '') return;
  checkRawFile(flags, true);
  if (flags.output !== '') fail('--raw and --output are mutually exclusive');
}
