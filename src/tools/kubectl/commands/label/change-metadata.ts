import type { KubernetesObject } from '../../../../kubernetes/api/index.ts';
import type { Call } from '../../command-line/command.ts';
import { boolean, type FlagValues, readBy, text } from '../../../shared/index.ts';
import {
  allAndSelector,
  fieldManagerFlag,
  fileFlags,
  hasFiles,
  localAndServer,
  noResources,
  selectorFlag,
} from '../../command-line/object-flags.ts';
import type { MapChanges } from '../../command-line/pairs.ts';
import { dryRunFlag, printFlags } from '../../command-line/print-flags.ts';
import { recordFlag } from '../../command-line/record-flag.ts';
import { fail } from '../../errors.ts';
import { onlyFiles } from '../../resources/select.ts';
import { patchObject, patchTypes } from '../../server/write-objects.ts';

/** The flags that `label` and `annotate` share. */
export const metadataFlags = (verb: 'label' | 'annotate') => ({
  ...fileFlags,
  ...selectorFlag,
  ...printFlags,
  ...dryRunFlag,
  ...recordFlag,
  ...fieldManagerFlag(`kubectl-${verb}`),
  all: boolean('All objects of the types, in the namespace'),
  'all-namespaces': boolean('In all namespaces', { short: 'A' }),
  'field-selector': text('Only objects whose fields have these values, e.g. status.phase=Running'),
  list: boolean(verb === 'label' ? 'List the labels' : 'List the annotations'),
  local: boolean('Change the file’s objects and print them, without a server'),
  overwrite: boolean('Overwrite existing values'),
  'resource-version': text('Only change the object if it has this version'),
  ...readBy({ changeMetadata }),
});

/** Labels or annotations: how `label` and `annotate` check and report a change. */
export interface MetadataMap {
  readonly field: 'labels' | 'annotations';
  /** The word for a file in upstream's errors. */
  readonly file: string;
  /** Throws if existing values would be overwritten. */
  checkOverwrites(before: Values, set: Values): void;
  /** The word that reports the change, e.g. `labeled`. */
  operationOf(before: KubernetesObject, after: KubernetesObject, overwrites: boolean): string;
}

type Values = Readonly<Record<string, string>>;

/** Changes the labels or annotations of all selected objects. Kubernetes: kubectl/pkg/cmd/label and annotate. */
async function changeMetadata(
  {
    'resource-version': resourceVersion,
    list,
    local,
    'field-manager': fieldManager,
    overwrite,
    record,
    readDryRun,
    selectByFlags,
    resultPrinter,
    recorded,
  }: FlagValues<ReturnType<typeof metadataFlags>>,
  call: Call<ReturnType<typeof metadataFlags>>,
  map: MetadataMap,
  resources: readonly string[],
  { set, remove }: MapChanges,
): Promise<void> {
  const { kubectl } = call;
  const { field } = map;
  const dryRun = readDryRun(kubectl);
  check(call.flags, resources, map);
  if (Object.keys(set).length + remove.length === 0 && !list)
    fail(`at least one ${field.slice(0, -1)} update is required`);
  const targets = await selectByFlags(call, { args: resources, ...(local ? onlyFiles : { latest: true }) });
  if (!targets.isSingle && resourceVersion !== '') fail('--resource-version may only be used with a single resource');
  const print = await resultPrinter(kubectl, { dryRun });
  const options = { dryRun, fieldManager };
  const isOnlyShown = dryRun === 'client' || local || list;
  await targets.visit(async (target) => {
    const { object } = target;
    const before = object.metadata[field] ?? {};
    if (!isOnlyShown && field === 'labels')
      for (const key of remove)
        if (!Object.hasOwn(before, key)) await kubectl.print(`label ${JSON.stringify(key)} not found.`);
    if (!overwrite) map.checkOverwrites(before, set);
    const entries = Object.entries({ ...before, ...set }).filter(([key]) => !remove.includes(key));
    const version = resourceVersion === '' ? {} : { resourceVersion };
    const after = recorded(call, {
      ...object,
      metadata: { ...object.metadata, ...version, [field]: Object.fromEntries(entries) },
    });
    const gone = remove.filter((key) => Object.hasOwn(before, key)).map((key) => [key, null]);
    const changes = { [field]: { ...set, ...Object.fromEntries(gone) } };
    const annotations = record ? { annotations: { ...after.metadata.annotations, ...changes['annotations'] } } : {};
    const patch = { metadata: { ...changes, ...annotations, ...version } };
    const changed = isOnlyShown ? after : await patchObject(kubectl, target, patchTypes.merge, patch, options);
    if (!list) return print(field === 'labels' ? after : changed, map.operationOf(object, after, overwrite));
    if (!targets.isSingle)
      await kubectl.print(`Listing ${field} for ${target.mapping.kind}.${target.mapping.group}/${target.name}:`);
    for (const [key, value] of entries.sort(([a], [b]) => (a < b ? -1 : 1)))
      await kubectl.print(`${targets.isSingle ? '' : ' '}${key}=${value}`);
  });
}

type FlagsOfCall = Call<ReturnType<typeof metadataFlags>>['flags'];

function check(flags: FlagsOfCall, resources: readonly string[], { file }: MetadataMap): void {
  if (flags.list && flags.output !== '') fail('--list and --output may not be specified together');
  if (flags.all && flags.selector !== '') fail(allAndSelector);
  if (flags.all && flags['field-selector'] !== '') fail('cannot set --all and --field-selector at the same time');
  if (flags.local && flags['dry-run'] === 'server') fail(localAndServer);
  if (flags.local && resources.length > 0)
    fail(`can only use local files by -f ${file}.yaml or --filename=${file}.json when --local=true is set`);
  if (flags.local && !hasFiles(flags))
    fail(`one or more files must be specified as -f ${file}.yaml or --filename=${file}.json`);
  if (resources.length === 0 && !hasFiles(flags)) fail(noResources);
}
