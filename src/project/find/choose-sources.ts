import { jsonEqual, type Message, message, MessageError } from '../../base/index.ts';
import {
  type ChartSource,
  type GivenSources,
  type ProjectSource,
  type RunRequest,
  valuesFilesOf,
} from '../../formats/messages/index.ts';
import { chartAround, chartSources } from './find-sources.ts';
import { kustomizationsOf } from './kustomization-users.ts';
import { isInFolder, isSamePath, nameOfPath, relativePath } from '../files/paths.ts';
import { listProjectFiles, type ProjectFile, type ProjectFiles } from '../files/project-files.ts';
import { renderSource } from '../sources/render-source.ts';
import { includesSource, isSameSource, isVariantOf, placeOfSource } from '../sources/source-identity.ts';
import {
  type Candidates,
  candidatesAround,
  candidatesWithoutWorkload,
  purposeOfSource,
  setsBeside,
  sourcesUsing,
} from './candidates.ts';
import type { Choosing, SourcesDialog, SourcesHost } from './choosing.ts';
import { withGivenFlags } from './command-line.ts';
import { manifestSetsIn } from './manifest-sets.ts';
import { type Evidence, offerSources } from './offer-sources.ts';
import { recallSources, refreshSource, rememberSources } from './remembered-sources.ts';
import { appNamespaceOf, findLiveSources, readSourceFacts, type SourceFacts, unmetNeedsOf } from './source-facts.ts';
import { dockerfilesAt, unusedAmong } from './unused-dockerfiles.ts';
import { writeManifests } from './write-manifests.ts';

/** What a run applies. */
export interface ChosenSources {
  /** The files below the request's root. Give `findOwnImages` the sources' folders as `near`, since it may have several apps. */
  readonly project: ProjectFiles;
  /** In the order in which they are applied. */
  readonly sources: readonly ProjectSource[];
}

/**
 * Decides the sources of a run: those that the request names, or that are remembered, or else the user's answer.
 * Resolves with undefined if the user cancels. Rejects with a MessageError if there is nothing to run.
 */
export async function chooseSources(
  host: SourcesHost,
  request: RunRequest,
  { ask, onEvent }: SourcesDialog,
): Promise<ChosenSources | undefined> {
  const { files } = host.machine;
  const { root, given } = request;
  const start = request.start ?? given?.paths[0]?.path ?? request.sources?.[0]?.folder ?? root;
  const wanted = [start, ...(given?.paths.map(({ path }) => path) ?? [])];
  const listed = await listProjectFiles(files, root, { wanted, earlier: host.earlier });
  const choosing = { ...host, files, ask, onEvent, request, listed };
  const chosen =
    request.sources ?? (await (given?.paths.length ? chooseByPaths(choosing, given) : chooseAround(choosing, start)));
  if (chosen === undefined) return undefined;
  return { project: listed, sources: given === undefined ? chosen : withGivenFlags(files, chosen, given) };
}

type Choice = Promise<readonly ProjectSource[] | undefined>;

async function chooseByPaths(choosing: Choosing, { paths, namespace }: GivenSources): Choice {
  const sources: ProjectSource[] = [];
  for (const { path, release } of paths) {
    const named = sourceAt(choosing.listed, path);
    const found = named === undefined ? await chooseBelow(choosing, path) : [named];
    if (found === undefined) return undefined;
    if (release !== undefined && found.filter(({ type }) => type === 'chart').length !== 1)
      throw new MessageError(message('Only a chart has a release name, and {0} is not one.', shown(choosing, path)));
    for (const each of found) {
      const source = each.type === 'chart' && release !== undefined ? { ...each, release } : each;
      if (source.type === 'chart' || !sources.some((other) => isSameSource(other, source))) sources.push(source);
    }
  }
  const isOpen = ({ type, namespace: own }: ProjectSource): boolean =>
    type === 'chart' && (namespace ?? own) === undefined;
  return lendNamespace(choosing, mergeReleases(sources), isOpen);
}

/** The source that a path names beyond doubt, even if it is a base. */
function sourceAt(listed: ProjectFiles, path: string): ProjectSource | undefined {
  const kustomization = kustomizationsOf(listed).find(({ file, folder }) =>
    [file, folder].some((each) => isSamePath(each, path)),
  );
  if (kustomization !== undefined) return { type: 'kustomization', folder: kustomization.folder };
  const users = sourcesUsing(listed, path);
  const chart = chartAround(listed, path);
  if (chart !== undefined) return users.length === 1 ? users[0] : chartSources(listed, chart)[0];

  const own = listed.files.find(({ file }) => isSamePath(file, path));
  const isPlain = own?.type === 'manifests' && users.every(({ type }) => type === 'manifests');
  return isPlain ? { type: 'manifests', folder: own.folder, files: [own.file] } : undefined;
}

/** A path stands only for what is below it. One without sources, such as a Dockerfile, stands for its app. */
function chooseBelow(choosing: Choosing, path: string): Choice {
  const { listed } = choosing;
  if (choosing.request.given?.writesManifests && dockerfilesAt(listed, path).length > 0)
    return chooseAround(choosing, path);
  const users = sourcesUsing(listed, path);
  const all = users.length > 0 ? users : manifestSetsIn(listed, path, true);
  if (all.length === 0) return chooseAround(choosing, path);
  const isFile = listed.files.some(({ file }) => isSamePath(file, path));
  const folder = isFile ? listed.paths.resolve(path, '..') : path;
  return chooseAmong(choosing, { folder, all, started: all, pointed: [] });
}

async function chooseAround(choosing: Choosing, start: string): Choice {
  const { listed, request } = choosing;
  const candidates = candidatesAround(listed, start);
  const dockerfiles = dockerfilesAt(listed, start);
  const isAtDockerfile = candidates.started.length === 0 || request.given?.writesManifests === true;
  const unused =
    candidates.all.length === 0
      ? dockerfiles
      : isAtDockerfile
        ? await unusedAmong(choosing, candidates, dockerfiles)
        : [];
  if (unused.length > 0) return startProject(choosing, unused);
  const offered = candidates.all.length > 0 ? candidates : candidatesWithoutWorkload(listed, start);
  if (offered === undefined) throw new MessageError(nothingToRun(choosing, start));
  return chooseAmong(choosing, offered);
}

/** Writes manifests, and remembers them with their neighbours as the answer. */
async function startProject(choosing: Choosing, dockerfiles: readonly ProjectFile[]): Choice {
  const written = await writeManifests(choosing, dockerfiles);
  if (written === undefined) return undefined;
  const { listed } = choosing;
  const { folder, started } = candidatesAround({ ...listed, files: [...listed.files, written] }, written.file);
  await rememberSources(choosing, folder, started);
  return started;
}

async function chooseAmong(choosing: Choosing, candidates: Candidates): Choice {
  const { files, request, listed } = choosing;
  const answer = await recallSources(choosing, candidates.folder);
  const today = await Promise.all(answer.map((source) => refreshSource(files, listed, candidates, source)));
  const remembered = today.filter((source) => source !== undefined);
  const gone = answer.filter((_, at) => today[at] === undefined);
  const fits = request.isRepeat ? remembered.length > 0 : fitsStart(candidates, remembered);
  if (gone.length === 0 && !request.choosesAgain && fits) {
    if (!jsonEqual(answer, remembered)) await rememberNewFiles(choosing, candidates.folder, remembered);
    return remembered;
  }

  for (const source of gone)
    choosing.onEvent({
      type: 'note',
      text: message(
        '{0} was a source of the last run, and is gone or has changed.',
        shown(choosing, placeOfSource(source)),
      ),
    });
  const needsNoQuestion = request.given !== undefined && !request.choosesAgain && gone.length === 0;
  const only = needsNoQuestion ? onlySource(listed, candidates) : undefined;
  const beside = setsBeside(listed, candidates);
  if (only !== undefined && beside.length === 0) return [only];

  const readFacts = (sources: readonly ProjectSource[]): Promise<SourceFacts[]> =>
    Promise.all(sources.map((source) => readSourceFacts(files, source)));
  const facts = await readFacts(candidates.all);
  const unmet = unmetNeedsOf(facts);
  const providers = (await readFacts(unmet.length === 0 ? [] : beside)).filter(
    ({ workloads, provides }) => workloads.length === 0 && provides.some((name) => unmet.includes(name)),
  );
  // A path that the user has typed stands only for what is below it.
  if (only !== undefined && (providers.length === 0 || request.given?.paths.length)) return [only];
  // What pods need is applied first.
  const all = [...providers, ...facts];
  return askForSources(choosing, {
    candidates: { ...candidates, all: all.map(({ source }) => source) },
    facts: all,
    remembered,
    isAnswerWhole: gone.length === 0,
  });
}

/** A file with a mistake hides which others are its alternatives, so such a set is not stored. */
async function rememberNewFiles(choosing: Choosing, folder: string, sources: readonly ProjectSource[]): Promise<void> {
  const sets = sources.filter(({ type }) => type === 'manifests');
  const renderings = await Promise.all(sets.map((source) => renderSource({ files: choosing.files }, source)));
  if (!renderings.some((each) => 'failure' in each)) await rememberSources(choosing, folder, sources);
}

/** False if the user has started at a source that the answer lacks, such as another overlay. */
function fitsStart({ started }: Candidates, remembered: readonly ProjectSource[]): boolean {
  return remembered.some((known) => started.length === 0 || started.some((own) => includesSource(known, own)));
}

/** A chart counts once, with its own values, and examples don't count. Production is never taken unasked. */
function onlySource(listed: ProjectFiles, { folder, all }: Candidates): ProjectSource | undefined {
  const [only, other] = all.filter(
    (each) =>
      purposeOfSource(listed, folder, each) !== 'example' && (all.length === 1 || valuesFilesOf(each).length === 0),
  );
  return only && other === undefined && purposeOfSource(listed, folder, only) === undefined ? only : undefined;
}

async function askForSources(choosing: Choosing, known: Omit<Evidence, 'targets' | 'live'>): Choice {
  const { files, client, request, listed } = choosing;
  const live = await findLiveSources(files, client, known.facts);
  const { found, chosen, lent } = offerSources(listed, {
    ...known,
    targets: request.targets ?? [],
    live,
  });
  const namespace = request.given?.namespace;
  const offered = namespace === undefined ? found : found.map((source) => ({ ...source, namespace }));
  const answer = (await choosing.ask({ type: 'sources', found: offered, chosen })) as
    | readonly ProjectSource[]
    | undefined;
  if (answer === undefined || answer.length === 0) return undefined;

  // The user may have taken another overlay than the one whose namespace the charts were offered.
  const isStillLent = (source: ProjectSource): boolean =>
    namespace === undefined &&
    source.namespace === lent.namespace &&
    lent.charts.some((chart) => isVariantOf(chart, source));
  const sources = await lendNamespace(choosing, mergeReleases(answer), isStillLent);
  await rememberSources(choosing, known.candidates.folder, sources);
  return sources;
}

/** Puts these charts into the namespace of the other sources, where their Services are expected. */
async function lendNamespace(
  { files }: Choosing,
  sources: readonly ProjectSource[],
  borrows: (source: ProjectSource) => boolean,
): Promise<readonly ProjectSource[]> {
  const lenders = sources.filter(({ type }) => type !== 'chart');
  if (lenders.length === 0 || !sources.some(borrows)) return sources;
  const namespace = appNamespaceOf(await Promise.all(lenders.map((source) => readSourceFacts(files, source))));
  return sources.map((source) => (borrows(source) ? { ...source, namespace } : source));
}

/** A release that is there twice, with different values files, gets them all. */
function mergeReleases(sources: readonly ProjectSource[]): readonly ProjectSource[] {
  return sources.flatMap((source): readonly ProjectSource[] => {
    if (source.type !== 'chart') return [source];
    const same = sources.filter((each) => each.type === 'chart').filter((each) => isSameRelease(each, source));
    return same[0] === source
      ? [{ ...source, valuesFiles: [...new Set(same.flatMap((each) => each.valuesFiles))] }]
      : [];
  });
}

const isSameRelease = (one: ChartSource, other: ChartSource): boolean =>
  isSamePath(one.folder, other.folder) && one.release === other.release && one.namespace === other.namespace;

function nothingToRun(choosing: Choosing, start: string): Message {
  const { paths, files } = choosing.listed;
  const compose = files.find(
    ({ type, file, folder }) =>
      type === 'compose' && (isInFolder(paths, start, file) || isInFolder(paths, folder, start)),
  );
  if (compose !== undefined)
    return message(
      '{0} is for Docker Compose. Start it with “{1}” in the lab’s terminal. To run the app in the cluster, write manifests for it.',
      shown(choosing, compose.file),
      `docker compose -f ${relativePath(paths, choosing.machine.workingFolder, compose.file)} up`,
    );
  return message('Found no manifests, kustomization, chart or Dockerfile for {0}.', shown(choosing, start));
}

const shown = ({ files, listed }: Choosing, path: string): string =>
  isSamePath(listed.root, path) ? nameOfPath(path) : relativePath(files, listed.root, path);
