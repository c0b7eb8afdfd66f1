import { hasReason, type KubernetesList, newStatusError } from '../../../../kubernetes/api/index.ts';
import { messageOf } from '../../../../base/index.ts';
import type { Call } from '../../command-line/command.ts';
import { fail } from '../../errors.ts';
import { sortRows, UnsortableError } from '../../printers/sort-by.ts';
import type { Table } from '../../printers/table.ts';
import { readResourceArguments } from '../../resources/arguments.ts';
import type { WatchLine } from '../../server/api.ts';
import { pathOf } from '../../server/mapping.ts';
import { type GetFlags, isTable } from './get-flags.ts';
import { objectFlags } from './print-objects.ts';
import { acceptTable, tableFlags, toTable, tableSource } from './print-tables.ts';
import { type FlagValues, readBy } from '../../../shared/index.ts';

/** The flags of get, for all formats and for watching. */
export const watchFlags = { ...tableFlags, ...objectFlags, ...readBy({ watchObjects }) };

/** Prints the existing objects, then each change, until the server or Ctrl-C ends it. Kubernetes: GetOptions.watch. */
async function watchObjects(
  {
    'output-watch-events': withEvents,
    'sort-by': sortBy,
    watch,
    'server-print': serverPrint,
    'ignore-not-found': ignoreNotFound,
    'watch-only': watchOnly,
    selector,
    'field-selector': fieldSelector,
    selectShown,
    printerFor,
    printerOf,
  }: FlagValues<typeof watchFlags>,
  call: Call<GetFlags>,
): Promise<void> {
  const { kubectl, args } = call;
  if (sortBy !== '')
    await kubectl.tell(
      watch
        ? 'warning: --watch requested, --sort-by will be ignored for watch events received'
        : 'warning: --watch-only requested, --sort-by will be ignored',
    );
  const { types, objects } = await readResourceArguments(kubectl.mapper, args);
  if (types.length > 1 || new Set(objects.map(({ mapping }) => mapping.kind)).size > 1)
    fail('you may only specify a single resource type');
  const asTable = isTable(call.flags);
  const accept = asTable && serverPrint ? acceptTable : 'application/json';
  const targets = await selectShown(call, { accept, continueOnError: false });
  const [first, ...others] = await targets.load().catch((error: unknown) => {
    if (ignoreNotFound && hasReason(error, 'NotFound')) return [];
    throw error;
  });
  if (first === undefined) return;
  if (others.length > 0 && first.name !== '')
    fail('watch is only supported on individual resources and resource collections - more than 1 resource was found');

  const { mapping, namespace, name } = first;
  const table = printerFor(mapping, false);
  const print = asTable ? undefined : await printerOf(call);
  const show = async ({ type, object }: Pick<WatchLine, 'type' | 'object'>) => {
    if (print !== undefined) return kubectl.write(print(withEvents ? { type, object } : object));
    table.add(toTable(object, kubectl.api.nowMs()), withEvents ? type : undefined);
    await kubectl.relay(table.flush(), tableSource(mapping));
  };

  if (!watchOnly) {
    for (const { object } of [first, ...others]) {
      const { apiVersion, kind, items } = object as Partial<KubernetesList>;
      if (print === undefined || kind === 'Table' || items === undefined) {
        await show({ type: 'ADDED', object: sortedAnswer(object, sortBy) });
        continue;
      }
      const objects = items.map((item) => ({ apiVersion, kind: mapping.kind, ...item }));
      await kubectl.write(print(...(withEvents ? objects.map((each) => ({ type: 'ADDED', object: each })) : objects)));
    }
  }
  const version = (others.at(-1) ?? first).object.metadata?.resourceVersion ?? '0';
  let isFirst = name !== '';
  const stop = new AbortController();
  const interrupt = kubectl.machine.onInterrupt(() => stop.abort());
  try {
    for await (const event of kubectl.api.watch(pathOf(mapping, namespace), {
      accept,
      signal: stop.signal,
      query: {
        resourceVersion: name === '' ? version : '0',
        labelSelector: selector || undefined,
        fieldSelector: name === '' ? fieldSelector || undefined : `metadata.name=${name}`,
      },
    })) {
      if (event.type === 'ERROR') throw errorOf(event.object);
      // The watch of one object begins with the object itself, which is printed already.
      if (!isFirst) await show(event);
      isFirst = false;
    }
  } finally {
    interrupt.dispose();
  }
}

function errorOf(status: object): Error {
  const { message = 'the watch broke off', code = 500 } = status as {
    readonly message?: string;
    readonly code?: number;
  };
  return newStatusError(code, code === 410 ? 'Expired' : 'InternalError', message);
}

/** The rows of a Table in the order of a field. */
function sortedAnswer<T extends object>(answer: T, field: string): T {
  const { rows } = answer as Table;
  if (rows === undefined || field === '') return answer;
  try {
    return { ...answer, rows: sortRows(rows, field) };
  } catch (error) {
    if (error instanceof UnsortableError) throw error;
    fail(`unable to output the provided object: ${messageOf(error)}`);
  }
}
