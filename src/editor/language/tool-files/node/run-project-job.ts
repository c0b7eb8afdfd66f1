/** Finds, renders and traces sources in the tools' thread. A trace stays here, and the server asks it for single fields. */
import { homedir } from 'node:os';
import path from 'node:path';
import { fieldsOf, lazyLoad, listOf } from '../../../../base/index.ts';
import {
  decodeTextFile,
  type InputNote,
  isKustomizationFile,
  type Origin,
  type SourcePlace,
  type TracedObject,
} from '../../../../formats/index.ts';
import type { ProjectSource } from '../../../../formats/messages/index.ts';
import { isJsonObject } from '../../../../kubernetes/api/index.ts';
import { openRemoteFiles } from '../../../../tools/kubectl/index.ts';
import {
  comparablePath,
  listNearbyFiles,
  listProjectFiles,
  parseProjectFile,
  type ProjectFiles,
  renderSource,
  rootAround,
  skippedFolderAround,
  sourcesIn,
  sourcesOfFile,
} from '../../../../project/index.ts';
import type { Files } from '../../../../tools/shared/index.ts';
import type { FieldPath } from '../../../../why/index.ts';
import {
  type DownloadParams,
  findRendered,
  type RenderedManifest,
  type RenderedRef,
  type RenderFailure,
  type SourcesParams,
} from '../../project-requests.ts';
import { openEditedDisk } from './edited-disk.ts';

export type ProjectJob =
  /** rereads: the disk may have changed since the last such job. isNearby: the root is not listed whole. */
  | (SourcesParams & { readonly tool: 'sources'; readonly rereads: boolean; readonly isNearby: boolean })
  /** key: names the rendering for later jobs. Only with `variables` does it download. */
  | {
      readonly tool: 'render';
      readonly source: ProjectSource;
      readonly key: number;
      readonly variables?: Variables | undefined;
    }
  /** It renders again if the thread has forgotten the key. */
  | {
      readonly tool: 'origins';
      readonly source: ProjectSource;
      readonly key: number;
      readonly fields: readonly RenderedField[];
    };

export interface RenderedField {
  readonly object: RenderedRef;
  readonly path: FieldPath;
}

/** A rendering as plain data. */
export interface PlainRendering {
  /** Empty after a failure. */
  readonly text: string;
  readonly failure?: RenderFailure;
  readonly inputs: readonly string[];
  readonly resourceFiles: readonly string[];
  /** Where each object begins. */
  readonly starts: readonly (RenderedRef & Pick<RenderedManifest, 'origin' | 'chanceFields'>)[];
  readonly notes: readonly InputNote[];
}

export interface ProjectResult {
  readonly sources?: readonly ProjectSource[];
  readonly rendering?: PlainRendering;
  /** One for each field. */
  readonly origins?: readonly (Origin | undefined)[];
  /** By path, the files of the origins, the notes and the failure, as they were read. */
  readonly sourceTexts?: ReadonlyMap<string, string>;
}

type Variables = DownloadParams['variables'];
type Texts = ReadonlyMap<string, string>;

interface Traced {
  readonly files: Files;
  readonly rendering: PlainRendering;
  readonly objects: readonly (RenderedRef & Pick<TracedObject, 'originOf'>)[];
}

const tracesMax = 8;
const traces = new Map<number, Traced>();
/** By the part of a root that they cover. */
const listings = new Map<string, Promise<ProjectFiles>>();

/** Rejects if a root has too many folders. */
export async function runProjectJob(job: ProjectJob, texts: Texts): Promise<ProjectResult> {
  if (job.tool === 'sources') return { sources: await findSources(job, texts) };
  const traced =
    job.tool === 'render'
      ? await trace(job.source, texts, job.variables)
      : (traces.get(job.key) ?? (await trace(job.source, texts)));
  traces.delete(job.key);
  traces.set(job.key, traced);
  for (const key of [...traces.keys()].slice(0, -tracesMax)) traces.delete(key);

  const { files, rendering, objects } = traced;
  if (job.tool === 'render') {
    const places = [...rendering.notes, rendering.failure].flatMap((each) => each?.place ?? []);
    return { rendering, sourceTexts: await readTexts(files, places) };
  }
  const origins = job.fields.map((field) => findRendered(objects, field.object)?.originOf(field.path));
  const places = origins.flatMap((origin) => (origin === undefined ? [] : [origin, ...origin.steps]));
  return { origins, sourceTexts: await readTexts(files, places) };
}

async function findSources(job: ProjectJob & { tool: 'sources' }, texts: Texts): Promise<readonly ProjectSource[]> {
  const { path: wanted, isNearby } = job;
  const { files } = await openEditedDisk(job.root ?? path.dirname(wanted), new Map());
  const isFolder = (await files.stat(wanted))?.isFolder === true;
  const folder = isFolder ? wanted : path.dirname(wanted);
  const root = job.root ?? (await rootAround(files, folder, homedir()));
  const list = (): Promise<ProjectFiles> =>
    isNearby
      ? listNearbyFiles(files, root, folder, isFolder)
      : listProjectFiles(files, root, { wanted, skipsManifests: !isFolder });
  const withEdits = (listed: ProjectFiles): ProjectFiles => ({
    ...listed,
    files: listed.files.map((each) => ({ ...each, text: texts.get(each.file) ?? each.text })),
  });
  if (job.rereads) listings.clear();
  if (isFolder) return sourcesIn(withEdits(await list()), wanted);

  const key = JSON.stringify([root, isNearby, isNearby ? folder : skippedFolderAround(files, root, wanted)]);
  const listing = (!(isNearby && job.isForCommand) && listings.get(key)) || list();
  listings.set(key, listing);
  return sourcesOfFile(withEdits(await listing), wanted);
}

async function trace(source: ProjectSource, texts: Texts, variables?: Variables): Promise<Traced> {
  const disk = await openEditedDisk(source.folder, texts);
  const { files } = disk;
  let needsDownload = false;
  const openRemote = lazyLoad(async () => {
    if (variables !== undefined) return openRemoteFiles(variables);
    needsDownload = true;
    throw new Error('remote addresses are not downloaded here');
  });
  const result = await renderSource({ files, openRemote }, source);
  const names = await namesAsOpened(files, source.folder, result.inputs);
  const named = <T extends SourcePlace>(place: T): T => ({ ...place, file: names.get(place.file) ?? place.file });
  const inputs = [...new Set(result.inputs.map((file) => names.get(file) ?? file))];
  if ('failure' in result) {
    const { message, place, isUnsupported = false, unmatchedPatch } = result.failure;
    const failure = {
      message,
      place: named(place),
      isUnsupported: isUnsupported || needsDownload || disk.hasRefused,
      needsDownload,
      ...(unmatchedPatch && { unmatchedPatch }),
    };
    return { files, objects: [], rendering: { text: '', failure, inputs, resourceFiles: [], starts: [], notes: [] } };
  }

  const namedOrigin = ({ parts, ...origin }: Origin): Origin => ({
    ...named(origin),
    steps: origin.steps.map(named),
    ...(parts && { parts: parts.map((part) => ({ ...part, origin: namedOrigin(part.origin) })) }),
  });
  const traced = await result.trace();
  const objects = traced.objects.map((each, index) => ({
    // A trace renders again, so a random name is another one there.
    ...refOf((traced.objects.length === result.objects.length && result.objects[index]) || each.object),
    originOf(field: FieldPath) {
      const origin = each.originOf(field);
      return origin && namedOrigin(origin);
    },
  }));
  const chance = await result.findChanceFields?.();
  const starts = objects.map(({ originOf, ...ref }, at) => ({
    ...ref,
    origin: originOf([]),
    chanceFields: chance?.[at],
  }));
  const notes = traced.notes.map((note) => ({ ...note, place: named(note.place) }));
  const resourceFiles = source.type === 'kustomization' ? await listedResources(files, inputs) : [];
  return { files, objects, rendering: { text: result.text, inputs, resourceFiles, starts, notes } };
}

/** The inputs that a kustomization among them lists as resources. */
async function listedResources(files: Files, inputs: readonly string[]): Promise<readonly string[]> {
  const kustomizations = inputs.filter((file) => isKustomizationFile(path.basename(file)));
  const texts = await readTexts(
    files,
    kustomizations.map((file) => ({ file })),
  );
  const listed = [...texts].flatMap(([file, text]) => {
    const { resources, bases } = fieldsOf(parseProjectFile({ text }));
    return [...listOf(resources), ...listOf(bases)].map((entry) => path.resolve(file, '..', String(entry)));
  });
  const paths = new Set(listed.map(comparablePath));
  return inputs.filter((file) => paths.has(comparablePath(file)));
}

/** kustomize resolves links, but the editor knows a file by the way from the source's folder, such as /tmp on macOS. */
export async function namesAsOpened(files: Files, folder: string, inputs: readonly string[]): Promise<Texts> {
  const realPathOf = (file: string): Promise<string> => files.realPath(file).catch(() => file);
  const realFolder = await realPathOf(folder);
  const names = new Map<string, string>();
  for (const file of realFolder === folder ? [] : inputs) {
    const name = path.resolve(folder, path.relative(realFolder, file));
    if ((await realPathOf(name)) === file) names.set(file, name);
  }
  return names;
}

function refOf({ kind, metadata }: TracedObject['object']): RenderedRef {
  const { name = '', namespace } = isJsonObject(metadata) ? metadata : {};
  return { kind: String(kind), name: String(name), namespace: typeof namespace === 'string' ? namespace : undefined };
}

/** A file that can't be read, such as one of a packed subchart, is left out. */
async function readTexts(files: Files, places: readonly Pick<SourcePlace, 'file'>[]): Promise<Texts> {
  const texts = new Map<string, string>();
  for (const file of new Set(places.map((place) => place.file))) {
    const text = await files.read(file).then(decodeTextFile, () => undefined);
    if (text !== undefined) texts.set(file, text);
  }
  return texts;
}
