import { decodeText } from '../../../../base/index.ts';
import { type Call, command } from '../../command-line/command.ts';
import { boolean, type FlagValues, readBy, text } from '../../../shared/index.ts';
import { checkRawFile, selectorFlag } from '../../command-line/object-flags.ts';
import { dryRunFlag } from '../../command-line/print-flags.ts';
import { fail, throwUnlessIgnored } from '../../errors.ts';
import type { Kubectl } from '../../kubectl.ts';
import type { NamedTarget, Targets } from '../../resources/select.ts';
import { sendRaw } from '../../server/raw.ts';
import { deletionFlags, readCascade } from './delete-flags.ts';
import { deleteTargets, titleOf } from './delete-targets.ts';

const deleteFlags = {
  ...deletionFlags,
  ...selectorFlag,
  ...dryRunFlag,
  all: boolean('All objects of the types, in the namespace'),
  'all-namespaces': boolean('In all namespaces', { short: 'A' }),
  'field-selector': text('Only objects whose fields have these values, e.g. status.phase=Failed'),
  'ignore-not-found': boolean('Ignore objects that don’t exist; default with --all and -l'),
  interactive: boolean('Ask before deleting', { short: 'i' }),
  now: boolean('Give containers one second to stop'),
  output: text('name: print only the names', { short: 'o' }),
  raw: text('Send DELETE to this path'),
  wait: boolean('Wait until the objects are gone', { default: true }),
  ...readBy({ gracePeriodOf }),
};

export const deleteCommand = command({
  name: 'delete',
  meantBy: ['rm', 'remove', 'stop', 'kill'],
  summary: 'Delete objects by file, by name or by label',
  usage: '([-f FILENAME] | [-k DIRECTORY] | TYPE [(NAME | -l label | --all)])',
  completes: 'resource',
  examples: [
    ['Delete a pod', 'kubectl delete pod web'],
    ['Delete what a file creates', 'kubectl delete -f web.yaml'],
    ['Delete pods and services with a label', 'kubectl delete pods,services -l app=web'],
    ['Delete all pods of the namespace, after a question', 'kubectl delete pods --all --interactive'],
    ['Delete a pod whose node is dead', 'kubectl delete pod web --force'],
    ['Delete a Deployment but keep its pods', 'kubectl delete deployment web --cascade=orphan'],
  ],
  flags: deleteFlags,
  async run(
    call,
    {
      cascade,
      raw,
      output,
      force,
      all,
      selector,
      'field-selector': fieldSelector,
      'ignore-not-found': ignoresMissing,
      interactive,
      wait,
      timeout,
      gracePeriodOf,
      readDryRun,
      selectByFlags,
    },
  ) {
    const { kubectl } = call;
    const propagation = await readCascade(kubectl, cascade);
    const gracePeriodSeconds = gracePeriodOf();
    const dryRun = readDryRun(kubectl);
    const targets = raw === '' ? await selectByFlags(call) : undefined;
    if (output !== '' && output !== 'name') fail(`unexpected -o output mode: ${output}. We only support '-o name'`);
    if (force && gracePeriodSeconds > 0) fail('--force and --grace-period greater than 0 cannot be specified together');
    if (force)
      await kubectl.warn(
        'Immediate deletion does not wait for confirmation that the running resource has been terminated. The resource may continue to run on the cluster indefinitely.',
      );
    if (targets === undefined) return deleteRaw(call);
    const isMany = all || selector !== '' || fieldSelector !== '';
    const ignoreNotFound = call.given('ignore-not-found') ? ignoresMissing : isMany;
    let asked: ReadonlySet<string> | undefined;
    if (interactive) {
      asked = await ask(kubectl, targets, ignoreNotFound);
      if (asked === undefined) return;
    }
    const { visitNames } = asked === undefined ? targets : await selectByFlags(call);
    await deleteTargets(kubectl, visitNames, {
      gracePeriodSeconds,
      propagation,
      dryRun,
      ignoreNotFound,
      waitMs: wait ? timeout : undefined,
      onlyNames: output === 'name',
      ...(asked === undefined ? {} : { isWanted: (target: NamedTarget) => asked.has(keyOf(target)) }),
    });
  },
});

function gracePeriodOf({ 'grace-period': seconds, now, force }: FlagValues<typeof deleteFlags>): number {
  if (now) return seconds === -1 ? 1 : fail('--now and --grace-period cannot be specified together');
  // --grace-period=0 alone must not lose data by accident, so it counts as 1. Only --force allows 0.
  if (seconds === 0 && !force) return 1;
  return force && seconds < 0 ? 0 : seconds;
}

async function deleteRaw({ kubectl, flags }: Call<typeof deleteFlags>): Promise<void> {
  if (flags.interactive) fail('--interactive can not be used with --raw');
  checkRawFile(flags, false);
  if (flags.output !== '') fail('--raw and --output are mutually exclusive');
  await sendRaw(kubectl, 'DELETE', flags.raw, flags.filename[0]);
}

const keyOf = ({ mapping, namespace, name }: NamedTarget) =>
  `${mapping.resource}.${mapping.group}/${namespace}/${name}`;

/** Shows what would be deleted, and asks the user. Resolves with undefined if nothing is to be deleted. */
async function ask(
  kubectl: Kubectl,
  targets: Targets,
  ignoreNotFound: boolean,
): Promise<ReadonlySet<string> | undefined> {
  const found: NamedTarget[] = [];
  await targets
    .visitNames(async (target) => found.push(target))
    .catch((error) => throwUnlessIgnored(error, ignoreNotFound));
  if (found.length === 0) return void (await kubectl.print('No resources found'));
  await kubectl.print(`You are about to delete the following ${found.length} resource(s):`);
  for (const target of found) await kubectl.print(titleOf(target, '/'));
  await kubectl.write('Do you want to continue? (y/N): ');
  let answer = '';
  for await (const chunk of kubectl.machine.input.chunks()) {
    answer += decodeText(chunk);
    if (/\S\s/.test(answer)) break;
  }
  if (answer.trim().split(/\s/)[0]?.toLowerCase() === 'y') return new Set(found.map(keyOf));
  return void (await kubectl.print('deletion is cancelled'));
}
