import type { Call } from '../../command-line/command.ts';
import { boolean, type FlagValues, integer, list, readBy, text } from '../../../shared/index.ts';
import { selectorFlag } from '../../command-line/object-flags.ts';
import { printFlags } from '../../command-line/print-flags.ts';
import { selectByFlags, type Selection, type Targets } from '../../resources/select.ts';

/** The flags of `get`. */
export const getFlags = {
  ...printFlags,
  ...selectorFlag,
  'all-namespaces': boolean('Objects of all namespaces', { short: 'A' }),
  'at-revision': integer('Objects as they were at this revision of the store', { default: 0 }),
  'chunk-size': integer('Read long lists in parts of this size; 0 reads them as a whole', { default: 500 }),
  'field-selector': text('Only objects whose fields have these values, e.g. status.phase=Running'),
  filename: list('The objects that these files name', { short: 'f', completes: 'file' }),
  'ignore-not-found': boolean('Ignore objects that don’t exist'),
  kustomize: text('The objects of this kustomization', { short: 'k', completes: 'file' }),
  'label-columns': list('Add a column for each of these labels', { short: 'L' }),
  'no-headers': boolean('Print no headers'),
  output: text(
    'json, yaml, name, wide, jsonpath=…, jsonpath-as-json=…, jsonpath-file=…, go-template=…, go-template-file=…, custom-columns=…, custom-columns-file=…',
    { short: 'o', completes: 'output' },
  ),
  'output-watch-events': boolean('With -w, print what happened to each object'),
  raw: text('Ask for this path and print the answer as it is'),
  recursive: boolean('Also read the folders inside of folders', { short: 'R' }),
  'server-print': boolean('The server makes the table', { default: true }),
  'show-kind': boolean('Print the type before each name'),
  'show-labels': boolean('A column with all labels'),
  'sort-by': text('Sort by this field, e.g. .metadata.creationTimestamp'),
  subresource: text('Ask for this part of the object, e.g. status or scale'),
  watch: boolean('Keep watching, and print changes', { short: 'w' }),
  'watch-only': boolean('Don’t print existing objects, only changes'),
  ...readBy({ selectByFlags, selectShown }),
};

export type GetFlags = typeof getFlags;

/** Finds the objects that `get` shows. Each page of a list is one target. */
function selectShown(
  {
    subresource,
    'at-revision': atRevision,
    'sort-by': sortBy,
    'chunk-size': chunkSize,
    selectByFlags,
  }: FlagValues<GetFlags>,
  call: Call<GetFlags>,
  changes: Partial<Selection>,
): Promise<Targets> {
  return selectByFlags(call, {
    subresource,
    atRevision,
    chunkSize: sortBy === '' ? chunkSize : 0,
    typeMeansAll: true,
    latest: true,
    wholeLists: true,
    ...changes,
  });
}

/** True if the output is a table for people, not data for programs. */
export const isTable = ({ output, template }: FlagValues<GetFlags>): boolean =>
  output === 'wide' || (output === '' && template === '');
