import { jsonEqual, valueAtField } from '../../base/index.ts';
import { decodeTextFile } from '../../formats/index.ts';
import { type ProjectSource, valuesFilesOf } from '../../formats/messages/index.ts';
import { isJsonObject, type JsonObject } from '../../kubernetes/api/index.ts';
import { endOfList, type FieldChange, type FieldPath, inOrderOfManifest } from '../../why/index.ts';
import { nodeChartHost, repeatableHost } from '../../tools/helm/index.ts';
import { withTexts } from '../files/edited-files.ts';
import { indexOfLive, isRenderedAs } from './live-origin.ts';
import { comparablePath, isSamePath } from '../files/paths.ts';
import { renderSource } from '../sources/render-source.ts';
import type { RenderedObjects, RenderHost } from '../sources/rendering.ts';
import { type EditTools, type FileTexts, guessEdits } from './source-edits.ts';

/** A fix of a live object, and the source from which that was applied. */
export interface WantedFix {
  readonly source: ProjectSource;
  readonly live: object;
  readonly changes: readonly FieldChange[];
  /** The sources that run in the cluster, such as other releases of the chart. */
  readonly applied: readonly ProjectSource[];
}

/** What a proof needs beside the files. */
export interface FixHost extends RenderHost, Pick<EditTools, 'changeFields'> {
  /** The sources that may use a file too, such as the other overlays of a base. */
  usersOf(file: string): Promise<readonly ProjectSource[]>;
}

/** Edits after which a source renders the wanted values. */
export interface ProvenFix {
  readonly edits: readonly { readonly file: string; readonly before: string; readonly after: string }[];
  /** Each rendered object that changes, the fixed one first. Of its `changes`, the wanted ones are left out. */
  readonly objects: readonly ChangedObject[];
  /** Those that change too. Without `objects`, the edits would break its rendering. */
  readonly otherSources: readonly { readonly source: ProjectSource; readonly objects?: readonly ChangedObject[] }[];
}

/** An object of two renderings. Its name changes if it has a hash of its content. */
export interface ChangedObject {
  readonly before: JsonObject;
  readonly after: JsonObject;
  readonly changes: readonly FieldChange[];
}

type Render = (
  source: ProjectSource,
  texts: FileTexts,
) => Promise<(RenderedObjects & { inputs: readonly string[] }) | undefined>;

/** For each change. Each guess costs a rendering. */
const guessesMax = 12;

/**
 * Finds the edits that make a fix in a source, and proves them by rendering again. It writes nothing. Undefined if no
 * edit gives the wanted values, or if the source no longer renders the values that the live object has there.
 */
export async function proveFix(host: FixHost, wanted: WantedFix): Promise<ProvenFix | undefined> {
  const { source, live, changes: ofLive } = wanted;
  const render = createRender(host);
  const first = await render(source, new Map());
  const index = indexOfLive(first?.objects ?? [], live);
  const object = first?.objects[index];
  const changes = object && inOrderOfManifest(ofLive, live, object);
  if (first === undefined || object === undefined || changes === undefined) return undefined;
  const isAsApplied = ({ path }: FieldChange, at: number): boolean =>
    isRenderedAs(valueAtField(object, path), valueAtField(live, ofLive[at]?.path ?? []));
  if (!changes.every(isAsApplied)) return undefined;

  const readOriginal = (file: string) => host.files.read(file).then(decodeTextFile, () => undefined);
  let best: Attempt | undefined = { texts: new Map(), rendering: first, extras: [] };
  for (const change of changes) {
    if (best === undefined) return undefined;
    const { texts }: Attempt = best;
    const tools = { ...host, read: async (file: string) => texts.get(file) ?? readOriginal(file) };
    best = await bestAttempt(tools, (edited) => render(source, edited), best, index, change);
  }
  if (best === undefined || best.texts.size === 0) return undefined;

  const objects = changedObjects(first.objects, best.rendering.objects, index, changes);
  const edits = await Promise.all(
    [...best.texts].map(async ([file, after]) => ({ file, before: (await readOriginal(file)) ?? '', after })),
  );
  return { edits, objects, otherSources: await findOtherSources(host, render, wanted, first.inputs, best.texts) };
}

/** Renders sources with edited texts. Chance and time are the same in each rendering. */
export function createRender(host: RenderHost): Render {
  const chartHost = repeatableHost(host.chartHost ?? nodeChartHost);
  return async (which, texts) => {
    const rendering = await renderSource({ ...host, chartHost, files: withTexts(host.files, texts) }, which);
    return 'failure' in rendering ? undefined : rendering;
  };
}

/** A rendering with edits, and what the last one has changed beside its field. */
interface Attempt {
  readonly texts: FileTexts;
  readonly rendering: RenderedObjects;
  readonly extras: readonly FieldChange[];
}

/** The guess that makes one more change, and changes the fewest other fields. */
async function bestAttempt(
  tools: EditTools,
  render: (texts: FileTexts) => Promise<RenderedObjects | undefined>,
  last: Attempt,
  index: number,
  change: FieldChange,
): Promise<Attempt | undefined> {
  const { objects } = last.rendering;
  if (hasChange(objects[index], change)) return last;
  const traces = (await last.rendering.trace()).objects;
  const traced =
    traces[
      indexOfLive(
        traces.map(({ object }) => object),
        objects[index] ?? {},
      )
    ];
  if (traced === undefined) return undefined;

  let best: Attempt | undefined;
  const tried = new Set<string>();
  for await (const edited of guessEdits(tools, traced, change)) {
    const key = JSON.stringify([...edited]);
    if (edited.size === 0 || tried.has(key)) continue;
    if (tried.add(key).size > guessesMax) break;
    const texts = new Map([...last.texts, ...edited]);
    const rendering = await render(texts);
    if (rendering?.objects.length !== objects.length || !hasChange(rendering.objects[index], change)) continue;

    const extras = changedObjects(objects, rendering.objects, index, [change]).flatMap((each) => each.changes);
    // A line at a wrong place can swallow the fields below it.
    if (change.value !== undefined && extras.some(({ value }) => value === undefined || value === null)) continue;
    if (best === undefined || extras.length < best.extras.length) best = { texts, rendering, extras };
    if (extras.length === 0) break;
  }
  return best;
}

function hasChange(object: JsonObject | undefined, { path, value }: FieldChange): boolean {
  const list = path.at(-1) === endOfList ? valueAtField(object ?? {}, path.slice(0, -1)) : undefined;
  const found = Array.isArray(list) ? list : [valueAtField(object ?? {}, path) ?? undefined];
  return found.some((each) => jsonEqual(each, value));
}

/** Pairs the objects of two renderings by their order. The one at `index` comes first, without the wanted changes. */
function changedObjects(
  befores: readonly JsonObject[],
  afters: readonly JsonObject[],
  index = -1,
  wanted: readonly FieldChange[] = [],
): readonly ChangedObject[] {
  const wantedPaths = wanted.map(({ path }) => path.filter((key) => key !== endOfList));
  const isWanted = ({ path }: FieldChange): boolean =>
    wantedPaths.some((other) => path.every((key, at) => at >= other.length || key === other[at]));
  const pairs = Array.from({ length: Math.max(befores.length, afters.length) }, (_, at) => {
    const before = befores[at] ?? {};
    const after = afters[at] ?? {};
    return { before, after, changes: differences(before, after, []).filter((each) => at !== index || !isWanted(each)) };
  });
  return [
    ...pairs.filter((_, at) => at === index),
    ...pairs.filter((each, at) => at !== index && each.changes.length > 0),
  ];
}

/** The changes that turn one value into another. A list whose length changes is replaced. */
function differences(before: unknown, after: unknown, path: FieldPath): readonly FieldChange[] {
  if (jsonEqual(before, after)) return [];
  if (Array.isArray(before) && Array.isArray(after) && before.length === after.length)
    return before.flatMap((item, at) => differences(item, after[at], [...path, at]));
  if (!isJsonObject(before) || !isJsonObject(after)) return [{ path, value: after }];
  const keys = new Set([...Object.keys(before), ...Object.keys(after)]);
  return [...keys].flatMap((key) => differences(before[key], after[key], [...path, key]));
}

/** The sources beside the wanted one whose objects change with these texts. */
export async function findOtherSources(
  host: FixHost,
  render: Render,
  { source: own, applied }: Pick<WantedFix, 'source' | 'applied'>,
  ownInputs: readonly string[],
  texts: FileTexts,
): Promise<ProvenFix['otherSources']> {
  const isAlike = (a: ProjectSource, b: ProjectSource): boolean =>
    isSamePath(a.folder, b.folder) &&
    jsonEqual(valuesFilesOf(a).map(comparablePath), valuesFilesOf(b).map(comparablePath));
  const withoutPaths = (source: ProjectSource): object => ({ ...source, folder: '', valuesFiles: [] });
  const running = applied.filter(
    (source) => !isAlike(source, own) || !jsonEqual(withoutPaths(source), withoutPaths(own)),
  );
  const isOwnInput = (file: string): boolean => ownInputs.some((each) => isSamePath(each, file));
  const others = [...running];
  for (const source of (await Promise.all([...texts.keys()].map(host.usersOf))).flat())
    if (![own, ...others].some((known) => isAlike(known, source))) others.push(source);

  const found: ProvenFix['otherSources'][number][] = [];
  for (const source of others) {
    const before = await render(source, new Map());
    // A base of this source, or its chart without values files, is used only through it.
    const isPartOfOwn = valuesFilesOf(source).length === 0 && before?.inputs.every(isOwnInput);
    if (before === undefined || (isPartOfOwn && !running.includes(source))) continue;
    const after = await render(source, texts);
    const objects = after && changedObjects(before.objects, after.objects);
    if (objects?.length !== 0) found.push({ source, ...(objects && { objects }) });
  }
  return found;
}
