/** Finds what keeps a teacher's lesson from being played, without a cluster. */
import { closestName, type Message, message, messageOf } from '../../base/index.ts';
import { isYamlMap, type LocatedYaml, locateManifestDocuments } from '../../formats/index.ts';
import { builtinResources, type KubernetesObject, splitApiVersion } from '../../kubernetes/api/index.ts';
import { kindsWatchedBy, type LessonCheck } from './check-table.ts';
import { evaluateExpression, loadCel } from './checks/shared/cel-expression.ts';
import { findBuiltinKind } from './checks/shared/kind-names.ts';
import { placeholder } from './fill-in.ts';
import type { LessonKind } from './lesson-check.ts';
import { allChecksOf, type Lesson } from './lesson.ts';
import type { LessonFolder } from './parse/read-lesson.ts';
import { objectsIn, readSceneManifests } from './parse/scene-manifests.ts';
import { readSummary } from './parse/summary.ts';
import { LessonError, parsePlaces, type Place } from './place.ts';
import { readTeachersLesson } from './teachers-lesson.ts';

/** A mistake at a line of one of a lesson's files. */
export interface LessonMistake {
  /** unreadable: the lesson does not open. unplayable: it opens, and fails later. leftBehind: the template's text. */
  readonly type: 'unreadable' | 'unplayable' | 'leftBehind';
  readonly file: string;
  /** The first line is 1. */
  readonly line: number;
  readonly problem: Message;
  /** The file of the one language in which the lesson can't be read. The line may still be one of lesson.yaml. */
  readonly onlyWith?: string;
}

const languages = ['en', 'ko'] as const;

/** All mistakes that can be found, the worst first. template: the lesson that a new one is copied from. */
export async function findLessonMistakes(
  folder: LessonFolder,
  template: LessonFolder,
): Promise<readonly LessonMistake[]> {
  const written = languages.filter((language) => folder.paths.includes(`${language}.md`));
  const mistakes: LessonMistake[] = [];
  const unreadable = new Map<string, LessonMistake>();
  let lesson: Lesson | undefined;
  for (const language of written.length === 0 ? languages : written) {
    try {
      lesson = await readTeachersLesson(folder, language);
      await readSummary(folder, language);
    } catch (error) {
      unreadable.set(`${language}.md`, toMistake('unreadable', error, 'lesson.yaml'));
    }
  }
  for (const [onlyWith, mistake] of unreadable)
    mistakes.push(unreadable.size < written.length ? { ...mistake, onlyWith } : mistake);

  if (lesson !== undefined) {
    await loadCel();
    mistakes.push(...findInStructure(lesson, parsePlaces(await folder.read('lesson.yaml'))));
    for (const file of [...lesson.start, ...lesson.broken])
      mistakes.push(...findInScene(await folder.read(file), file));
  }
  if (written.length > 1) mistakes.push(...(await findLeftBehind(folder, template)));
  return [...new Map(mistakes.map((mistake) => [JSON.stringify(mistake), mistake])).values()];
}

function toMistake(type: LessonMistake['type'], error: unknown, file: string, line = 1): LessonMistake {
  return error instanceof LessonError
    ? { type, file: error.file, line: error.line, problem: message('{0}', error.problem) }
    : { type, file, line, problem: message('{0}', messageOf(error).replace(`${file}: `, '')) };
}

function findInStructure({ steps, resources }: Lesson, structure: Place): readonly LessonMistake[] {
  const mistakesAt = (place: Place, problems: readonly (Message | undefined)[]): readonly LessonMistake[] =>
    problems.flatMap((problem) =>
      problem ? { type: 'unplayable', file: 'lesson.yaml', line: place.line(), problem } : [],
    );

  const ownPlurals = [...resources, ...steps.flatMap(allChecksOf).flatMap(kindsWatchedBy)].map(
    ({ resource }) => resource,
  );
  const ofSteps = steps.flatMap((step, index) => {
    const place = structure.at('steps').at(index);
    const checkPlaces = ['checks', 'keeps', 'mistakes'].flatMap((list) => place.at(list).items());
    const ofChecks = allChecksOf(step).flatMap((check) => {
      const at = checkPlaces.find((one) => one.at('id').value === check.id) ?? place;
      return [
        ...kindsWatchedBy(check).flatMap((kind) => mistakesAt(placeOfKind(at, kind), [checkKind(kind)])),
        ...mistakesAt(at, [checkUnwatchedKind(check, ownPlurals)]),
        ...(check.kind === 'cel' ? mistakesAt(at.at('cel'), [checkExpression(check.expression)]) : []),
      ];
    });
    const ofObjects = step.objects.flatMap(({ resource, prefer }, objectIndex) => {
      const at = place.at('objects').at(objectIndex);
      return [
        ...mistakesAt(placeOfKind(at, resource), [checkKind(resource)]),
        ...(prefer === undefined ? [] : mistakesAt(at.at('prefer'), [checkExpression(prefer)])),
      ];
    });
    return [...ofChecks, ...ofObjects];
  });
  return [
    ...resources.flatMap((kind, index) => mistakesAt(structure.at('resources').at(index), [checkKind(kind)])),
    ...ofSteps,
  ];
}

/** The field of a mapping that names a kind. */
function placeOfKind(mapping: Place, { resource }: LessonKind): Place {
  const fields = mapping
    .keys()
    .filter((key) => key !== 'id')
    .map((key) => mapping.at(key));
  return fields.find(({ value }) => typeof value === 'string' && value.toLowerCase().startsWith(resource)) ?? mapping;
}

const builtinGroups = [...new Set(builtinResources.map(({ group }) => group))];
const builtinPlurals = builtinResources.map(({ resource }) => resource);

/** A definition's group must have a dot. Its kinds may come during the lesson, so they can't be judged here. */
const mayBeCustom = (group: string): boolean =>
  group.includes('.') && !builtinGroups.includes(group) && closestName(group, builtinGroups) === undefined;

/** `request` and `event` name a custom kind without its group, so only a near miss of a built-in one is a mistake. */
function checkUnwatchedKind(check: LessonCheck, ownPlurals: readonly string[]): Message | undefined {
  if (check.kind === 'access') return checkKind(check.resource);
  const word = (check.kind === 'request' && check.resource) || (check.kind === 'event' && check.about?.split('/')[0]);
  if (!word || findBuiltinKind(word) !== undefined || ownPlurals.includes(word)) return undefined;
  const meant = closestName(word, builtinPlurals);
  return meant === undefined
    ? undefined
    : message('The cluster has no kind “{0}”. Write “{1}”, or list your custom kind under resources.', word, meant);
}

function checkKind({ group, resource }: LessonKind): Message | undefined {
  if (mayBeCustom(group) || findBuiltinKind(resource, group) !== undefined) return undefined;
  return message(
    'The cluster has no kind “{0}”. Check its spelling. A custom kind needs its plural and its group, as in backups.example.com.',
    group === '' ? resource : `${resource}.${group}`,
  );
}

/** A learner's value may stand for a number or for a name, so one of the two has to compile. */
function checkExpression(source: string): Message | undefined {
  const [asNumber, asName] = ['1', 'object'].map((value) => evaluateExpression(source.replace(placeholder, value), []));
  return typeof asNumber === 'string' && typeof asName === 'string'
    ? message('This is not valid CEL: {0}', asNumber)
    : undefined;
}

function findInScene(text: string, file: string): readonly LessonMistake[] {
  const inDocument = (read: () => readonly KubernetesObject[], line: number): readonly LessonMistake[] => {
    try {
      return read().flatMap((object) => {
        const problem = checkManifestKind(object);
        return problem === undefined ? [] : { type: 'unplayable', file, line, problem };
      });
    } catch (error) {
      return [toMistake('unplayable', error, file, line)];
    }
  };

  // kubectl keeps the last value without a word, so the object before a forgotten separator would be missing.
  let repeated: LessonMistake | undefined;
  const onDuplicateKey = (key: string, mark: { readonly line: number }): void => {
    const problem = message('The key “{0}” is there twice. Two objects need a line “---” between them.', key);
    repeated ??= { type: 'unplayable', file, line: mark.line + 1, problem };
  };

  let documents: readonly LocatedYaml[];
  try {
    documents = [...locateManifestDocuments(text, { onDuplicateKey })];
  } catch {
    // A scene allows more than kubectl does, so its reader has the last word.
    return inDocument(() => readSceneManifests(text, file).map(({ body }) => body), 1);
  }
  if (repeated !== undefined) return [repeated];
  return documents.flatMap(({ value, fieldAt }) => {
    const items = isYamlMap(value) && value['kind'] === 'List' ? value['items'] : undefined;
    const parts = Array.isArray(items)
      ? items.map((item, at) => ({ item, path: ['items', at] }))
      : [{ item: value, path: [] }];
    return parts.flatMap(({ item, path }) => {
      const field = fieldAt([...path, 'kind']) ?? fieldAt(path);
      return inDocument(() => objectsIn(item, file), field?.line ?? 1);
    });
  });
}

function checkManifestKind({ apiVersion = 'v1', kind = '' }: KubernetesObject): Message | undefined {
  const { group, version } = splitApiVersion(String(apiVersion));
  const namesakes = builtinResources.filter((one) => one.kind === kind);
  if (mayBeCustom(group) || namesakes.some((one) => one.group === group && one.version === version)) return undefined;
  const [meant] = namesakes;
  return meant === undefined
    ? message('The cluster has no kind “{0}” in {1}. Check the spelling of both.', kind, apiVersion)
    : message('The kind {0} needs “apiVersion: {1}”.', kind, [meant.group, meant.version].filter(Boolean).join('/'));
}

/** A teacher sees only one language, so the other one easily stays as the template has it. */
async function findLeftBehind(folder: LessonFolder, template: LessonFolder): Promise<readonly LessonMistake[]> {
  const wordsOf = async ({ read }: LessonFolder, file: string) => (await read(file)).replace(/\s+/g, ' ').trim();
  const unchanged: string[] = [];
  for (const file of languages.map((language) => `${language}.md`))
    if ((await wordsOf(folder, file)) === (await wordsOf(template, file))) unchanged.push(file);
  if (unchanged.length === languages.length) return [];
  return unchanged.map((file) => ({
    type: 'leftBehind',
    file,
    line: 1,
    problem: message('This is still the text of the sample lesson. Translate your lesson here, or delete {0}.', file),
  }));
}
