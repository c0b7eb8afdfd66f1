/** The words in which Apply and Run ask about a plan. */
import { fieldsOf, type Message, message, numberOf, shortText } from '../../base/index.ts';
import type { ObjectRef, StatusError } from '../../kubernetes/api/index.ts';
import { hashSuffix } from '../../why/index.ts';
import type { ApplyPlan, NeededAddOn, Outage, PlanItem, RefusedStep, Step, TemplateChange } from './plan.ts';
import { containerImagesOf } from './send/built-images.ts';
import { listItems } from './send/clashing-items.ts';
import type { SentManifest } from './send/send-manifest.ts';

/** One kind of thing that the user has to agree to. */
export interface PlanConcern {
  readonly headline: Message;
  readonly lines: readonly Message[];
  /** The answer that goes on. */
  readonly button: Message;
}

/** A dialog on a laptop has room for so many lines of one concern. */
export const concernLinesMax: number = 3;
/** And for so many characters of a reason, or of a list of names. */
export const reasonCharactersMax: number = 300;
export const namesCharactersMax: number = 200;
const valueCharactersMax = 60;

/** The first lines of a concern, and how many are left out. */
export const firstLines = (lines: readonly Message[]): readonly Message[] =>
  lines.length > concernLinesMax
    ? [...lines.slice(0, concernLinesMax), message('{0} {1}', '…', `+${lines.length - concernLinesMax}`)]
    : lines;

/** Such as: Deployment web */
export const titleOfRef = ({ kind, name }: Pick<ObjectRef, 'kind' | 'name'>): string => `${kind} ${name}`.trimEnd();

/** `first` names the first refused object. */
export const refusalHeadline = (first: string, refusedCount: number, count: number): Message =>
  refusedCount === 1
    ? message('{0} can’t be applied.', first)
    : message('{0} of {1} objects can’t be applied.', refusedCount, count);

/** Why an object has to be deleted and created again. Undefined for any other refusal. */
export function describeRecreation({ remedy }: RefusedStep, name: string): readonly Message[] | undefined {
  if (remedy?.type !== 'recreate') return undefined;
  const changes = remedy.templateChanges;
  if (changes === undefined) return [message('{0}: the selector of an existing object can’t be changed.', name)];

  const show = (value: unknown): string =>
    shortText(typeof value === 'string' ? value : (JSON.stringify(value) ?? '–'), valueCharactersMax);
  const isRenamed = ({ before, after }: TemplateChange): boolean =>
    [before, after].every((value) => typeof value === 'string' && hashSuffix.test(value));
  return [
    message('{0}: the pod template of an existing Job can’t be changed.', name),
    ...firstLines(
      changes.map(({ field, before, after }) => message('{0} {1}', `${field}:`, `${show(before)} → ${show(after)}`)),
    ),
    ...(changes.some(isRenamed)
      ? [message('A generated ConfigMap or Secret gets a new name when its content changes.')]
      : []),
  ];
}

/** What the remedies of a plan lose, and the answer that uses them. Undefined unless each refusal has one. */
export function describeRemedies<Item extends PlanItem>(
  { steps, afterRemedies }: ApplyPlan<Item>,
  nameOf: (step: Step<Item>) => string,
): Omit<PlanConcern, 'headline'> | undefined {
  if (afterRemedies === undefined) return undefined;
  const refused = steps.filter((step) => step.type === 'refused');
  const recreated = refused.filter(({ remedy }) => remedy?.type === 'recreate');
  const jobs = recreated.filter(({ ref }) => ref.kind === 'Job').map(nameOf);
  const apps = recreated.filter(({ ref }) => ref.kind !== 'Job').map(nameOf);
  const removals = refused.flatMap((step) =>
    step.remedy?.type === 'remove'
      ? message(
          'This removes {0} from {1} in the cluster. Fields that the file sets get its values, whoever has changed them.',
          listItems(step.remedy.items),
          nameOf(step),
        )
      : [],
  );
  const recreation = message(
    'This deletes {0} with all its pods, so the app is down until the new pods are ready. The files in the pods, the rollout history and changes such as kubectl scale are lost. Data on claims stays, except on ephemeral volumes.',
    apps.join(', '),
  );
  const rerun = message(
    'This deletes {0} with its pods and their logs. The new Job runs from the start.',
    jobs.join(', '),
  );
  return {
    button: recreated.length > 0 ? message('Delete and Recreate') : message('Remove and Apply'),
    lines: [
      ...(apps.length > 0 ? [recreation] : []),
      ...(jobs.length > 0 ? [rerun] : []),
      ...removals,
      ...describeOutages(afterRemedies.outages),
    ],
  };
}

/** An object that the set has more than once. `place` is that of its last definition. */
export interface Duplicate {
  readonly name: string;
  readonly place: Message;
}

/** Undefined if there are none. */
export function concernOfDuplicates(duplicates: readonly Duplicate[]): PlanConcern | undefined {
  const [first] = duplicates;
  if (first === undefined) return undefined;
  const describe = ({ name, place }: Duplicate): Message =>
    message('{0} is defined again in {1}. Only the last definition stays.', name, place);
  return {
    headline: message('{0} is defined more than once.', first.name),
    lines: firstLines(duplicates.map(describe)),
    button: message('Apply Anyway'),
  };
}

/** Undefined if there are none. */
export function concernOfOutages(outages: readonly Outage[]): PlanConcern | undefined {
  const [first] = outages;
  if (first === undefined) return undefined;
  const headline = message('The Service {0} will stop serving.', first.service.name);
  return { headline, lines: describeOutages(outages), button: message('Apply Anyway') };
}

/** One line for each of the first outages. */
export function describeOutages(outages: readonly Outage[]): readonly Message[] {
  const describe = ({ service: { name }, portName, move }: Outage): Message => {
    if (move !== undefined)
      return message(
        'The pods of the Service {0} listen on port {1}, and not on its new target port {2}.',
        name,
        move.from,
        move.to,
      );
    return portName === undefined
      ? message('The Service {0} has ready pods now, and will select none.', name)
      : message('The Service {0} has ready pods now, but none will have a port named {1}.', name, portName);
  };
  return firstLines(outages.map(describe));
}

/** Undefined unless a step changes fields of other managers. */
export function concernOfConflicts<Item extends PlanItem>(
  { steps }: ApplyPlan<Item>,
  nameOf: (step: Step<Item>) => string,
): PlanConcern | undefined {
  const owned = steps.flatMap((step) =>
    step.type === 'accepted' && step.conflict ? { name: nameOf(step), conflict: step.conflict, sent: step.sent } : [],
  );
  const [first] = owned;
  if (first === undefined) return undefined;
  return {
    headline: message('Other managers own fields that {0} sets.', first.name),
    lines: [
      ...firstLines(owned.map(({ name, conflict }) => message('{0} {1}', `${name} ·`, ownersOf(conflict)))),
      message('These fields will get the values of the manifest.'),
      ...firstLines(owned.flatMap(({ name, sent }) => effectsOf(name, sent))),
    ],
    button: message('Force'),
  };
}

/** What the user would see of a write. */
function effectsOf(name: string, { before, object }: SentManifest): readonly Message[] {
  const [now, next] = [before, object].map((each) => numberOf(fieldsOf(each, 'spec')['replicas']));
  const images = containerImagesOf(object);
  const ofImages = containerImagesOf(before).flatMap((image, at) =>
    images.includes(image) ? [] : message('{0}: the image {1} becomes {2}.', name, image, images[at] ?? '–'),
  );
  if (now === undefined || next === undefined || now === next) return ofImages;
  return [
    now === 1 ? message('{0}: 1 pod becomes {1}.', name, next) : message('{0}: {1} pods become {2}.', name, now, next),
    ...ofImages,
  ];
}

/** For example: spec.replicas: last set by kubectl */
function ownersOf({ status }: StatusError): Message {
  const fields = (status.details?.causes ?? []).map(({ field = '', message: words = '' }) =>
    message('{0}: last set by {1}', field.replace(/^\./, ''), /"([^"]*)"/.exec(words)?.[1] ?? words),
  );
  return firstLines(fields).reduce((all, field) => message('{0}, {1}', all, field));
}

/** An add-on that the apply would install. */
export const concernOfAddOn = ({ name, kind }: NeededAddOn): PlanConcern => ({
  headline: message('The kind {0} comes with {1}, which this lab has not installed yet.', kind.kind, name),
  lines: [message('{0} will be installed.', name)],
  button: message('Install {0} and apply', name),
});

/** Undefined if no namespace is missing. */
export function concernOfNamespaces(missing: readonly string[]): PlanConcern | undefined {
  if (missing.length === 0) return undefined;
  const names = shortText(missing.join(', '), namesCharactersMax);
  return {
    headline: message('There is no namespace {0}.', names),
    lines: [message('Missing namespaces will be created: {0}', names)],
    button: message('Create the namespace and apply'),
  };
}
