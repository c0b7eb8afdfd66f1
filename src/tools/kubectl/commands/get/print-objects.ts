import type { KubernetesList } from '../../../../kubernetes/api/index.ts';
import type { Call } from '../../command-line/command.ts';
import { printOptionsOf } from '../../command-line/print-flags.ts';
import { throwUnlessIgnored } from '../../errors.ts';
import type { ObjectPrinter } from '../../printers/object-printer.ts';
import { getFormats, objectPrinter } from '../../printers/output-formats.ts';
import { sortObjects } from '../../printers/sort-by.ts';
import { type GetFlags, selectShown } from './get-flags.ts';

/** Prints whole objects, as for -o yaml. Several objects are put into a List. Kubernetes: GetOptions.printGeneric. */
export async function printObjects(call: Call<GetFlags>): Promise<void> {
  const { kubectl, flags } = call;
  const print = await printerOf(call);
  const targets = await selectShown(call, { wholeLists: false });
  const { found, error } = await targets.collect();
  if (error !== undefined && targets.isSingle && !flags['ignore-not-found']) throw error;
  if (found.length === 0 && flags['ignore-not-found']) return throwUnlessIgnored(error, true);
  const [only] = found;
  const objects = found.map(({ object }) => object);
  const answer =
    targets.isSingle && only !== undefined && found.length === 1
      ? only.object
      : { apiVersion: 'v1', kind: 'List', metadata: { resourceVersion: '' }, items: objects };
  const { items } = answer as Partial<KubernetesList>;
  const sortBy = flags['sort-by'];
  await kubectl.write(
    print(sortBy === '' || items === undefined ? answer : { ...answer, items: sortObjects(items, sortBy) }),
  );
  throwUnlessIgnored(error, flags['ignore-not-found']);
}

/** The printer that -o and --template name. */
export async function printerOf({ kubectl, flags }: Call<GetFlags>): Promise<ObjectPrinter> {
  const options = { ...printOptionsOf(kubectl, flags), noHeaders: flags['no-headers'], formats: getFormats };
  return (await objectPrinter(options)) ?? (() => '');
}
