import type { KubernetesObject } from '../../../../kubernetes/api/index.ts';
import { type Call, command } from '../../command-line/command.ts';
import { boolean, type FlagValues, integer, noEffect, readBy, texts } from '../../../shared/index.ts';
import { fieldManagerFlag, fileFlags, requireFiles, selectorFlag } from '../../command-line/object-flags.ts';
import { allowNotFound, CommandError, describeError, fail, usageError } from '../../errors.ts';
import type { Kubectl } from '../../kubectl.ts';
import { toCompactJson, toYaml } from '../../../../formats/index.ts';
import { configurationOf } from '../../resources/last-applied.ts';
import type { LoadedTarget } from '../../resources/select.ts';
import { type ChangeOptions, createObject, patchObject, placePath } from '../../server/write-objects.ts';
import { warnIfDeleting } from '../apply/client-side.ts';
import { applyPatch } from '../apply/patcher.ts';
import { findPruned, readAllowlist } from '../apply/prune.ts';
import { withoutManagedFields } from '../edit/edit-objects.ts';
import { maskSecrets } from './mask-secrets.ts';
import { runDiff } from './run-diff.ts';

const diffFlags = {
  ...fieldManagerFlag('kubectl-client-side-apply'),
  ...fileFlags,
  ...selectorFlag,
  concurrency: noEffect(integer('objects are compared one by one, with the same result', { default: 1 })),
  'force-conflicts': boolean('With --server-side: take over fields that other managers own'),
  prune: boolean('Show what `apply --prune` would delete too'),
  'prune-allowlist': texts('With --prune: only these kinds, each as group/version/Kind'),
  'server-side': boolean('Compare with what server-side apply would make'),
  'show-managed-fields': boolean('Compare managedFields too'),
  ...readBy({ compare }),
};

export const diff = command({
  name: 'diff',
  summary: 'Show what applying files would change',
  usage: '-f FILENAME',
  description:
    'The exit code is 0 if nothing would change, 1 if something would change, and higher after an error. Set KUBECTL_EXTERNAL_DIFF to use another program than diff.',
  examples: [['What would change', 'kubectl diff -f web.yaml']],
  flags: diffFlags,
  flagError: (path, message) => new CommandError(usageError(path, message).message, { exitCode: 2 }),
  async run(call, { compare }) {
    try {
      return await compare(call);
    } catch (error) {
      // 1 means that there are differences.
      const { text, exitCode } = describeError(error);
      throw new CommandError(text, { exitCode: exitCode + 1, standsAlone: true });
    }
  },
});

async function compare(
  {
    'server-side': isServerSide,
    'force-conflicts': forceConflicts,
    prune,
    'prune-allowlist': pruneAllowlist,
    'field-manager': fieldManager,
    'show-managed-fields': showManagedFields,
    selector,
    selectByFlags,
  }: FlagValues<typeof diffFlags>,
  call: Call<typeof diffFlags>,
): Promise<number> {
  const { kubectl, args } = call;
  if (args.length > 0) throw usageError(call.path, `Unexpected args: [${args.join(' ')}]`);
  requireFiles(call.flags);
  if (forceConflicts && !isServerSide) fail('--force-conflicts only works with --server-side');
  const allowlist = prune ? await readAllowlist(kubectl, pruneAllowlist) : [];
  const found = await selectByFlags(call, { continueOnError: false });
  const options = {
    dryRun: 'server',
    fieldManager: isServerSide && !call.given('field-manager') ? 'kubectl' : fieldManager,
  } as const;
  const shown = (object: KubernetesObject) => (showManagedFields ? object : withoutManagedFields(object));
  const live = new Map<string, string>();
  const merged = new Map<string, string>();
  const kept = new Set<string>();
  const namespaces = new Set<string>();
  await found.visit(async (target) => {
    const before = await kubectl.api.get(placePath(target)).catch(allowNotFound);
    if (before !== undefined) kept.add(before.metadata.uid);
    namespaces.add(target.namespace);
    const after = isServerSide
      ? await patchObject(kubectl, target, 'application/apply-patch+yaml', toCompactJson(target.object), {
          ...options,
          force: forceConflicts,
        })
      : await mergedWith(kubectl, target, before, options);
    const [from, to] = maskSecrets(before === undefined ? undefined : shown(before), shown(after));
    live.set(fileName(target), from === undefined ? textOfMissing(after) : toYaml(from));
    merged.set(fileName(target), toYaml(to));
    if (before !== undefined) await warnIfDeleting(kubectl, before);
  });
  if (prune)
    for await (const target of findPruned(kubectl, { allowlist, namespaces, labelSelector: selector, kept }))
      live.set(fileName(target), toYaml(shown(target.object)));
  return runDiff(kubectl, live, merged);
}

/** The object that client-side apply would make. The server computes it in a dry run. */
async function mergedWith(
  kubectl: Kubectl,
  target: LoadedTarget,
  before: KubernetesObject | undefined,
  options: ChangeOptions,
): Promise<KubernetesObject> {
  if (before === undefined) return createObject(kubectl, target, target.object, options);
  const modified = JSON.parse(configurationOf(target.object)) as KubernetesObject;
  return (await applyPatch(kubectl, target, before, modified, options)) ?? before;
}

/** The text for an object that does not exist yet. For a Secret, upstream writes null. */
const textOfMissing = ({ apiVersion, kind }: KubernetesObject): string =>
  apiVersion === 'v1' && kind === 'Secret' ? 'null\n' : '';

const fileName = ({ mapping: { group, version, kind }, namespace, name }: LoadedTarget): string =>
  `${group === '' ? '' : `${group}.`}${version}.${kind}.${namespace}.${name}`;
