import { fieldsOf, listOf, message, MessageError, textOf } from '../../base/index.ts';
import { dockerNameOf, familiarName, isValidImageName, parseImageReference } from '../../formats/index.ts';
import type { ImageChoice } from '../../formats/messages/index.ts';
import { type Files, flag, type FlagValues } from '../../tools/shared/index.ts';
import { relativePath } from '../files/paths.ts';
import type { ProjectFiles } from '../files/project-files.ts';
import type { RunMemory } from '../clusters/run-memory.ts';
import type { Recipe } from './find-recipes.ts';

const topic = 'images';
const choicesMax = 100;

/** The flags that answer where an image comes from. */
export const imageFlags = {
  build: flag.texts('IMAGE=PATH: build this image from that Dockerfile or folder. Is remembered. Can be repeated.'),
  pull: flag.texts('Pull this image, and do not build it. Is remembered. Can be repeated.'),
};

/** Reads `imageFlags`. A path may end with `#SERVICE` of a Compose file. Rejects with a MessageError. */
export async function choicesOfFlags(
  files: Files,
  { build, pull }: FlagValues<typeof imageFlags>,
): Promise<readonly ImageChoice[]> {
  const choices: ImageChoice[] = pull.map((image) => ({ image }));
  for (const word of build) {
    const [, image, path] = /^([^=]+)=(.+)$/s.exec(word) ?? [];
    if (image === undefined || path === undefined)
      throw new MessageError(message('--build needs IMAGE=PATH, and “{0}” is not that.', word));
    choices.push({ image, ...(await findDockerfile(files, path)) });
  }
  for (const [index, { image }] of choices.entries()) {
    if (!isValidImageName(image)) throw new MessageError(message('“{0}” is no valid name of an image.', image));
    if (choices.findIndex((other) => other.image === image) < index)
      throw new MessageError(message('--build and --pull name {0} more than once.', image));
  }
  // The later choice counts, so that of one tag comes after that of its repository.
  return choices.toSorted((a, b) => Number(hasTag(a.image)) - Number(hasTag(b.image)));
}

async function findDockerfile(files: Files, word: string): Promise<Omit<ImageChoice, 'image'>> {
  const [, path = word, service] = (await files.stat(word)) ? [] : (/^(.+)#([\w.-]+)$/s.exec(word) ?? []);
  const dockerfile = (await files.stat(path))?.isFolder ? files.join(path, 'Dockerfile') : path;
  if ((await files.stat(dockerfile))?.isFolder !== false)
    throw new MessageError(message('{0} does not exist.', dockerfile));
  return { dockerfile: files.resolve(dockerfile), service };
}

/** True if a choice names this image, or its repository without a tag. */
export const isChoiceFor = ({ image: chosen }: ImageChoice, image: string): boolean =>
  hasTag(chosen) ? dockerNameOf(chosen) === dockerNameOf(image) : repositoryOf(chosen) === repositoryOf(image);

/** The name for a choice about one of these images. It has a tag only if it must, so that it outlasts a new version. */
export function nameForChoice(image: string, images: readonly string[]): string {
  const isRival = (other: string) =>
    repositoryOf(other) === repositoryOf(image) && dockerNameOf(other) !== dockerNameOf(image);
  return images.some(isRival) ? dockerNameOf(image) : repositoryOf(image);
}

/** The choice to build one of these images with a recipe, or without one to pull it. */
export const choiceOfRecipe = (image: string, images: readonly string[], recipe: Recipe | undefined): ImageChoice => ({
  image: nameForChoice(image, images),
  dockerfile: recipe?.dockerfile,
  service: recipe?.services[0],
});

/** The user's earlier choices for a project. One of an unknown form is left out. */
export async function recallChoices(memory: RunMemory, { paths, root }: ProjectFiles): Promise<readonly ImageChoice[]> {
  return listOf(await memory.read(root, topic))
    .map((stored) => fieldsOf(stored))
    .map(({ image, dockerfile, service }) => ({
      image: textOf(image),
      dockerfile: textOf(dockerfile) === '' ? undefined : paths.resolve(root, textOf(dockerfile)),
      service: textOf(service) || undefined,
    }))
    .filter(({ image }) => isValidImageName(image));
}

/** Adds choices to earlier ones, which go if the new ones cover them. */
export function withChoices(earlier: readonly ImageChoice[], added: readonly ImageChoice[]): readonly ImageChoice[] {
  const isCovered = ({ image }: ImageChoice) =>
    added.some((choice) => isChoiceFor(choice, image) && (hasTag(image) || !hasTag(choice.image)));
  return [...earlier.filter((choice) => !isCovered(choice)), ...added].slice(-choicesMax);
}

/** Stores all choices for a project. */
export function rememberChoices(
  memory: RunMemory,
  { paths, root }: ProjectFiles,
  choices: readonly ImageChoice[],
): Promise<void> {
  const stored = choices.map(({ dockerfile, ...choice }) => ({
    ...choice,
    dockerfile: dockerfile && relativePath(paths, root, dockerfile),
  }));
  return memory.write(root, topic, stored);
}

const hasTag = (image: string): boolean => /[:@][^/]*$/.test(image);
const repositoryOf = (image: string): string =>
  isValidImageName(image) ? familiarName(parseImageReference(image).repository) : image;
