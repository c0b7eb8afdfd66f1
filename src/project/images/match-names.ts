import { dockerNameOf, isValidImageName, originalRepositoryOf, parseImageReference } from '../../formats/index.ts';
import { nameOfPath } from '../files/paths.ts';
import type { Recipe } from './find-recipes.ts';

/** A folder that is named after what it holds, as in src/cart/src/Dockerfile. */
const generalFolder = /^(\.?docker|src|build|deploy)$/i;

/** The recipes that fit an image's name best. Empty if none fits. */
export function recipesNamed(recipes: readonly Recipe[], image: string): readonly Recipe[] {
  const scores = recipes.map((recipe) => scoreOf(recipe, image));
  const best = Math.max(0, ...scores);
  return recipes.filter((_, index) => best > 0 && scores[index] === best);
}

/** True if a Compose service gives its build the repository of this image. */
export const isDeclaredFor = ({ images }: Recipe, image: string): boolean =>
  images.some((each) => originalRepositoryOf(each) === originalRepositoryOf(image));

/** True if the Dockerfile starts from this image's repository, so that the image is not its result. */
export function startsFrom({ text }: Recipe, image: string): boolean {
  const bases = Array.from(text.matchAll(/^\s*FROM\s+(?:--\S+\s+)*(\S+)/gim), ([, base = '']) => base);
  const stages = Array.from(text.matchAll(/^\s*FROM\s.*\sAS\s+(\S+)/gim), ([, stage]) => stage);
  return bases.some((base) => !stages.includes(base) && originalRepositoryOf(base) === originalRepositoryOf(image));
}

/** The folder api fits the image api best, then shop-api, and then api-server. Of two such names, the longer wins. */
export function scoreOf(recipe: Recipe, image: string): number {
  if (recipe.images.some((each) => dockerNameOf(each) === dockerNameOf(image))) return 1e7;
  if (isDeclaredFor(recipe, image)) return 1e6;
  const name = plainName(lastPartOf(image));
  const whole = plainName(parseImageReference(image).repository);
  const scoreOfName = (own: string): number => {
    if (own === '') return 0;
    if (name.replaceAll('-', '') === own.replaceAll('-', '') && !whole.endsWith(`-${own}`)) return 1e4;
    if (whole.endsWith(`-${own}`)) return (own.length >= name.length ? 1e4 : 1e3) + own.length;
    return name.startsWith(`${own}-`) ? own.length : 0;
  };
  const { own, shared } = namesOf(recipe);
  // api/Dockerfile.dev is the image api only if nothing else is.
  return Math.max(...own.map(plainName).map(scoreOfName), ...shared.map((each) => scoreOfName(plainName(each)) - 0.5));
}

/** The names that a recipe's image is likely to have. Other Dockerfiles of its folder have the shared ones too. */
function namesOf({ dockerfile, context, services, images }: Recipe): Record<'own' | 'shared', readonly string[]> {
  const folders = dockerfile.split(/[\\/]/).slice(0, -1);
  const folder = folders.findLast((name) => !generalFolder.test(name)) ?? '';
  const suffix = nameOfPath(dockerfile).replace(/[._-]?(docker|container)file[._-]?/i, '');
  const declared = [...services, ...images.filter(isValidImageName).map(lastPartOf)];
  const ofFolder = [folder, folders.at(-1) ?? ''];
  const shared = [...ofFolder, nameOfPath(context)];
  return { own: [...declared, ...(suffix === '' ? ofFolder : [suffix, `${folder}-${suffix}`])], shared };
}

const lastPartOf = (image: string): string => nameOfPath(parseImageReference(image).repository);
const plainName = (text: string): string => text.toLowerCase().replace(/[_. /]/g, '-');
