import {
  decodeText,
  isAbsentImage,
  type Message,
  message,
  otherLanguage,
  placeholderNamed,
  placeholderPrefix,
} from '../../base/index.ts';
import { dockerNameOf, hasBuildSuffix, isValidImageName, originalRepositoryOf } from '../../formats/index.ts';
import type { ImageChoice } from '../../formats/messages/index.ts';
import { foldersUpToRoot } from '../find/find-sources.ts';
import { isInFolder, isSamePath, relativePath } from '../files/paths.ts';
import type { ProjectFiles } from '../files/project-files.ts';
import { findRecipes, plainRecipe, type Recipe, type RecipeMachine } from './find-recipes.ts';
import { choiceOfRecipe, isChoiceFor } from './image-choices.ts';
import { isDeclaredFor, recipesNamed, scoreOf, startsFrom } from './match-names.ts';

/** The images of a project, and what is known about them. */
export interface PairRequest {
  readonly project: ProjectFiles;
  /** As the manifests name them. */
  readonly images: readonly string[];
  /** The folders of the sources. The Dockerfiles around them come first. Default: the root. */
  readonly near?: readonly string[] | undefined;
  /** What the user has said. Of two choices for one image, the last counts. */
  readonly choices?: readonly ImageChoice[] | undefined;
  /** Such a cluster pulls the real images for which the lab has placeholders. */
  readonly isForRealCluster?: boolean | undefined;
  /** Those images that the user has built in the lab. */
  readonly userImages?: readonly string[] | undefined;
  /** Those images whose repository is in the lab's catalog. */
  readonly publicImages?: readonly string[] | undefined;
}

/** An image, and how it is built. */
export interface PairedImage {
  readonly image: string;
  readonly recipe: Recipe;
}

/** Resolves with the index of a recipe, with their number for a pull, or with undefined for cancel. */
export type PickRecipe = (image: string, recipes: readonly Recipe[]) => Promise<number | undefined>;

/** The project's own images. The others are pulled. */
export interface Pairing {
  readonly pairs: readonly PairedImage[];
  /** All that the project has. */
  readonly recipes: readonly Recipe[];
  /** What the user was asked. */
  readonly answers: readonly ImageChoice[];
  readonly notes: readonly Message[];
}

/** What the names alone tell of an image. An unclear one may be built by these recipes, or by any that is unused. */
type Guess =
  | { readonly type: 'built'; readonly recipe: Recipe }
  | { readonly type: 'pulled'; readonly namesakes?: readonly Recipe[] }
  | { readonly type: 'unclear'; readonly named: readonly Recipe[]; readonly isOwn: boolean };

/** Public images that projects often run beside their own. */
const commonImage = /^(bitnami\/.*|postgres|redis|nginx|httpd|busybox|alpine|ubuntu|debian|node|python)$/;

/** Pairs images with the project's Dockerfiles, and asks about each unclear one. Undefined if the user cancels. */
export async function pairImages(
  machine: RecipeMachine,
  request: PairRequest,
  pick: PickRecipe,
): Promise<Pairing | undefined> {
  const { project } = request;
  const found = await findRecipes(machine, project);
  const near = nearRecipes(found.recipes, request);
  const guesses = new Map<string, Guess>();
  for (const image of new Set(request.images.filter(isBuildable).map(dockerNameOf)))
    guesses.set(
      image,
      (await chosenGuess(machine, request, found.recipes, image)) ?? guessByName(request, found.recipes, near, image),
    );
  doubtSharedRecipes(guesses, request);
  pairLoneImage(guesses, near, request);

  const recipesInUse = () => [...guesses.values()].flatMap((guess) => (guess.type === 'built' ? guess.recipe : []));
  const answers: ImageChoice[] = [];
  for (const [image, guess] of guesses) {
    if (guess.type !== 'unclear') continue;
    const others = guess.isOwn ? near : near.filter((recipe) => !recipesInUse().includes(recipe));
    const offered = [...new Set([...guess.named, ...others])];
    if (offered.length === 0) continue;
    const index = await pick(request.images.find((each) => dockerNameOf(each) === image) ?? image, offered);
    if (index === undefined) return undefined;
    const recipe = offered[index];
    guesses.set(image, recipe === undefined ? { type: 'pulled' } : { type: 'built', recipe });
    answers.push(choiceOfRecipe(image, request.images, recipe));
  }

  const pairs = [...new Set(request.images)].flatMap((image) => {
    const guess = guesses.get(dockerNameOf(image));
    return guess?.type === 'built' ? { image, recipe: guess.recipe } : [];
  });
  const namesakeNotes = [...guesses].flatMap(([image, guess]) => {
    const unused = guess.type === 'pulled' && guess.namesakes?.find((recipe) => !recipesInUse().includes(recipe));
    return unused ? namesakeNote(project, image, unused) : [];
  });
  const fieldNotes = pairs.flatMap(({ image, recipe: { unusedFields } }) =>
    unusedFields.length === 0
      ? []
      : message('{0} is built without these fields of the Compose file: {1}', image, unusedFields.join(', ')),
  );
  return { pairs, recipes: found.recipes, answers, notes: [...found.notes, ...fieldNotes, ...namesakeNotes] };
}

/** No build can meet a digest. A valid name never looks like a flag. */
export const isBuildable = (image: string): boolean =>
  isValidImageName(image) && !image.includes('@') && !hasBuildSuffix(image);

/** For each source, the recipes below the nearest folder around it that has any. */
function nearRecipes(recipes: readonly Recipe[], { project, near = [project.root] }: PairRequest): readonly Recipe[] {
  const below = (folder: string) => recipes.filter(({ dockerfile }) => isInFolder(project.paths, folder, dockerfile));
  const around = near.flatMap((folder) => {
    const folders = isInFolder(project.paths, project.root, folder) ? foldersUpToRoot(project, folder) : [project.root];
    return folders.map(below).find(({ length }) => length > 0) ?? [];
  });
  return recipes.filter((recipe) => around.includes(recipe));
}

/** A choice without a tag is for all tags of its repository. */
function choiceFor({ choices = [] }: PairRequest, image: string): ImageChoice | undefined {
  return choices.findLast((choice) => isChoiceFor(choice, image));
}

/** Undefined without a choice, and if its Dockerfile is gone. */
async function chosenGuess(
  machine: RecipeMachine,
  request: PairRequest,
  recipes: readonly Recipe[],
  image: string,
): Promise<Guess | undefined> {
  const choice = choiceFor(request, image);
  if (choice === undefined) return undefined;
  const { dockerfile: file, service } = choice;
  if (file === undefined) return { type: 'pulled' };
  const ofFile = recipes.filter(({ dockerfile }) => isSamePath(dockerfile, file));
  const recipe =
    ofFile.find(({ services }) => services.includes(service ?? '')) ?? recipesNamed(ofFile, image)[0] ?? ofFile[0];
  if (recipe !== undefined) return { type: 'built', recipe };

  // The search passes over links, some folders, and unusual names.
  const text = await machine.files.read(file).then(decodeText, () => undefined);
  if (text === undefined) return undefined;
  const folder = machine.files.resolve(file, '..');
  return { type: 'built', recipe: await plainRecipe(machine, request.project, { file, folder, text }) };
}

function guessByName(request: PairRequest, all: readonly Recipe[], near: readonly Recipe[], image: string): Guess {
  const isAmong = (images: readonly string[] = []) => images.some((each) => dockerNameOf(each) === image);
  const repository = originalRepositoryOf(image);
  const nearNamed = recipesNamed(near, image);
  const named = nearNamed.length > 0 ? nearNamed : recipesNamed(all, image);
  const isOfUser = isAmong(request.userImages);
  const unclear: Guess = { type: 'unclear', named, isOwn: isOfUser || named.length > 0 };

  if (repository.startsWith(placeholderPrefix)) return unclear;
  if (!isOfUser && !named.some((recipe) => isDeclaredFor(recipe, image))) {
    const isPlaceholder = placeholderNamed(repository) !== undefined;
    if (isPlaceholder && nearNamed.length > 0 && !request.isForRealCluster) return unclear;
    const isWellKnown =
      isPlaceholder ||
      commonImage.test(repository) ||
      isAbsentImage(repository) ||
      otherLanguage('image', repository) !== undefined;
    if (isWellKnown || all.some((recipe) => startsFrom(recipe, image) && named.includes(recipe)))
      return { type: 'pulled', namesakes: nearNamed };
    // The catalog has the images of courses, whose repositories have their Dockerfiles too.
    if (isAmong(request.publicImages)) return nearNamed.length > 0 ? unclear : { type: 'pulled' };
  }
  const [recipe] = nearNamed;
  return recipe !== undefined && nearNamed.length === 1 ? { type: 'built', recipe } : unclear;
}

/** Of shop:v1 and shop:v2, the files can be only one, so the user decides. Compose may declare both. */
function doubtSharedRecipes(guesses: Map<string, Guess>, request: PairRequest): void {
  const built = [...guesses].flatMap(([image, guess]) => (guess.type === 'built' ? { image, ...guess } : []));
  for (const { image, recipe } of built) {
    const isCertain = (name: string) =>
      choiceFor(request, name) !== undefined || recipe.images.some((each) => dockerNameOf(each) === name);
    const rivals = built.filter((other) => other.recipe === recipe && other.image !== image);
    // api is the image of the folder api, and api-gateway is another.
    const fitsBest = rivals.every((other) => scoreOf(recipe, other.image) < scoreOf(recipe, image));
    if (!isCertain(image) && !fitsBest) guesses.set(image, { type: 'unclear', named: [recipe], isOwn: true });
  }
}

/** A project's only Dockerfile, if it is at its top, builds its only own image. */
function pairLoneImage(guesses: Map<string, Guess>, recipes: readonly Recipe[], request: PairRequest): void {
  const { project, near = [project.root] } = request;
  const [lone, ...others] = [...guesses].filter(([, { type }]) => type !== 'pulled');
  const [recipe] = recipes;
  if (lone === undefined || others.length > 0 || recipe === undefined || recipes.length > 1) return;
  const [image, guess] = lone;
  const isAtTop = near.every((folder) => isInFolder(project.paths, recipe.context, folder));
  const isUnknown = guess.type === 'unclear' && guess.named.length === 0 && !image.startsWith(placeholderPrefix);
  if (isUnknown && isAtTop && !startsFrom(recipe, image)) guesses.set(image, { type: 'built', recipe });
}

const namesakeNote = ({ paths, root }: ProjectFiles, image: string, { dockerfile }: Recipe): Message =>
  message(
    '{0} is a public image, so {1} is not built. To use that file, give the image a name of your own.',
    image,
    relativePath(paths, root, dockerfile),
  );
