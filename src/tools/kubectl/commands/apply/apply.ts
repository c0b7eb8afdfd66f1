import type { KubernetesObject } from '../../../../kubernetes/api/index.ts';
import { byName, type Call, command } from '../../command-line/command.ts';
import { boolean, noEffect, text, texts } from '../../../shared/index.ts';
import {
  allAndSelector,
  fieldManagerFlag,
  readValidation,
  requireFiles,
  selectorFlag,
  validateFlag,
} from '../../command-line/object-flags.ts';
import { dryRunFlag, printFlags } from '../../command-line/print-flags.ts';
import { recordFlag } from '../../command-line/record-flag.ts';
import { fail, isAboutLab, throwErrors, usageError } from '../../errors.ts';
import type { DryRun } from '../../printers/name.ts';
import type { LoadedTarget } from '../../resources/select.ts';
import { deleteObject } from '../../server/write-objects.ts';
import { deletionFlags, readCascade } from '../delete/delete-flags.ts';
import { applyOnClient } from './client-side.ts';
import { createAhead, createdInRowMin, unorderedRunAt } from './create-ahead.ts';
import { editLastApplied } from './edit-last-applied.ts';
import { setLastApplied, viewLastApplied } from './last-applied.ts';
import { findPruned, readAllowlist } from './prune.ts';
import { applyOnServer } from './server-side.ts';

const applyFlags = {
  ...deletionFlags,
  ...dryRunFlag,
  ...fieldManagerFlag('kubectl-client-side-apply'),
  ...printFlags,
  ...recordFlag,
  ...selectorFlag,
  ...validateFlag,
  all: boolean('With --prune: search all objects, with any labels'),
  force: boolean('Delete and create objects again if they can’t be changed'),
  'force-conflicts': boolean('With --server-side: take over fields that other managers own'),
  'openapi-patch': noEffect(boolean('patches are made with the built-in schemas', { default: true })),
  overwrite: boolean('Overwrite values that others have changed', { default: true }),
  prune: boolean('Delete objects that were applied earlier and are no longer in the files; needs -l or --all'),
  'prune-allowlist': texts('With --prune: only these kinds, each as group/version/Kind; core/v1/ConfigMap'),
  'server-side': boolean('Let the server merge the files into the objects'),
  subresource: text('With --server-side: change this part of the object, e.g. status'),
  wait: noEffect(boolean('as in the real kubectl, --force always waits and --prune never does')),
};

type ApplyCall = Call<typeof applyFlags>;

export const apply = command({
  name: 'apply',
  summary: 'Create or change objects as files describe them',
  usage: '(-f FILENAME | -k DIRECTORY)',
  description:
    'Creates objects that do not exist, and changes those that do. If you remove a field from the file later, it is removed from the object too. Fields that others have set stay.',
  examples: [
    ['Create or change what a file describes', 'kubectl apply -f web.yaml'],
    ['All files of a folder', 'kubectl apply -f manifests/'],
    ['See what the server would make of it', 'kubectl apply -f web.yaml --dry-run=server -o yaml'],
    ['From another command', 'cat web.yaml | kubectl apply -f -'],
    ['Delete what is no longer in the files', 'kubectl apply -f manifests/ --prune -l app=web'],
  ],
  flags: applyFlags,
  appliesFiles: true,
  commands: byName([editLastApplied, setLastApplied, viewLastApplied]),
  async run(
    call,
    {
      'grace-period': gracePeriodSeconds,
      cascade,
      validate,
      prune,
      'prune-allowlist': pruneAllowlist,
      output,
      force: isForced,
      timeout,
      'server-side': serverSide,
      'field-manager': givenManager,
      'force-conflicts': forceConflicts,
      subresource,
      overwrite,
      selector,
      readDryRun,
      resultPrinter,
      selectByFlags,
      recorded,
    },
  ) {
    const { kubectl, args } = call;
    if (args.length > 0) throw usageError(call.path, `Unexpected args: [${args.join(' ')}]`);
    const dryRun = readDryRun(kubectl);
    const propagation = await readCascade(kubectl, cascade);
    requireFiles(call.flags);
    const fieldValidation = readValidation(validate);
    const allowlist = prune ? await readAllowlist(kubectl, pruneAllowlist) : [];
    check(call.flags, dryRun);
    const print = await resultPrinter(kubectl, { dryRun });
    const printsAtOnce = output === '' || output === 'name';
    // Objects that can be read are applied even if other files are broken. --all is only for pruning.
    const selected = await selectByFlags(call, {
      all: false,
      isValidated: fieldValidation !== 'Ignore',
    });
    const { found: targets, error } = await selected.collect();
    const errors: unknown[] = error === undefined ? [] : [error];
    if (targets.length === 0 && errors.length === 0) fail('no objects passed to apply');

    const force = isForced ? { gracePeriodSeconds, propagation, timeoutMs: timeout } : undefined;
    const fieldManager = serverSide && !call.given('field-manager') ? 'kubectl' : givenManager;
    const options = { dryRun, fieldManager, fieldValidation };
    const serverOptions = { ...options, force: forceConflicts, subresource };
    const done: KubernetesObject[] = [];
    const withRecord = (found: LoadedTarget): LoadedTarget => ({ ...found, object: recorded(call, found.object) });
    let ahead: (KubernetesObject | undefined)[] = [];
    let createdInRow = 0;
    for (const [index, found] of targets.entries()) {
      if (ahead.length === 0 && createdInRow >= createdInRowMin && dryRun === 'none')
        ahead = [...(await createAhead(kubectl, unorderedRunAt(targets, index).map(withRecord), options))];
      const created = ahead.shift();
      if (created === undefined && isAboutLab(errors.at(-1))) continue;
      try {
        const target = withRecord(found);
        const { generateName } = target.object.metadata;
        if (target.name === '' && generateName) fail(`from ${generateName}: cannot use generate name with apply`);
        const { object, operation } = created
          ? { object: created, operation: 'created' }
          : serverSide
            ? await applyOnServer(kubectl, target, serverOptions)
            : await applyOnClient(kubectl, target, { ...options, overwrite }, force);
        createdInRow = operation === 'created' ? createdInRow + 1 : 0;
        done.push(object);
        kubectl.appliedFiles?.addApplied(found, object);
        if (printsAtOnce) await print(object, operation);
      } catch (error) {
        createdInRow = 0;
        errors.push(error);
        kubectl.appliedFiles?.addRefusal(found, error);
      }
    }
    throwErrors(errors);
    if (!printsAtOnce)
      await print(done.length === 1 ? done[0] : { apiVersion: 'v1', kind: 'List', metadata: {}, items: done }, '');
    if (!prune) return;
    const namespaces = new Set([
      ...(kubectl.isNamespaceGiven ? [kubectl.namespace] : []),
      ...targets.filter(({ mapping }) => mapping.namespaced).map(({ namespace }) => namespace),
    ]);
    const kept = new Set(done.map(({ metadata }) => metadata.uid));
    for await (const target of findPruned(kubectl, { allowlist, namespaces, labelSelector: selector, kept })) {
      if (dryRun !== 'client') await deleteObject(kubectl, target, gracePeriodSeconds, propagation, dryRun);
      await print(target.object, 'pruned');
    }
  },
});

function check(flags: ApplyCall['flags'], dryRun: DryRun): void {
  const isServerSide = flags['server-side'];
  if (flags['force-conflicts'] && !isServerSide) fail('--force-conflicts only works with --server-side');
  if (dryRun === 'client' && isServerSide)
    fail("--dry-run=client doesn't work with --server-side (did you mean --dry-run=server instead?)");
  if (isServerSide && flags.force) fail('--force cannot be used with --server-side');
  if (dryRun === 'server' && flags.force) fail('--dry-run=server cannot be used with --force');
  if (flags.all && flags.selector !== '') fail(allAndSelector);
  if (flags.prune) {
    if (flags.force) fail('--force cannot be used with --prune');
    if (!flags.all && flags.selector === '')
      fail(
        'all resources selected for prune without explicitly passing --all. To prune all resources, pass the --all flag. If you did not mean to prune all resources, specify a label selector',
      );
    if (isServerSide) fail("--prune is in alpha and doesn't currently work on objects created by server-side apply");
  }
  if (flags.subresource !== '' && !isServerSide) fail('--subresource can only be specified for --server-side');
}
