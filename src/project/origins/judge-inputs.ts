import { closest, jsonEqual, valueAtField } from '../../base/index.ts';
import { decodeTextFile, type InputNote, type SourcePlace, type Trace } from '../../formats/index.ts';
import type { ObjectName, ProjectSource } from '../../formats/messages/index.ts';
import type { FieldPath } from '../../why/index.ts';
import type { Files } from '../../tools/shared/index.ts';
import { withTexts } from '../files/edited-files.ts';
import { indexOfLive } from './live-origin.ts';
import { renderSource } from '../sources/render-source.ts';

/** A problem of an object that a source has rendered. It is plain JSON. */
export interface BlamedObject {
  readonly object: ObjectName;
  /** Empty if no field is known. */
  readonly field: FieldPath;
  /** Two containers of its pods compete. */
  readonly hasRivals: boolean;
}

/** A note, with the indexes of the problems that it explains. */
export interface JudgedInput {
  readonly note: InputNote;
  readonly explains: readonly number[];
}

/** A note may cost a rendering. */
const notesMax = 20;

/** Decides which notes of a source's trace explain which problems. */
export async function judgeInputs(
  files: Files,
  source: ProjectSource,
  trace: Trace,
  problems: readonly BlamedObject[],
): Promise<readonly JudgedInput[]> {
  const judged: JudgedInput[] = [];
  for (const note of trace.notes.slice(0, notesMax)) {
    const verdicts = problems.length === 0 ? [] : await judge(files, source, trace, note, problems);
    const explains = [...problems.keys()].filter((index) => verdicts[index]);
    if (explains.length > 0 || !note.needsProblem) judged.push({ note, explains });
  }
  return judged;
}

async function judge(
  files: Files,
  source: ProjectSource,
  trace: Trace,
  note: InputNote,
  problems: readonly BlamedObject[],
): Promise<readonly boolean[]> {
  const objects = trace.objects.map(({ object }) => object);
  const { fields } = note;
  if (fields !== undefined)
    return problems.map(({ object, field }) =>
      fields.some(({ index, path }) => jsonEqual(path, field) && index === indexOf(objects, object)),
    );
  if (note.type === 'patch-adds-container') return problems.map((problem) => isUnwanted(note, objects, problem));
  if (note.type === 'unread-value')
    return Promise.all(problems.map((problem) => isMeantFor(files, note.key, trace, problem)));
  if (!('nearMiss' in note) || note.nearMiss === undefined) return [];

  // An input that has missed its target explains a field that it would have changed.
  const { place, nearMiss } = note;
  const lines = await readLines(files, place);
  const line = lines[place.line - 1] ?? '';
  const repaired =
    line.slice(0, place.column - 1) + line.slice(place.column - 1).replace(nearMiss.wanted, () => nearMiss.found);
  const texts = new Map([[place.file, lines.with(place.line - 1, repaired).join('\n')]]);
  const rendering = await renderSource({ files: withTexts(files, texts) }, source);
  if ('failure' in rendering) return [];
  return problems.map(({ object, field }) => {
    const [before, after] = [objects, rendering.objects].map((all) => all[indexOf(all, object)]);
    return (
      before !== undefined && after !== undefined && !jsonEqual(valueAtField(before, field), valueAtField(after, field))
    );
  });
}

const indexOf = (objects: readonly object[], { kind, ...metadata }: ObjectName): number =>
  indexOfLive(objects, { kind, metadata });

const readLines = async (files: Files, { file }: SourcePlace): Promise<readonly string[]> =>
  decodeTextFile(await files.read(file)).split('\n');

/** A sidecar may fail like any container. It is unwanted if it competes, or if it fails as a copy of its neighbour. */
function isUnwanted(
  note: InputNote & { readonly type: 'patch-adds-container' },
  objects: readonly object[],
  { object, field, hasRivals }: BlamedObject,
): boolean {
  if (object.kind !== note.object.kind || object.name !== note.object.name) return false;
  const at = field.findIndex((step) => step === 'containers' || step === 'initContainers');
  const list = at < 0 ? undefined : valueAtField(objects[indexOf(objects, object)] ?? {}, field.slice(0, at + 1));
  if (hasRivals || !Array.isArray(list)) return hasRivals;
  const repositoryOf = (container: object): string => {
    const image = String(valueAtField(container, ['image']));
    return image.replace(/@.*|:[^/]*$/g, '');
  };
  const failing: object = list[Number(field[at + 1])] ?? {};
  const isCopied = (other: object): boolean => other !== failing && repositoryOf(other) === repositoryOf(failing);
  return valueAtField(failing, ['name']) === note.added && list.some(isCopied);
}

/** Example: `tag` in `  tag: "1.27"` */
const keyOfLine = /[\w-]+(?=["']?\s*:)/;

/** True if an unread key is a misspelled or misplaced form of the blamed field, or of a value from which that comes. */
async function isMeantFor(files: Files, key: string, trace: Trace, { object, field }: BlamedObject): Promise<boolean> {
  const objects = trace.objects.map((each) => each.object);
  const origin = trace.objects[indexOf(objects, object)]?.originOf(field);
  const origins = origin === undefined ? [] : [origin, ...(origin.parts ?? []).map((part) => part.origin)];
  const names = field.slice(field.lastIndexOf('spec') + 1).filter((step) => typeof step === 'string');
  for (const place of origins.filter(({ role }) => role === 'values'))
    names.push(...(keyOfLine.exec((await readLines(files, place))[place.line - 1] ?? '') ?? []));
  return closest(key.slice(key.lastIndexOf('.') + 1), names) !== undefined;
}
