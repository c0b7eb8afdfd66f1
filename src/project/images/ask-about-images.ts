import { message, placeholderNamed } from '../../base/index.ts';
import { originalRepositoryOf } from '../../formats/index.ts';
import type { ImageChoice, RunChoice, RunQuestion } from '../../formats/messages/index.ts';
import { relativePath } from '../files/paths.ts';
import type { Recipe, RecipeMachine } from './find-recipes.ts';
import { choiceOfRecipe, nameForChoice, withChoices } from './image-choices.ts';
import { isBuildable, type Pairing, pairImages, type PairRequest, type PickRecipe } from './pair-images.ts';

/** Resolves with the answer, or with undefined for cancel. */
export type Ask = (question: RunQuestion) => Promise<unknown>;

/**
 * Pairs the images, and asks about the unclear ones. With `choosesAgain` it then lists all, until the user changes no
 * more. `choices` are those of the request with the answers. Undefined if the user cancels.
 */
export async function askAboutImages(
  machine: RecipeMachine,
  request: PairRequest & { readonly choosesAgain?: boolean | undefined },
  ask: Ask,
): Promise<{ readonly pairing: Pairing; readonly choices: readonly ImageChoice[] } | undefined> {
  const pick: PickRecipe = async (image, recipes) => indexOf(await ask(imageQuestion(request, image, recipes)));
  const images = [...new Set(request.images.filter(isBuildable))];
  let { choices = [] } = request;
  for (;;) {
    const pairing = await pairImages(machine, { ...request, choices }, pick);
    if (pairing === undefined) return undefined;
    choices = withChoices(choices, pairing.answers);
    if (!request.choosesAgain || images.length === 0 || pairing.recipes.length === 0) return { pairing, choices };

    const row = indexOf(await ask(reviewQuestion(request, images, pairing)));
    if (row === undefined) return undefined;
    const image = images[row - 1];
    if (image === undefined) return { pairing, choices };
    const index = await pick(image, pairing.recipes);
    if (index === undefined) return undefined;
    choices = withChoices(choices, [choiceOfRecipe(image, request.images, pairing.recipes[index])]);
  }
}

const indexOf = (answer: unknown): number | undefined => (typeof answer === 'number' ? answer : undefined);

/** Its last choice is the pull. */
const imageQuestion = (request: PairRequest, image: string, recipes: readonly Recipe[]): RunQuestion => ({
  type: 'choice',
  isList: true,
  text: message('Where does the image {0} come from?', image),
  details: [],
  choices: [...recipes, undefined].map((recipe) => originChoice(request, image, recipe, recipes)),
});

/** Its first choice changes nothing, and the images follow. */
function reviewQuestion(request: PairRequest, images: readonly string[], { pairs, recipes }: Pairing): RunQuestion {
  const rows = images.map((image) => {
    const { title, flag } = originChoice(request, image, pairs.find((pair) => pair.image === image)?.recipe, recipes);
    return { title: message('{0}: {1}', image, title), flag };
  });
  return {
    type: 'choice',
    isList: true,
    text: message('Choose an image to change where it comes from.'),
    details: [],
    choices: [{ title: message('Run with these images'), flag: '--yes' }, ...rows],
  };
}

/** Without a recipe, the image is pulled. */
function originChoice(
  { project: { paths, root }, images }: PairRequest,
  image: string,
  recipe: Recipe | undefined,
  recipes: readonly Recipe[],
): RunChoice {
  const name = nameForChoice(image, images);
  if (recipe === undefined) {
    const isPlaceholder = placeholderNamed(originalRepositoryOf(image)) !== undefined;
    const title = isPlaceholder ? message('Run a placeholder') : message('Pull it from its registry');
    return { title, flag: `--pull ${name}` };
  }
  const file = relativePath(paths, root, recipe.dockerfile);
  const [service] = recipe.services;
  const isShared = recipes.some((other) => other !== recipe && other.dockerfile === recipe.dockerfile);
  return isShared && service !== undefined
    ? {
        title: message('Build it from {0}, like the Compose service {1}', file, service),
        flag: `--build ${name}=${file}#${service}`,
      }
    : { title: message('Build it from {0}', file), flag: `--build ${name}=${file}` };
}
