import { type KubernetesList, resourceRefs, type SchedulingDecision } from '../../../../kubernetes/api/index.ts';
import type { Call } from '../../command-line/command.ts';
import { throwUnlessIgnored } from '../../errors.ts';
import type { ObjectPrinter } from '../../printers/object-printer.ts';
import { getFormats, objectPrinter } from '../../printers/output-formats.ts';
import { sortObjects } from '../../printers/sort-by.ts';
import { getFlags, type GetFlags } from './get-flags.ts';
import { type FlagValues, readBy } from '../../../shared/index.ts';

/** The flags of get, for formats other than tables. */
export const objectFlags = { ...getFlags, ...readBy({ printObjects, printerOf }) };

/** Prints whole objects, as for -o yaml. Several objects are put into a List. Kubernetes: GetOptions.printGeneric. */
async function printObjects(
  { 'sort-by': sortBy, 'ignore-not-found': ignoreNotFound, printerOf, selectShown }: FlagValues<typeof objectFlags>,
  call: Call<GetFlags>,
): Promise<void> {
  const { kubectl } = call;
  const print = await printerOf(call);
  const targets = await selectShown(call, { wholeLists: false });
  const { found, error } = await targets.collect();
  if (error !== undefined && targets.isSingle && !ignoreNotFound) throw error;
  if (found.length === 0 && ignoreNotFound) return throwUnlessIgnored(error, true);
  const { group, kind } = resourceRefs.SchedulingDecision;
  const objects = found.map(({ object, mapping }) =>
    mapping.group === group && mapping.kind === kind
      ? withTranslatedRemedies(object as SchedulingDecision, call)
      : object,
  );
  const [only] = objects;
  const answer =
    targets.isSingle && only !== undefined && found.length === 1
      ? only
      : { apiVersion: 'v1', kind: 'List', metadata: { resourceVersion: '' }, items: objects };
  const { items } = answer as Partial<KubernetesList>;
  await kubectl.write(
    print(sortBy === '' || items === undefined ? answer : { ...answer, items: sortObjects(items, sortBy) }),
  );
  throwUnlessIgnored(error, ignoreNotFound);
}

/** A learner picks the remedies with a jsonpath to read them. The whole object stays as it is stored. */
function withTranslatedRemedies(decision: SchedulingDecision, { kubectl, flags }: Call<GetFlags>): SchedulingDecision {
  const { translateServerTexts } = kubectl.machine.output;
  if (translateServerTexts === undefined || /^(json|k?yaml)$/.test(flags.output)) return decision;
  const filters = decision.status.filters.map((filter) =>
    filter.remedy === undefined ? filter : { ...filter, remedy: translateServerTexts(filter.remedy, 'server') },
  );
  return { ...decision, status: { ...decision.status, filters } };
}

/** The printer that -o and --template name. */
async function printerOf(
  { 'no-headers': noHeaders, printOptionsOf }: FlagValues<typeof objectFlags>,
  { kubectl }: Call<GetFlags>,
): Promise<ObjectPrinter> {
  const options = { ...printOptionsOf(kubectl), noHeaders, formats: getFormats };
  return (await objectPrinter(options)) ?? (() => '');
}
