import { byName, type Call, command } from '../../command-line/command.ts';
import { boolean, type FlagValues, readBy, text } from '../../../shared/index.ts';
import {
  checkRawFile,
  fieldManagerFlag,
  fileFlags,
  readValidation,
  requireFiles,
  saveConfigFlag,
  selectorFlag,
  validateFlag,
} from '../../command-line/object-flags.ts';
import { dryRunFlag, printFlags, type ResultPrinter } from '../../command-line/print-flags.ts';
import { recordFlag } from '../../command-line/record-flag.ts';
import { describeError, fail, throwWithSource, unmarked, usageError } from '../../errors.ts';
import { withLastApplied, withSavedConfig } from '../../resources/last-applied.ts';
import type { Targets } from '../../resources/select.ts';
import { type ChangeOptions, createObject } from '../../server/write-objects.ts';
import { sendRaw } from '../../server/raw.ts';
import { editObjects, objectHeader } from '../edit/edit-objects.ts';
import { configmap } from './configmap.ts';
import { deployment } from './deployment.ts';
import { generator } from './generator.ts';
import { ingress } from './ingress.ts';
import { cronjob, job } from './job-and-cronjob.ts';
import { poddisruptionbudget } from './poddisruptionbudget.ts';
import { priorityclass } from './priorityclass.ts';
import { quota } from './quota.ts';
import { clusterrolebinding, rolebinding } from './role-bindings.ts';
import { clusterrole, role } from './roles.ts';
import { secret } from './secret.ts';
import { service } from './service.ts';
import { token } from './token.ts';

const namespace = generator({
  name: 'namespace',
  aliases: ['ns'],
  summary: 'Create a namespace: a separate place for objects',
  usage: 'NAME [--dry-run=server|client|none]',
  examples: [['A room for tests', 'kubectl create namespace test']],
  flags: {},
  namespaced: false,
  make: (_flags, name) => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } }),
});

const serviceaccount = generator({
  name: 'serviceaccount',
  aliases: ['sa'],
  summary: 'Create a service account: a user name for pods',
  usage: 'NAME [--dry-run=server|client|none]',
  examples: [['An account for an app', 'kubectl create serviceaccount app']],
  flags: {},
  failure: 'failed to create serviceaccount:',
  make: (_flags, name) => ({ apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name } }),
});

const createFlags = {
  ...fileFlags,
  ...selectorFlag,
  ...printFlags,
  ...dryRunFlag,
  ...fieldManagerFlag('kubectl-create'),
  ...saveConfigFlag,
  ...validateFlag,
  ...recordFlag,
  edit: boolean('Edit the objects before they are created'),
  raw: text('Send the file to this path of the server as it is'),
  'windows-line-endings': boolean('With --edit: end lines as Windows does'),
  ...readBy({ editObjects, createEdited }),
};

export const create = command({
  name: 'create',
  summary: 'Create objects from a file or from stdin',
  usage: '-f FILENAME',
  examples: [
    ['Create the objects in a file', 'kubectl create -f pod.yaml'],
    ['What another command prints', 'cat pod.yaml | kubectl create -f -'],
    ['A deployment without a file', 'kubectl create deployment web --image=nginx'],
  ],
  flags: createFlags,
  appliesFiles: true,
  commands: byName([
    clusterrolebinding,
    clusterrole,
    configmap,
    cronjob,
    deployment,
    ingress,
    job,
    namespace,
    poddisruptionbudget,
    priorityclass,
    quota,
    role,
    rolebinding,
    secret,
    service,
    serviceaccount,
    token,
  ]),
  run: createFromFiles,
});

async function createFromFiles(
  call: Call<typeof createFlags>,
  {
    validate,
    raw,
    'field-manager': fieldManager,
    edit,
    'save-config': saveConfig,
    readDryRun,
    resultPrinter,
    selectByFlags,
    createEdited,
    recorded,
  }: FlagValues<typeof createFlags>,
): Promise<void> {
  const { kubectl, args, path } = call;
  if (args.length > 0) throw usageError(path, `Unexpected args: [${args.join(' ')}]`);
  const dryRun = readDryRun(kubectl);
  const fieldValidation = readValidation(validate);
  const print = await resultPrinter(kubectl, { dryRun });
  requireFiles(call.flags);
  if (raw !== '') return createRaw(call);
  const targets = await selectByFlags(call, {
    isValidated: fieldValidation !== 'Ignore',
  });
  const options = { dryRun, fieldValidation, fieldManager };
  if (edit) return createEdited(call, targets, options, print);
  const count = await targets.visit(async (target) => {
    const object = recorded(call, withSavedConfig(target.object, saveConfig));
    const created =
      dryRun === 'client'
        ? object
        : await createObject(kubectl, target, object, options).catch(throwWithSource('creating', target.source));
    await print(created, 'created');
  });
  if (count === 0) fail('no objects passed to create');
}

/** Opens the user's editor for each object and creates what comes back. */
async function createEdited(
  { 'save-config': saveConfig, editObjects, recorded }: FlagValues<typeof createFlags>,
  call: Call<typeof createFlags>,
  targets: Targets,
  options: ChangeOptions,
  print: ResultPrinter,
) {
  const { kubectl } = call;
  await targets.visit(async (target) => {
    await editObjects(call, [target], {
      header: objectHeader,
      isValidated: options.fieldValidation !== 'Ignore',
      async save(edited) {
        const object = recorded(call, saveConfig ? withLastApplied(edited) : edited);
        const created = await createObject(kubectl, target, object, options).catch((error: unknown) => {
          throw unmarked(describeError(error).text); // ends the session
        });
        await print(created, 'created');
      },
    });
  });
}

/** Kubernetes: CreateOptions.Validate. */
async function createRaw({ kubectl, flags, given }: Call<typeof createFlags>): Promise<void> {
  if (flags.edit) fail('--raw and --edit are mutually exclusive');
  checkRawFile(flags, true);
  if (flags.selector !== '') fail('--raw and --selector (-l) are mutually exclusive');
  if (given('output')) fail('--raw and --output are mutually exclusive');
  await sendRaw(kubectl, 'POST', flags.raw, flags.filename[0]);
}
