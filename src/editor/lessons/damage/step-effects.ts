import { checkKindOf, type LessonCheck, targetOf } from '../check-table.ts';
import { currentPortOf } from '../host-ports.ts';
import type { LessonResource } from '../lesson-check.ts';
import { hostPortsOf, type Lesson, type LessonStep } from '../lesson.ts';
import { readSceneManifests } from '../parse/scene-manifests.ts';
import type { LessonProgress } from '../progress/progress.ts';
import { readCommandEffects, servicesIn } from './command-effects.ts';
import { type InventoryItem, toInventoryItem } from './inventory.ts';
import { type NamedKind, type Selection, toSelection } from './selection.ts';

/** A lesson with the learner's values and files. */
export interface LessonContext {
  readonly lesson: Lesson;
  readonly progress: LessonProgress;
  readonly kinds: readonly NamedKind[];
  readFile(path: string): string | undefined;
}

/** What a step does with objects, by its checks, its commands and the manifests that these apply. */
export interface StepEffects {
  readonly needs: readonly Selection[];
  readonly makes: readonly Selection[];
  readonly removes: readonly Selection[];
  readonly manifests: readonly InventoryItem[];
}

/** Reads a step of `context.lesson`. Its texts don't count. */
export function readStepEffects(step: LessonStep, context: LessonContext): StepEffects {
  const { lesson, kinds } = context;
  const goals = [...step.checks, ...step.invariants];
  const commands = step.commands.flatMap(({ run }) => readCommandEffects(run, kinds));
  const manifests = commands.flatMap(({ appliedPaths = [] }) => readManifests(appliedPaths, step, context));
  const deleted = commands.flatMap(({ deletedPaths = [] }) => readManifests(deletedPaths, step, context));
  const byName = ({ kind, name }: InventoryItem): Selection => ({ kinds: [kind], names: [name] });
  const subjects =
    typeof step.about === 'object'
      ? [step.about]
      : lesson.steps.flatMap(({ objects }) => objects).filter(({ id }) => id === step.about);
  return {
    needs: [
      ...goals.flatMap((check) => needsOfCheck(check, context)),
      ...commands.flatMap(({ needs = [] }) => needs),
      ...step.commands.flatMap(({ run }) => needsOfValues(run, context)),
      ...[...subjects, ...step.objects].map(({ resource, namespace }) => toSelection(resource, namespace, kinds)),
      ...manifests.map(byName),
    ],
    makes: [...commands.flatMap(({ makes = [] }) => makes), ...manifests.map(byName)],
    removes: [
      ...goals.flatMap((check) => selectionsOf(checkKindOf(check).removes?.(check), check, context)),
      ...commands.flatMap(({ removes = [] }) => removes),
      ...deleted.map(byName),
      ...selectionsOf(step.deletes, lesson, context).map((selection) => ({ ...selection, namespace: undefined })),
    ],
    manifests,
  };
}

/** What has to exist for a check to pass. */
export function needsOfCheck(check: LessonCheck, context: LessonContext): readonly Selection[] {
  const { needs, calls } = checkKindOf(check);
  const called = calls?.(check) ?? '';
  const resources = [targetOf(check) ?? [], needs?.(check) ?? []].flat();
  return [...selectionsOf(resources, check, context), servicesIn(called), ...needsOfValues(called, context)];
}

const selectionsOf = (
  resources: readonly LessonResource[] | undefined,
  { namespace }: { readonly namespace: string },
  { kinds }: LessonContext,
): readonly Selection[] => (resources ?? []).map((resource) => toSelection(resource, namespace, kinds));

/** The objects behind the ports, generated names and addresses that were filled into a line. */
function needsOfValues(line: string, context: LessonContext): readonly Selection[] {
  const { lesson, progress, kinds } = context;
  const words = line.split(/[^\w.-]+/);
  const owners = hostPortsOf(lesson)
    .filter((port) => words.includes(String(currentPortOf(port, progress.values))))
    .flatMap(({ owner }) => owner ?? []);
  const named = lesson.steps
    .flatMap(({ objects }) => objects)
    .filter(({ id }) => {
      const found = progress.found[id];
      return found && [found.name, ...Object.values(found.values)].some((value) => words.includes(value));
    });
  return [
    ...selectionsOf(owners, lesson, context),
    ...named.map(({ resource, namespace }) => toSelection(resource, namespace, kinds)),
  ];
}

/** A path starts at the lesson's folder or in `files/`. Of a folder, the step's own files are read. */
function readManifests(paths: readonly string[], step: LessonStep, context: LessonContext): readonly InventoryItem[] {
  const { lesson, kinds, readFile } = context;
  const files = paths
    .filter((path) => !path.includes('..'))
    .flatMap((path) => [path, `files/${path}`, ...step.files.filter((file) => path === '.' || file.startsWith(path))]);
  return [...new Set(files)].flatMap((file) => {
    try {
      const text = readFile(file);
      return (text ? readSceneManifests(text, file) : []).map(({ body }) => {
        const { kind = '', metadata } = body;
        const isNamespaced = kinds.some((known) => known.kind === kind && known.namespaced);
        return toInventoryItem(body, kind, isNamespaced ? (metadata.namespace ?? lesson.namespace) : undefined);
      });
    } catch {
      return []; // the learner is still writing it
    }
  });
}
