import { type Message, message } from '../../base/index.ts';
import type { ImageChoice, RunOutcome } from '../../formats/messages/index.ts';
import type { Machine } from '../../tools/shared/index.ts';
import type { RunMemory } from '../clusters/run-memory.ts';
import { type Ask, askAboutImages } from './ask-about-images.ts';
import type { Builder, KnownImages } from './builder.ts';
import { chooseContexts, type ContextRequest, problemOfContext } from './choose-contexts.ts';
import { isChoiceFor, recallChoices, rememberChoices, withChoices } from './image-choices.ts';
import { isBuildable, type PairedImage, type PairRequest } from './pair-images.ts';

/** The images of a project's objects, and its files. */
export interface ImageRequest
  extends Pick<PairRequest, 'project' | 'images' | 'near' | 'isForRealCluster'>,
    Pick<ContextRequest, 'contexts'> {
  readonly builder: Builder;
  /** Keeps the user's answers and `given`. */
  readonly memory: RunMemory;
  /** The `images` of the run's request. */
  readonly given?: readonly ImageChoice[] | undefined;
  /** Lists where each image comes from, and lets the user change it. */
  readonly choosesAgain?: boolean | undefined;
  /** What advice says to type before a flag. Default: `drydock run`. */
  readonly command?: string | undefined;
}

/** Where the images of a project come from. */
export interface OwnImages {
  readonly type: 'found';
  readonly request: ImageRequest;
  /** The images that are built. */
  readonly pairs: readonly PairedImage[];
  /** The images that the user has chosen to pull. */
  readonly pulled: readonly string[];
  readonly known: KnownImages;
  /** For the user. `buildImages` tells them. */
  readonly notes: readonly Message[];
  /** The Dockerfiles, Compose files and folders of contexts. */
  readonly inputs: readonly string[];
}

/** How finding, planning or building can end a run. */
export type ImageFailure = Extract<RunOutcome, { readonly type: 'failed' | 'cancelled' }>;

const nothingKnown: KnownImages = { builds: [], userImages: [], publicImages: [], baseImages: [] };

/** Finds the Dockerfile of each own image, and may ask. It changes only the memory. Rejects if Docker does not answer. */
export async function findOwnImages(
  machine: Machine,
  request: ImageRequest,
  ask: Ask,
): Promise<OwnImages | ImageFailure> {
  const { project, memory, builder, given = [], contexts = [] } = request;
  const remembered = await recallChoices(memory, project);
  const choices = withChoices(remembered, given);
  const mayBuild = project.files.some(({ type }) => type === 'dockerfile') || choices.some((each) => each.dockerfile);
  const known = mayBuild ? await builder.readImages(project.root, request.images) : nothingKnown;
  const hints = { choices, publicImages: known.publicImages, userImages: known.userImages.map(([name]) => name) };
  const asked = await askAboutImages(machine, { ...request, ...hints }, ask);
  if (asked === undefined) return { type: 'cancelled' };

  const { pairing, choices: answered } = asked;
  const [reason] = [
    ...[...given, ...contexts].flatMap((choice) => problemOfChoice(choice, request, pairing.pairs) ?? []),
    ...contexts.flatMap((choice) => problemOfContext(choice, pairing.pairs) ?? []),
  ];
  if (reason !== undefined) return { type: 'failed', reason };
  if (JSON.stringify(answered) !== JSON.stringify(remembered)) await rememberChoices(memory, project, answered);
  const pairs = await chooseContexts(machine.files, request, pairing.pairs, ask);
  if (pairs === undefined) return { type: 'cancelled' };

  const composeFiles = project.files.flatMap(({ type, file, folder }) =>
    type === 'compose' && pairs.length > 0 ? [file, project.paths.join(folder, '.env')] : [],
  );
  const inputs = [...new Set([...pairs.flatMap(({ recipe }) => [recipe.dockerfile, recipe.context]), ...composeFiles])];
  const pulled = request.images.filter((image) => {
    const choice = answered.findLast((each) => isChoiceFor(each, image));
    return choice !== undefined && choice.dockerfile === undefined;
  });
  return { type: 'found', request, pairs, pulled, known, notes: pairing.notes, inputs };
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
