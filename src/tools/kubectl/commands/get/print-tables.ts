import type { TextSource } from '../../../../base/index.ts';
import type { Call } from '../../command-line/command.ts';
import { throwUnlessIgnored } from '../../errors.ts';
import { sortObjects, sortRows, UnsortableError } from '../../printers/sort-by.ts';
import { type Table, tableOfObjects, TablePrinter } from '../../printers/table.ts';
import { groupResource, type Mapping } from '../../server/mapping.ts';
import { getFlags, type GetFlags } from './get-flags.ts';
import { type FlagValues, readBy } from '../../../shared/index.ts';

/** The flags of get, for tables. */
export const tableFlags = { ...getFlags, ...readBy({ printTables, printerFor }) };

/** The Accept header that asks the server for a Table instead of objects. */
export const acceptTable =
  'application/json;as=Table;v=v1;g=meta.k8s.io,application/json;as=Table;v=v1beta1;g=meta.k8s.io,application/json';

/** Prints the selected objects as tables, one for each type. Kubernetes: kubectl/pkg/cmd/get, GetOptions.Run. */
async function printTables(
  {
    'sort-by': sortBy,
    'server-print': serverPrint,
    'no-headers': noHeaders,
    'ignore-not-found': ignoreNotFound,
    'all-namespaces': allNamespaces,
    selectShown,
    printerFor,
  }: FlagValues<typeof tableFlags>,
  call: Call<GetFlags>,
): Promise<void> {
  const { kubectl } = call;
  const targets = await selectShown(call, {
    ...(serverPrint ? { accept: acceptTable } : {}),
    includeObject: sortBy !== '',
  });
  const { found, error } = await targets.collect();

  const withKind = new Set(found.map(({ mapping }) => `${mapping.group}/${mapping.kind}`)).size > 1;
  const nowMs = kubectl.api.nowMs();
  let last: Mapping | undefined;
  let printer: TablePrinter | undefined;
  let written = false;
  let needsGap = false;
  const flush = async () => {
    const text = printer?.flush() ?? '';
    if (text === '') return;
    await kubectl.relay(needsGap ? `\n${text}` : text, last && tableSource(last));
    written = true;
    needsGap = false;
  };
  // If there are several Tables, the Tables themselves are sorted too, as upstream does.
  const inOrder = sortBy === '' || found.length < 2 ? found : sortObjects(found, sortBy, ({ object }) => object);
  for (const { mapping, object } of inOrder) {
    if (printer === undefined || last?.resource !== mapping.resource || last.group !== mapping.group) {
      await flush();
      needsGap = written && !noHeaders;
      printer = printerFor(mapping, withKind);
      last = mapping;
    }
    const table = toTable(object, nowMs);
    printer.add(sortBy === '' ? table : sortedTable(table, sortBy, table === object));
  }
  await flush();
  throwUnlessIgnored(error, ignoreNotFound);
  if (!written && !ignoreNotFound) {
    const oneNamespace = !allNamespaces && found.every(({ mapping }) => mapping.namespaced);
    await kubectl.tell(oneNamespace ? `No resources found in ${kubectl.namespace} namespace.` : 'No resources found');
  }
}

/** Only the tables of events and of the lab's own kinds hold hints. The others show the user's data. */
export function tableSource({ group, kind }: Mapping): TextSource | undefined {
  const isEvent = kind === 'Event' && (group === '' || group === 'events.k8s.io');
  return isEvent || group === 'lab.drydock.dev' ? 'server' : undefined;
}

/** A printer for the objects of one type, as the flags want it. */
function printerFor(
  {
    output,
    'no-headers': noHeaders,
    'all-namespaces': allNamespaces,
    'show-labels': showLabels,
    'label-columns': labelColumns,
    'show-kind': showKind,
  }: FlagValues<typeof tableFlags>,
  mapping: Mapping,
  withKind: boolean,
): TablePrinter {
  return new TablePrinter({
    wide: output === 'wide',
    noHeaders,
    withNamespace: allNamespaces && mapping.namespaced,
    showLabels,
    labelColumns,
    ...(withKind || showKind
      ? { kind: groupResource({ resource: mapping.kind.toLowerCase(), group: mapping.group }) }
      : {}),
  });
}

/** The server's answer as a Table. Servers that can't make tables answer with objects. */
export function toTable(answer: object, nowMs: number): Table {
  const { kind, items } = answer as { readonly kind?: string; readonly items?: readonly unknown[] };
  return kind === 'Table' ? (answer as Table) : tableOfObjects(items ?? [answer], nowMs);
}

/** Sorts a Table's rows by a field. If the server's Table lacks the field, upstream shows no rows and no error. */
function sortedTable(table: Table, field: string, isFromServer: boolean): Table {
  try {
    return { ...table, rows: sortRows(table.rows ?? [], field) };
  } catch (error) {
    if (!isFromServer || error instanceof UnsortableError) throw error;
    return { ...table, rows: [] };
  }
}
