import { compileRegex, messageOf } from '../../../base/index.ts';
import { resourceAt } from '../checks/shared/check-fields.ts';
import { placeholder } from '../fill-in.ts';
import { checkLessonFormat } from './format-version.ts';
import { parseHostPort, parsePortNumber } from '../host-ports.ts';
import type { LessonResource } from '../lesson-check.ts';
import { fields } from './lesson-fields.ts';
import {
  allChecksOf,
  hostPortsOf,
  type Lesson,
  type LessonAsk,
  type LessonCommand,
  type LessonConversion,
  type LessonExample,
  type LessonObject,
  type LessonOption,
  type LessonPicture,
  type LessonQuestion,
  type LessonStep,
  type NodeLine,
  type StepTexts,
  type StepType,
  stepTypes,
} from '../lesson.ts';
import { withoutObsoleteFields, withOwnText } from '../migrations/lesson-file.ts';
import { estimateMinutes } from '../minutes.ts';
import { type LessonNeed, lessonNeeds } from '../needs.ts';
import { parseCheck } from './parse-check.ts';
import { parseWords, type Section, type Words, wrong } from './parse-markdown.ts';
import { parseFigures } from './parse-pictures.ts';
import { parseSubject, parseView, parseWindowFields } from './parse-stage.ts';
import { parsePlaces, type Place } from '../place.ts';
import { milestoneId } from '../project.ts';

/** A name that can be a folder and a namespace. */
export const plainName = /^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/;

/** What the steps of a lesson are read from, besides lesson.yaml. */
interface Sources {
  readonly words: Words;
  readonly namespace: string;
  readonly files: LessonFiles;
  /** If true, a step without a type is a `do` step. */
  readonly isFirstForm: boolean;
  /** The paths in `{{id.path}}`, by id. */
  readonly told: ReadonlyMap<string, ReadonlySet<string>>;
}

/** The files of a lesson's folder, by path. Only pictures and solutions need their text. */
export type LessonFiles = ReadonlyMap<string, string>;

/** Reads lesson.yaml and the texts of one language. Throws LessonError, which says where the mistake is. */
export function parseLesson(structureText: string, wordsText: string, files: LessonFiles = new Map()): Lesson {
  const structure = withoutObsoleteFields(parsePlaces(structureText));
  checkLessonFormat(structure);
  // Only lessons for the first release have a chapter. Their steps have no type.
  const isFirstForm = structure.has('chapter');
  structure.onlyHas(isFirstForm ? [...fields.lesson, 'chapter'] : fields.lesson);
  const words = parseWords(wordsText);
  const namespace = structure.has('namespace') ? structure.at('namespace').like(plainName, 'my-lesson') : 'default';
  if (namespace.startsWith('kube-'))
    structure.at('namespace').fail('this namespace belongs to Kubernetes, and a reset would delete it');
  for (const field of ['start', 'broken', 'converts', 'usesWholeCluster', 'repository'])
    if (namespace === 'default' && structure.has(field))
      structure.at(field).fail(`${field} needs a namespace of the lesson's own`);
  const steps: LessonStep[] = [];
  // In double quotes, as in the build's JSON, the backslash of a path is doubled.
  const told = pathsIn([structureText.replaceAll('\\\\', '\\'), wordsText, ...files.values()].join('\n'));
  for (const place of structure.at('steps').items())
    steps.push(parseStep(place, steps, { words, namespace, files, told, isFirstForm }));
  if (steps.length === 0) structure.fail('the lesson has no steps');
  // Progress could not tell one who had finished from one who has only this step left.
  if (steps.at(-1)?.added !== 0)
    structure.at('steps').items().at(-1)?.at('added').fail('put added steps before the last step');
  if (steps.at(-1)?.isOptional)
    structure
      .at('steps')
      .items()
      .at(-1)
      ?.at('optional')
      .fail('the last step ends the lesson, so it cannot be optional');
  for (const section of words.sections.values())
    if (!steps.some((step) => step.id === section.id))
      throw wrong(section.line, `lesson.yaml has no step "${section.id}"`);
  checkPortIds(structure.at('steps'), steps);
  checkNames(wordsText, steps);
  const minutes = structure.at('minutes').value ?? estimateMinutes(steps, files);
  return {
    id: structure.at('id').like(plainName, 'my-lesson'),
    minutes: typeof minutes === 'number' ? minutes : structure.at('minutes').fail('minutes has to be a number'),
    title: words.title,
    summary: words.summary,
    namespace,
    start: structure.at('start').map((file) => fileAt(file, 'start', files)),
    broken: structure.at('broken').map((file) => fileAt(file, 'start', files)),
    converts: structure.at('converts').map(parseConversion),
    usesWholeCluster: structure.at('usesWholeCluster').flag(),
    controlPlanes: structure.has('controlPlanes') ? controlPlanesOf(structure) : undefined,
    nodes: structure.has('nodes') ? parseNodes(structure) : undefined,
    ...(structure.at('emptyMachines').flag() && parseEmptyMachines(structure)),
    ...(structure.at('ownLab').flag() && { ownLab: true }),
    ...(structure.has('needs') && { needs: structure.at('needs').map(parseNeed) }),
    nodeLabels: structure.at('nodeLabels').texts(),
    secondCluster: structure.has('secondCluster')
      ? structure.at('secondCluster').like(plainName, 'harbour')
      : undefined,
    repository: structure.at('repository').flag(),
    milestone: parseMilestone(structure, steps),
    needsSuccess: structure.at('needsSuccess').flag(),
    ...(structure.at('showsLabels').flag() && { showsLabels: true }),
    added: parseRevision(structure.at('added')),
    resources: structure.at('resources').map(parseOwnResource),
    steps,
  };
}

function parseNeed(place: Place): LessonNeed {
  return lessonNeeds.find((need) => need === place.value) ?? place.fail(`needs takes only ${lessonNeeds.join(', ')}`);
}

function parseOwnResource(place: Place): LessonResource {
  const resource = resourceAt(place);
  if (resource.name === undefined && resource.labelSelector === undefined)
    place.fail(`a reset would delete all ${resource.resource}: add a name or a label`);
  return resource;
}

/** An item of `ports` is a fixed number, or a mapping with an id. */
function parsePorts(place: Place): Pick<LessonStep, 'ports' | 'hostPorts'> {
  const isMapping = ({ value }: Place): boolean => typeof value === 'object' && value !== null;
  const fixed = place.items().filter((item) => !isMapping(item));
  const hostPorts = place.items().filter(isMapping).map(parseHostPort);
  return { ports: fixed.map(parsePortNumber), ...(hostPorts.length > 0 && { hostPorts }) };
}

/** `{{id}}` can mean only one thing. */
function checkPortIds(place: Place, steps: readonly LessonStep[]): void {
  const ids = steps
    .flatMap(({ asks, objects, hostPorts = [] }) => [...asks, ...objects, ...hostPorts])
    .map(({ id }) => id);
  for (const [index, { hostPorts = [] }] of steps.entries())
    for (const { id } of hostPorts)
      if (ids.indexOf(id) !== ids.lastIndexOf(id))
        place.at(index).at('ports').fail(`another port, value or object has the id "${id}"`);
}

function parseConversion(place: Place): LessonConversion {
  place.onlyHas(fields.converts);
  const { resource, name = '' } = resourceAt(place.at('object'));
  if (resource !== 'replicationcontrollers' || !plainName.test(name))
    place.at('object').fail('write the old object like replicationcontrollers/web');
  const to = (['ReplicaSet', 'Deployment'] as const).find((kind) => kind === place.at('to').text());
  return { name, to: to ?? place.at('to').fail('to has to be ReplicaSet or Deployment') };
}

function controlPlanesOf(structure: Place): number {
  const place = structure.at('controlPlanes');
  if (!structure.at('usesWholeCluster').flag()) place.fail('controlPlanes needs usesWholeCluster');
  return [1, 3, 5].find((count) => count === place.value) ?? place.fail('controlPlanes has to be 1, 3 or 5');
}

function parseEmptyMachines(structure: Place): Pick<Lesson, 'emptyMachines' | 'nodes'> {
  for (const field of ['namespace', 'resources', 'nodeLabels', 'secondCluster', 'milestone'])
    if (structure.has(field))
      structure.at(field).fail(`${field} needs a cluster, and emptyMachines begins without one`);
  return { emptyMachines: true, nodes: structure.has('nodes') ? parseNodes(structure) : { setUp: [], cleanUp: [] } };
}

function parseNodes(structure: Place): Lesson['nodes'] {
  const place = structure.at('nodes');
  if (!structure.at('usesWholeCluster').flag() && !structure.at('emptyMachines').flag())
    place.fail('nodes needs usesWholeCluster');
  place.onlyHas(fields.nodes);
  const parseLine = (line: Place): NodeLine => {
    line.onlyHas(['ssh', line.has('until') ? 'until' : 'run']);
    const ssh = line.at('ssh').like(plainName, 'node-1');
    return line.has('until') ? { ssh, until: line.at('until').text() } : { ssh, run: line.at('run').text() };
  };
  const files = place.at('files').map((file) => {
    const [ssh = '', path = ''] = file.like(/^[a-z0-9-]+:(?:\/\w[\w.-]*)+$/, 'node-1:/root/backup.db').split(':');
    return { ssh, path };
  });
  const lines = { setUp: place.at('setUp').map(parseLine), cleanUp: place.at('cleanUp').map(parseLine) };
  return files.length === 0 ? lines : { ...lines, files };
}

/** The path of a file that exists in a folder of the lesson. */
function fileAt(place: Place, folder: string, files: LessonFiles): string {
  const path = place.text();
  if (!path.startsWith(`${folder}/`)) place.fail(`"${path}" has to be in the folder ${folder}/`);
  return files.has(path) ? path : place.fail(`the lesson has no file "${path}"`);
}

/** The paths in `{{id.path}}`, by id. */
function pathsIn(text: string): ReadonlyMap<string, ReadonlySet<string>> {
  const paths = new Map<string, Set<string>>();
  for (const [, name = ''] of text.matchAll(placeholder)) {
    const [id = '', ...path] = name.split('.');
    if (path.length > 0) paths.set(id, (paths.get(id) ?? new Set()).add(path.join('.')));
  }
  return paths;
}

/** Every `{{id}}` and every link to `#id` in the texts has to mean a value or an object of the lesson. */
function checkNames(wordsText: string, steps: readonly LessonStep[]): void {
  const objects = new Set(steps.flatMap((step) => step.objects.map(({ id }) => id)));
  const values = new Set([...steps.flatMap(({ asks }) => asks), ...hostPortsOf({ steps })].map(({ id }) => id));
  for (const [index, line] of wordsText.split('\n').entries()) {
    for (const [, name = ''] of line.matchAll(placeholder))
      if (!objects.has(name.split('.')[0] ?? '') && !values.has(name))
        throw wrong(index + 1, `lesson.yaml has no value or object for "{{${name}}}"`);
    for (const [, id = ''] of line.matchAll(/\]\(#([^()]*)\)/g))
      if (!objects.has(id)) throw wrong(index + 1, `lesson.yaml has no object "${id}"`);
  }
}

function parseStep(
  place: Place,
  before: readonly LessonStep[],
  { words, namespace, files, told, isFirstForm }: Sources,
): LessonStep {
  place.onlyHas(fields.steps);
  const id = place.at('id').text();
  if (before.some((step) => step.id === id)) place.at('id').fail(`there are two steps "${id}"`);
  const written = words.sections.get(id) ?? place.at('id').fail(`the texts have no step "${id}"`);
  const type = isFirstForm && !place.has('type') ? 'do' : (place.at('type').text() as StepType);
  if (!stepTypes.includes(type)) place.at('type').fail(`"${type}" is not one of ${stepTypes.join(', ')}`);
  const section = type === 'read' ? withOwnText(written) : written;
  if (type === 'read') checkReading(place, section);
  const used = new Set<string>();
  const textOf = (at: Place) => (name: string) => {
    used.add(name);
    return section.named.get(name)?.text ?? at.fail(`the texts of the step "${id}" have no line "- ${name}: …"`);
  };
  const checksAt = (line: 'check' | 'keep' | 'mistake') =>
    place.at(`${line}s`).map((at) => {
      const check = parseCheck(at, namespace, (name) => textOf(at)(`${line} ${name}`));
      if (check.kind === 'file' && !place.at('files').texts().includes(check.path))
        at.fail(`"${check.path}" has to be in the step’s files`);
      if (line !== 'check') return at.has('inOrder') ? at.fail('inOrder is only for checks') : check;
      return {
        ...check,
        ...(at.at('inOrder').flag() && { ifEarly: textOf(at)(`mistake ${check.id}`) }),
        ...(section.named.has(`unmet ${check.id}`) && { unmet: textOf(at)(`unmet ${check.id}`) }),
      };
    });
  const commands = place.at('commands').map(parseCommand);
  const objects = place.at('objects').map((object) => parseObject(object, namespace, told));
  const solution = place.at('solution').map((file) => fileAt(file, 'solutions', files));
  const manifests = solution.map((path) => files.get(path) ?? '');
  const step: LessonStep = {
    id,
    type,
    ...(place.at('optional').flag() && { isOptional: true }),
    title: section.title,
    ...stepTextsOf(section, commands, manifests),
    ...(section.inBook && { inBook: stepTextsOf(section.inBook, commands, manifests) }),
    figures: parseFigures(section, type, files),
    questions: [
      ...(place.has('options') ? [parseQuestion(place, type, '', textOf)] : []),
      ...place.at('questions').map((question) => parseQuestion(question, type, question.at('id').text(), textOf)),
    ],
    asks: place.at('ask').map((ask) => parseAsk(ask, textOf(ask))),
    commands,
    afterRestart: place.at('afterRestart').map(parseRestartCommand),
    ...(place.has('ports') && parsePorts(place.at('ports'))),
    files: place.at('files').map((file) => fileAt(file, 'files', files)),
    checks: checksAt('check'),
    invariants: checksAt('keep'),
    mistakes: checksAt('mistake'),
    ...(place.has('deletes') && { deletes: place.at('deletes').map(resourceAt) }),
    ...(place.has('assumesOnce') && {
      assumesOnce: place.at('assumesOnce').map((line) => parseKnownCommand(line, [...before, { commands }])),
    }),
    objects,
    view: parseView(place.at('view')),
    about: parseSubject(place.at('about'), namespace, [...before.flatMap((each) => each.objects), ...objects]),
    ...parseWindowFields(place),
    picture: parsePicture(place.at('picture'), section, files),
    covers: place.at('covers').texts(),
    guess: parseGuess(place.at('guess'), before),
    showsCauses: place.at('hasNoRiddle').flag(),
    leavesHiddenCause: place.at('leavesRiddle').flag(),
    added: parseRevision(place.at('added')),
    solution,
    ...(place.has('examples') && { examples: place.at('examples').map((one) => parseExample(one, before, files)) }),
  };
  for (const [name, { line }] of section.named)
    if (!used.has(name)) throw wrong(line, `lesson.yaml has no "${name}" in the step "${id}"`);
  checkForm(place, step);
  return step;
}

function parsePicture(place: Place, { id, line, picture }: Section, files: LessonFiles): LessonPicture | undefined {
  if (place.value === undefined && picture === undefined) return undefined;
  if (place.value === undefined) throw wrong(line, `lesson.yaml has no picture in the step "${id}"`);
  return {
    path: place.text(),
    source: files.get(fileAt(place, 'pictures', files)) ?? '',
    description: picture ?? place.fail(`the texts of the step "${id}" have no line "- picture: …"`),
  };
}

/** readLesson adds the text of a file. */
function parseExample(place: Place, before: readonly LessonStep[], files: LessonFiles): LessonExample {
  const name = place.text();
  if (before.some(({ id }) => id === name)) return { stepId: name };
  if (files.has(name)) return { path: name, text: '' };
  const [, lessonId, stepId] = /^lesson:([^/]+)\/(.+)$/.exec(name) ?? [];
  if (lessonId !== undefined && stepId !== undefined) return { lessonId, stepId };
  return place.fail(`"${name}" is neither an earlier step, a file of the lesson, nor like lesson:pods/write`);
}

function parseKnownCommand(place: Place, steps: readonly Pick<LessonStep, 'commands'>[]): string {
  const line = place.text();
  const isKnown = steps.some(({ commands }) => commands.some(({ run }) => run === line));
  return isKnown ? line : place.fail(`"${line}" is no command of this or an earlier step`);
}

function parseGuess(place: Place, before: readonly LessonStep[]): string | undefined {
  const id = place.optionalText();
  if (id !== undefined && !before.some((step) => step.id === id && step.type === 'predict'))
    place.fail(`no predict step "${id}" comes before this step`);
  return id;
}

function parseRevision(place: Place): number {
  const revision = place.value ?? 0;
  return typeof revision === 'number' && Number.isInteger(revision) && revision >= 0
    ? revision
    : place.fail('added has to be the number of a revision, such as 1');
}

function stepTextsOf(section: Section, commands: readonly LessonCommand[], manifests: readonly string[]): StepTexts {
  const { body, task, result, today, compare, notes } = section;
  return {
    body: task === undefined ? body : `${body}\n\n${task}`,
    hasTask: task !== undefined,
    hints: hintsOf(section, commands, manifests),
    result,
    today,
    compare,
    notes,
  };
}

/** The last hint is the whole answer: its manifests, then the solution in the texts, or else the step's commands. */
function hintsOf(
  { hints, solution }: Section,
  commands: readonly LessonCommand[],
  manifests: readonly string[],
): readonly string[] {
  const blocks = manifests.map((manifest) => `~~~~yaml\n${manifest.trimEnd()}\n~~~~`);
  const answer = blocks.concat(solution ?? commands.map(({ run }) => `\`${run}\``)).join('\n\n');
  return answer === '' ? hints : [...hints, answer];
}

function checkReading(place: Place, { line, body, hints, task, result, compare, solution }: Section): void {
  place.onlyHas([
    'id',
    'type',
    'optional',
    'view',
    'about',
    'layout',
    'rows',
    'problems',
    'provokes',
    'files',
    'covers',
    'added',
    'leavesRiddle',
  ]);
  if (body === '') throw wrong(line, 'a read step needs a text');
  if ((hints[0] ?? task ?? result ?? compare ?? solution) !== undefined)
    throw wrong(line, 'a read step has no task, hint, solution, result or compare');
}

/** A step has to have what its type promises. */
function checkForm(place: Place, step: LessonStep): void {
  const { type, questions, checks, compare } = step;
  const ids = new Set<string>();
  for (const { id, after } of allChecksOf(step)) {
    if (ids.has(id)) place.fail(`the step has two checks "${id}"`);
    if (after !== undefined && !ids.has(after)) place.fail(`no check "${after}" comes before the check "${id}"`);
    ids.add(id);
  }
  if (type === 'predict' && questions.length !== 1) place.fail('a predict step needs options');
  if (place.has('type') && (type === 'do' || type === 'repair') && checks.length === 0)
    place.fail(`a ${type} step needs checks`);
  if (type === 'observe' && questions.length + checks.length === 0)
    place.fail('an observe step needs options or checks');
  if (type === 'explain' && compare === undefined)
    place.fail('an explain step needs a line "- compare: …" in the texts');
}

function parseQuestion(
  place: Place,
  type: StepType,
  id: string,
  textOf: (at: Place) => (name: string) => string,
): LessonQuestion {
  if (id !== '') place.onlyHas(fields.questions);
  const name = (option: string) => (id === '' ? option : `${id}.${option}`);
  const right = place.at('right').text();
  const options = place.at('options').map((option): LessonOption => {
    const key = option.text();
    const isRight = key === right;
    return {
      id: key,
      isRight,
      text: textOf(option)(`option ${name(key)}`),
      reply: isRight ? '' : textOf(option)(`reply ${name(key)}`),
    };
  });
  if (options.length < 2) place.at('options').fail(`a ${type} step needs at least two options`);
  if (!options.some((option) => option.isRight)) place.at('right').fail(`"${right}" is not one of the options`);
  return { id, text: id === '' ? '' : textOf(place)(`question ${id}`), options };
}

function parseObject(place: Place, namespace: string, told: ReadonlyMap<string, ReadonlySet<string>>): LessonObject {
  place.onlyHas(fields.objects);
  const which = (['new', 'gone'] as const).find((name) => place.has(name)) ?? 'any';
  if (which === 'gone' && place.has('prefer')) place.fail('write either gone or prefer');
  const id = place.at('id').text();
  return {
    id,
    which,
    ...(place.has('prefer') && { prefer: place.at('prefer').text() }),
    ...(place.at('isSnapshot').flag() && { isSnapshot: true }),
    resource: resourceAt(place.at(which === 'any' ? 'object' : which)),
    namespace: place.at('namespace').optionalText() ?? namespace,
    paths: [...(told.get(id) ?? [])],
  };
}

function parseAsk(place: Place, textOf: (name: string) => string): LessonAsk {
  place.onlyHas(fields.ask);
  const id = place.at('id').like(/^[a-z]+$/, 'name');
  const text = textOf(`ask ${id}`);
  const pattern = `^(?:${place.at('pattern').text()})$`;
  const except = place.at('except').optionalText();
  try {
    // Not a RegExp, whose time can explode.
    const compiled = compileRegex(pattern);
    return { id, text, pattern, except, fits: (value) => compiled.test(value) };
  } catch (error) {
    return place.at('pattern').fail(messageOf(error));
  }
}

function parseCommand(place: Place): LessonCommand {
  if (typeof place.value === 'string')
    return { run: place.text(), shown: place.text(), hasButton: false, keepsRunning: false };
  place.onlyHas(fields.commands);
  return parseCommandFields(place);
}

/** Without `unless`, it takes every field of a command. */
function parseRestartCommand(place: Place): LessonCommand {
  if (typeof place.value === 'string' || !place.has('unless')) return parseCommand(place);
  place.onlyHas(fields.afterRestart);
  return { ...parseCommandFields(place), unless: place.at('unless').text() };
}

function parseCommandFields(place: Place): LessonCommand {
  return {
    run: place.at('run').text(),
    shown: place.at('shown').value === '' ? '' : (place.at('shown').optionalText() ?? place.at('run').text()),
    hasButton: place.at('hasButton').value === true,
    keepsRunning: place.at('keepsRunning').value === true,
    ...(place.has('isInput') ? { isInput: place.at('isInput').flag() } : {}),
    ...(place.at('isQuoted').flag() && { isQuoted: true }),
  };
}

/** Reads the field `milestone` of a lesson. Throws LessonError. */
function parseMilestone(lesson: Place, steps: readonly LessonStep[]): number | undefined {
  const { value } = lesson.at('milestone');
  if (value === undefined && !steps.flatMap(allChecksOf).some(({ kind }) => kind === 'trial')) return undefined;
  if (typeof value === 'number' && lesson.at('id').value === milestoneId(value)) return value;
  return lesson.at('milestone').fail('only the lessons of the course’s project have a milestone or a trial');
}
