import { type Message, message, MessageError, messageOf } from '../../base/index.ts';
import { builtImageName, dockerNameOf, isValidImageName, type LabBuilds } from '../../formats/index.ts';
import type { ImageChoice, RunOutcome } from '../../formats/messages/index.ts';
import { listContext, type ListedContext } from '../../tools/docker/index.ts';
import { type Files, type Machine, UserFiles } from '../../tools/shared/index.ts';
import { relativePath } from '../files/paths.ts';
import type { ProjectFiles } from '../files/project-files.ts';
import { startOf } from '../sources/rendering.ts';
import type { RunMemory } from '../clusters/run-memory.ts';
import { type Ask, askAboutImages } from './ask-about-images.ts';
import { chooseContexts, type ContextRequest, problemOfContext } from './choose-contexts.ts';
import type { Recipe } from './find-recipes.ts';
import { digestOfContext, fingerprintOf, settingsOf } from './fingerprint.ts';
import type { ImageHost } from './image-host.ts';
import { isChoiceFor, recallChoices, rememberChoices, withChoices } from './image-choices.ts';
import { isBuildable, type PairedImage, type PairRequest } from './pair-images.ts';

/** The images of a project's objects, and its files. */
export interface ImageRequest
  extends Pick<PairRequest, 'project' | 'images' | 'near'>,
    Pick<ContextRequest, 'contexts'> {
  /** Keeps the user's answers and `given`. */
  readonly memory: RunMemory;
  /** The `images` of the run's request. */
  readonly given?: readonly ImageChoice[] | undefined;
  /** Lists where each image comes from, and lets the user change it. */
  readonly choosesAgain?: boolean | undefined;
  /** What advice says to type before a flag. Default: `drydock run`. */
  readonly command?: string | undefined;
}

/** One of the project's own images. */
export interface PlannedImage extends PairedImage {
  /** The name for its present contents. A build may end with another: see `buildImages`. */
  readonly builtImage: string;
  /** Where the lab has that build. */
  readonly place: 'nodes' | 'docker' | 'nowhere';
  readonly settings: string;
}

/** What a run has to build and load. */
export interface ImagePlan {
  readonly type: 'planned';
  readonly request: ImageRequest;
  readonly images: readonly PlannedImage[];
  /** The images that the user has chosen to pull. */
  readonly pulled: readonly string[];
  /** For the user. `buildImages` tells them. */
  readonly notes: readonly Message[];
  /** The Dockerfiles, Compose files and folders of contexts. */
  readonly inputs: readonly string[];
  /** The names of the project's builds that the lab had before. */
  readonly earlierBuilds: readonly string[];
}

/** How planning or building can end a run. */
export type ImageFailure = Extract<RunOutcome, { readonly type: 'failed' | 'cancelled' }>;

/**
 * Finds the Dockerfile of each own image, and whether the lab has a build of its present contents. It changes only the memory.
 * A failure has its `inputs` too, since an edit there may mend it. Rejects if the lab's Docker does not answer.
 */
export async function planImages(
  host: ImageHost,
  request: ImageRequest,
  ask: Ask,
): Promise<ImagePlan | (ImageFailure & Pick<ImagePlan, 'inputs'>)> {
  const { project, memory, given = [], contexts = [] } = request;
  const remembered = await recallChoices(memory, project);
  const choices = withChoices(remembered, given);
  const mayBuild = project.files.some(({ type }) => type === 'dockerfile') || choices.some((each) => each.dockerfile);
  const lab = mayBuild ? await readLabBuilds(host, request.images) : { builds: [], userImages: [], publicImages: [] };
  const known = { choices, publicImages: lab.publicImages, userImages: lab.userImages.map(([name]) => name) };
  const asked = await askAboutImages(host.machine, { ...request, ...known }, ask);
  if (asked === undefined) return { type: 'cancelled', inputs: [] };
  const { pairing, choices: answered } = asked;
  const [reason] = [
    ...[...given, ...contexts].flatMap((choice) => problemOfChoice(choice, request, pairing.pairs) ?? []),
    ...contexts.flatMap((choice) => problemOfContext(choice, pairing.pairs) ?? []),
  ];
  if (reason !== undefined) return { type: 'failed', reason, inputs: [] };
  if (JSON.stringify(answered) !== JSON.stringify(remembered)) await rememberChoices(memory, project, answered);
  const pairs = await chooseContexts(host.machine.files, request, pairing.pairs, ask);
  if (pairs === undefined) return { type: 'cancelled', inputs: [] };

  const composeFiles = project.files.flatMap(({ type, file, folder }) =>
    type === 'compose' && pairs.length > 0 ? [file, project.paths.join(folder, '.env')] : [],
  );
  const paths = pairs.flatMap(({ recipe }) => [recipe.dockerfile, recipe.context]);
  const inputs = [...new Set([...paths, ...composeFiles])];

  host.digests.nextRound();
  const images: PlannedImage[] = [];
  const notes = [...pairing.notes];
  const machine = { ...host.machine, files: withCachedListings(host.machine.files) };
  for (const { image, recipe } of pairs) {
    try {
      const context = await listContextOf(machine, recipe);
      const settings = settingsOf(recipe, lab.userImages);
      const contextDigest = await digestOfContext(host.digests, context.entries);
      const fingerprint = fingerprintOf(contextDigest, context.dockerfile, settings);
      images.push({ image, recipe, settings, ...findBuild(lab, image, fingerprint) });
      notes.push(...packagesNote(project, recipe, context));
    } catch (error) {
      return { ...buildFailure(request, { image, recipe }, error), inputs };
    }
  }
  const earlierBuilds = lab.builds.flatMap((build) => (build.project === project.root ? build.name : []));
  const pulled = request.images.filter((image) => {
    const choice = answered.findLast((each) => isChoiceFor(each, image));
    return choice !== undefined && choice.dockerfile === undefined;
  });
  return { type: 'planned', request, images, pulled, notes, inputs, earlierBuilds };
}

/** Lists what a build sends. `warn` gets docker's warnings. */
export function listContextOf(
  machine: Machine,
  { context, dockerfile }: Recipe,
  warn: (...lines: readonly string[]) => void = () => undefined,
): Promise<ListedContext> {
  const docker = { machine, userFiles: new UserFiles(machine.files), warn: async (line = '') => warn(line) };
  return listContext(docker, context, dockerfile);
}

/** Several images often share one context, which is then walked on the disk only once. */
function withCachedListings(files: Files): Files {
  const cached = <T>(call: (path: string) => T): ((path: string) => T) => {
    const results = new Map<string, T>();
    return (path) => results.get(path) ?? (results.set(path, call(path)).get(path) as T);
  };
  return { ...files, list: cached(files.list), stat: cached(files.stat), linkTarget: cached(files.linkTarget) };
}

/** The end of a run whose image can't be built. Without a line, it leads to the start of the Dockerfile. */
export function buildFailure(
  { project: { paths, root }, command = 'drydock run' }: ImageRequest,
  { image, recipe: { dockerfile, context } }: PairedImage,
  error: unknown,
  line = 1,
): ImageFailure {
  const cause = error instanceof MessageError ? error.reason : messageOf(error);
  const place = { ...startOf(dockerfile), line };
  const reason = message(
    '{0}\n{1}',
    message('The image {0} cannot be built: {1}', image, cause),
    message(
      'Its build context is “{0}”. To name another: {1}',
      relativePath(paths, root, context),
      `${command} --build-context ${image}=FOLDER`,
    ),
  );
  return { type: 'failed', reason, place };
}

/** Why a flag has no effect. */
function problemOfChoice(
  choice: ImageChoice,
  { images }: ImageRequest,
  pairs: readonly PairedImage[],
): Message | undefined {
  const { image, dockerfile, service } = choice;
  const named = images.filter((each) => isChoiceFor(choice, each));
  if (named.length === 0)
    return message('No container has the image {0}. The images are: {1}', image, [...new Set(images)].join(', '));
  if (dockerfile !== undefined && !named.some(isBuildable))
    return message('{0} is pinned to one build, so no new build can take its place.', named.join(', '));
  const isOfService = (pair: PairedImage) => named.includes(pair.image) && pair.recipe.services.includes(service ?? '');
  if (service !== undefined && !pairs.some(isOfService))
    return message('No Compose service {0} builds {1}.', service, dockerfile ?? '');
  return undefined;
}

/** A lab that has started again has another address, so a failure is tried once more. */
function readLabBuilds({ engine, mutex }: ImageHost, images: readonly string[]): Promise<LabBuilds> {
  const image = [...new Set(images.filter(isValidImageName))];
  const read = () => engine.get<LabBuilds>('/drydock/builds', { image });
  return mutex(() =>
    read().catch(() => {
      engine.disconnect();
      return read();
    }),
  );
}

function findBuild(lab: LabBuilds, image: string, fingerprint: string): Pick<PlannedImage, 'builtImage' | 'place'> {
  const build = lab.builds.find(
    (each) => each.image === dockerNameOf(image) && each.fingerprints.includes(fingerprint),
  );
  if (build === undefined) return { builtImage: builtImageName(image, { fingerprint }), place: 'nowhere' };
  return { builtImage: build.name, place: build.isOnNodes ? 'nodes' : 'docker' };
}

/** A note if a context has a folder of packages, which a Dockerfile usually installs by itself. */
function packagesNote({ paths, root }: ProjectFiles, { context }: Recipe, { entries }: ListedContext): Message[] {
  const packages = entries.find(({ name }) => /(^|\/)(node_modules|\.venv)$/.test(name))?.name;
  if (packages === undefined) return [];
  const ignoreFile = relativePath(paths, root, paths.join(context, '.dockerignore'));
  return [
    message(
      'Each build sends {0}, which is slow. If the image does not need it, add that line to {1}.',
      packages,
      ignoreFile,
    ),
  ];
}
