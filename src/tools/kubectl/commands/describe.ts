import { hasReason } from '../../../kubernetes/api/index.ts';
import { messageOf } from '../../../base/index.ts';
import { type Call, command } from '../command-line/command.ts';
import { boolean, integer, readBy } from '../../shared/index.ts';
import { fileFlags, hasFiles, selectorFlag } from '../command-line/object-flags.ts';
import { describeObject } from '../describe/describe-object.ts';
import { fail, throwErrors } from '../errors.ts';
import type { LoadedTarget, Selection } from '../resources/select.ts';
import { pastTransport } from '../server/at-revision.ts';

const describeFlags = {
  ...fileFlags,
  ...selectorFlag,
  'all-namespaces': boolean('Objects of all namespaces', { short: 'A' }),
  'at-revision': integer('Objects as they were at this revision of the store', { default: 0 }),
  'chunk-size': integer('Read long lists in parts of this size; 0 reads them as a whole', { default: 500 }),
  'show-events': boolean('Print what happened to the object', { default: true }),
  ...readBy({ find, textOf, describeByPrefix }),
};

type DescribeCall = Call<typeof describeFlags>;

export const describe = command({
  name: 'describe',
  meantBy: ['inspect'],
  summary: 'Show details of objects, with their events',
  usage: '(-f FILENAME | TYPE [NAME_PREFIX | -l label] | TYPE/NAME)',
  completes: 'resource',
  examples: [
    ['A node', 'kubectl describe nodes node-1'],
    ['A pod', 'kubectl describe pods/web'],
    ['All pods of the namespace', 'kubectl describe pods'],
    ['Pods with a label', 'kubectl describe pods -l app=web'],
    ['All pods whose names begin with web', 'kubectl describe pods web'],
    ['The objects in a file', 'kubectl describe -f web.yaml'],
  ],
  flags: describeFlags,
  async run(call, { 'all-namespaces': allNamespaces, find, describeByPrefix, textOf }) {
    const { kubectl, args } = call;
    if (args.length === 0 && !hasFiles(call.flags))
      fail(
        'You must specify the type of resource to describe. Use "kubectl api-resources" for a complete list of supported resources.',
      );
    const { found, error } = await find(call);
    if (args.length === 2 && hasReason(error, 'NotFound')) return describeByPrefix(call, error);
    const errors: unknown[] = error === undefined ? [] : [error];
    const told = new Set<string>();
    let separator = '';
    for (const target of found) {
      try {
        await kubectl.write(`${separator}${await textOf(call, target)}`);
        separator = '\n\n';
      } catch (failure) {
        if (!told.has(messageOf(failure))) errors.push(failure);
        told.add(messageOf(failure));
      }
    }
    if (found.length === 0 && errors.length === 0)
      await kubectl.tell(
        allNamespaces ? 'No resources found' : `No resources found in ${kubectl.namespace} namespace.`,
      );
    throwErrors(errors);
  },
});

/** Reads the objects. Returns those that could be read, and the errors of the others. */
async function find(
  { 'chunk-size': chunkSize, 'at-revision': atRevision, selectByFlags }: DescribeCall['flags'],
  call: DescribeCall,
  changes: Partial<Selection> = {},
) {
  return (await selectByFlags(call, { chunkSize, atRevision, typeMeansAll: true, latest: true, ...changes })).collect();
}

function textOf(
  { 'at-revision': atRevision, 'show-events': showEvents, 'chunk-size': chunkSize }: DescribeCall['flags'],
  { kubectl }: DescribeCall,
  { object, mapping }: LoadedTarget,
): Promise<string> {
  return describeObject(object, mapping, {
    transport: atRevision > 0 ? pastTransport(kubectl.api.transport, atRevision) : kubectl.api.transport,
    nowMs: () => kubectl.api.nowMs(),
    showEvents: showEvents && atRevision === 0, // the past has no events
    chunkSize,
    translateServerTexts: kubectl.machine.output.translateServerTexts,
  });
}

/** If no object has this name, describes all objects whose names begin with it. */
async function describeByPrefix(
  { find, textOf }: DescribeCall['flags'],
  call: DescribeCall,
  notFound: unknown,
): Promise<void> {
  const [type = '', prefix = ''] = call.args;
  const { found, error } = await find(call, { args: [type], labelSelector: '', allNamespaces: false });
  if (error !== undefined) throw error;
  const matching = found.filter(({ name }) => name.startsWith(prefix));
  if (matching.length === 0) throw notFound;
  for (const target of matching) await call.kubectl.write(`${await textOf(call, target)}\n`);
}
