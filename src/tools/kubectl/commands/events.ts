import { apiVersionOf, type Event } from '../../../kubernetes/api/index.ts';
import { command } from '../command-line/command.ts';
import { boolean, integer, list, text } from '../../shared/index.ts';
import { printFlags } from '../command-line/print-flags.ts';
import { eventAge } from '../describe/events.ts';
import { fail, unmarked } from '../errors.ts';
import { escapeTerminal, tableColumns, TabWriter } from '../../../formats/index.ts';
import { splitPair } from '../resources/arguments.ts';
import { listPages } from '../server/list-pages.ts';
import type { Mapper } from '../server/mapper.ts';
import { pathOf } from '../server/mapping.ts';

export const events = command({
  name: 'events',
  summary: 'Show events, the newest last',
  usage: '[(-o|--output=)json|yaml|name|…] [--for TYPE/NAME] [--watch] [--types=Normal,Warning]',
  examples: [
    ['What happened in the namespace', 'kubectl events'],
    ['Events of one pod, then new ones as they happen', 'kubectl events --for pod/web --watch'],
    ['Only warnings, in all namespaces', 'kubectl events -A --types=Warning'],
  ],
  flags: {
    ...printFlags,
    'all-namespaces': boolean('Events of all namespaces', { short: 'A' }),
    'chunk-size': integer('Read long lists in parts of this size; 0 reads them as a whole', { default: 500 }),
    for: text('Only events about this object, e.g. pod/web'),
    'no-headers': boolean('Print no headers'),
    types: list('Only events of these types: Normal, Warning'),
    watch: boolean('Keep watching, and print new events', { short: 'w' }),
  },
  async run(
    { kubectl },
    {
      'all-namespaces': withNamespace,
      'chunk-size': chunkSize,
      for: subject,
      output,
      template,
      types: givenTypes,
      'no-headers': noHeaders,
      watch,
      resultPrinter,
    },
  ) {
    const { onInterrupt } = kubectl.machine;
    const fieldSelector = subject === '' ? '' : await selectorFor(kubectl.mapper, subject);
    const print = output === '' && template === '' ? undefined : await resultPrinter(kubectl);
    const types = new Set(givenTypes.map((type) => type.toLowerCase()));
    for (const type of types) if (type !== 'normal' && type !== 'warning') fail('valid --types are Normal or Warning');
    const isWanted = ({ type }: Event) => types.size === 0 || types.has((type ?? '').toLowerCase());
    const table = new TabWriter(tableColumns);
    let hasHeaders = noHeaders;
    const show = async (items: readonly Event[]) => {
      if (!hasHeaders) table.write(`${withNamespace ? 'NAMESPACE\t' : ''}LAST SEEN\tTYPE\tREASON\tOBJECT\tMESSAGE\n`);
      hasHeaders = true;
      for (const event of items) {
        const { type, reason, message, involvedObject, metadata } = event;
        const cells = [
          type,
          reason,
          `${involvedObject.kind ?? ''}/${involvedObject.name ?? ''}`,
          (message ?? '').trim(),
        ];
        const lead = withNamespace ? [metadata.namespace] : [];
        table.row([...lead, eventAge(event, kubectl.api.nowMs()), ...cells.map((cell) => escapeTerminal(cell ?? ''))]);
      }
      await kubectl.relay(table.flush(), 'server');
    };

    const mapping = await kubectl.mapper.ofArgument('events');
    const namespace = withNamespace ? '' : kubectl.namespace;
    if (watch) {
      const stop = new AbortController();
      const interrupt = onInterrupt(() => stop.abort());
      const query = { fieldSelector: fieldSelector || undefined };
      for await (const { type, object } of kubectl.api.watch(pathOf(mapping, namespace), {
        query,
        signal: stop.signal,
      })) {
        const event = object as Event;
        if ((type !== 'ADDED' && type !== 'MODIFIED') || !isWanted(event)) continue;
        await (print === undefined ? show([event]) : print(object, ''));
      }
      interrupt.dispose();
      return;
    }
    const found: Event[] = [];
    for await (const { items } of listPages(kubectl, mapping, namespace, { fieldSelector, chunkSize }))
      found.push(...(items as readonly Event[]).filter(isWanted));
    if (found.length === 0)
      return kubectl.tell(withNamespace ? 'No events found.' : `No events found in ${kubectl.namespace} namespace.`);
    const sorted = found.toSorted((a, b) => (timeOf(a) < timeOf(b) ? -1 : timeOf(a) > timeOf(b) ? 1 : 0));
    if (print === undefined) await show(sorted);
    else {
      const items = sorted.map((event) => ({ kind: 'Event', apiVersion: 'v1', eventTime: null, ...event }));
      await print({ kind: 'EventList', apiVersion: 'v1', metadata: {}, items }, '');
    }
  },
});

const timeOf = ({ series, lastTimestamp, eventTime }: Event): string =>
  (series ? series.lastObservedTime : lastTimestamp || eventTime) ?? '';

/** The field selector for events about an object. Kubernetes: decodeResourceTypeName. */
async function selectorFor(mapper: Mapper, subject: string): Promise<string> {
  if (!subject.includes('/')) fail('--for must be in resource/name form');
  const { type, name } = splitPair(subject);
  const mapping = await mapper.ofArgument(type).catch((error: unknown) => {
    throw unmarked(error);
  });
  return `involvedObject.kind=${mapping.kind},involvedObject.apiVersion=${apiVersionOf(mapping)},involvedObject.name=${name}`;
}
