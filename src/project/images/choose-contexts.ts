import { fieldsOf, listOf, type Message, message, MessageError, textOf } from '../../base/index.ts';
import { isValidImageName } from '../../formats/index.ts';
import type { ContextChoice, RunQuestion } from '../../formats/messages/index.ts';
import type { Files } from '../../tools/shared/index.ts';
import { foldersUpToRoot } from '../find/find-sources.ts';
import { isSamePath, relativePath } from '../files/paths.ts';
import { foreignFolder, type ProjectFiles } from '../files/project-files.ts';
import type { RunMemory } from '../clusters/run-memory.ts';
import type { Recipe } from './find-recipes.ts';
import { isChoiceFor, nameForChoice } from './image-choices.ts';
import type { PairedImage } from './pair-images.ts';

/** What is known about the contexts of a project's builds. */
export interface ContextRequest {
  readonly project: ProjectFiles;
  readonly images: readonly string[];
  readonly memory: RunMemory;
  /** The `contexts` of the run's request. */
  readonly contexts?: readonly ContextChoice[] | undefined;
  readonly choosesAgain?: boolean | undefined;
}

/** An answer counts only while its image is built from the same Dockerfile. Its paths are relative to the root. */
interface StoredContext extends ContextChoice {
  readonly dockerfile: string;
}

const topic = 'contexts';
const storedMax = 100;
/** The editor shows a button for each. */
const offersMax = 4;
const copiesFromContext = /^[ \t]*(?:COPY|ADD)\s+(?!.*--from)(?:--\S+\s+)*(?!--|<<|https?:|git@)\S/im;

/** Reads the words of `--build-context`. Rejects with a MessageError. */
export async function contextsOfFlag(files: Files, words: readonly string[]): Promise<readonly ContextChoice[]> {
  const choices: ContextChoice[] = [];
  for (const word of words) {
    const [, image = '', folder = ''] = /^([^=]+)=(.+)$/s.exec(word) ?? [];
    if (!isValidImageName(image))
      throw new MessageError(message('--build-context needs IMAGE=FOLDER, and “{0}” is not that.', word));
    if (!(await files.stat(folder))?.isFolder) throw new MessageError(message('{0} is not a folder.', folder));
    choices.push({ image, context: files.resolve(folder) });
  }
  return choices;
}

/** Why a flag has no effect. */
export function problemOfContext(choice: ContextChoice, pairs: readonly PairedImage[]): Message | undefined {
  return pairs.some(({ image }) => isChoiceFor(choice, image))
    ? undefined
    : message('{0} is not built, so it has no build context. Name its Dockerfile with --build.', choice.image);
}

/** Gives the builds the contexts that the user has named, and asks where a guess can't be right. Undefined for cancel. */
export async function chooseContexts(
  files: Files,
  { project, images, memory, contexts = [], choosesAgain }: ContextRequest,
  pairs: readonly PairedImage[],
  ask: (question: RunQuestion) => Promise<unknown>,
): Promise<readonly PairedImage[] | undefined> {
  if (pairs.length === 0) return pairs;
  const { paths, root } = project;
  const remembered = listOf(await memory.read(root, topic)).flatMap(storedContextOf);
  let stored = choosesAgain ? [] : remembered;
  const chosen: PairedImage[] = [];
  for (const { image, recipe } of pairs) {
    const name = nameForChoice(image, images);
    const dockerfile = relativePath(paths, root, recipe.dockerfile);
    const earlier = stored.findLast((each) => each.dockerfile === dockerfile && isChoiceFor(each, image));
    const recalled = earlier && paths.resolve(root, earlier.context);
    let context =
      contexts.findLast((each) => isChoiceFor(each, image))?.context ??
      (recalled !== undefined && (await files.stat(recalled))?.isFolder ? recalled : undefined);

    const others = context === undefined ? await likelierContexts(files, project, recipe) : [];
    if (others.length > 0) {
      const answer = await ask(contextQuestion(project, name, recipe, others));
      if (typeof answer !== 'number') return undefined;
      context = others[answer] ?? recipe.context;
    }
    if (context !== undefined && context !== recalled) {
      const kept = stored.filter((each) => each.image !== name);
      stored = [...kept, { image: name, dockerfile, context: relativePath(paths, root, context) }].slice(-storedMax);
    }
    chosen.push({ image, recipe: { ...recipe, context: context ?? recipe.context } });
  }
  if (JSON.stringify(stored) !== JSON.stringify(remembered)) await memory.write(root, topic, stored);
  return chosen;
}

function storedContextOf(value: unknown): readonly StoredContext[] {
  const { image, dockerfile, context } = fieldsOf(value);
  const stored = { image: textOf(image), dockerfile: textOf(dockerfile), context: textOf(context) };
  return isValidImageName(stored.image) ? [stored] : [];
}

/**
 * Empty unless a guessed context has nothing to copy. Then the folders around it and their subfolders, first those whose
 * files the Dockerfile names.
 */
async function likelierContexts(files: Files, project: ProjectFiles, recipe: Recipe): Promise<readonly string[]> {
  const { context, text, services } = recipe;
  if (services.length > 0 || !copiesFromContext.test(text.replace(/\\[ \t\r]*\n/g, ''))) return [];
  const namesIn = (folder: string): Promise<readonly string[]> => files.list(folder).catch(() => []);
  const isCode = (folder: string, name: string): boolean => {
    const path = files.join(folder, name);
    const isListed = project.files.some(({ type, file }) => type === 'dockerfile' && isSamePath(file, path));
    return !isListed && !isSamePath(path, recipe.dockerfile) && !/\.dockerignore$|^\.DS_Store$/.test(name);
  };
  if ((await namesIn(context)).some((name) => isCode(context, name))) return [];

  const around = foldersUpToRoot(project, context).slice(1);
  const folders = new Set(around);
  for (const parent of around)
    for (const name of (await namesIn(parent)).filter((each) => !foreignFolder.test(each)).sort())
      if ((await files.stat(files.join(parent, name)))?.isFolder) folders.add(files.join(parent, name));

  const words = new Set(text.split(/[^\p{L}\w.-]+/u));
  const scored: { readonly folder: string; readonly score: number }[] = [];
  for (const folder of folders) {
    const names = (await namesIn(folder)).filter((name) => isCode(folder, name));
    // A bare word such as app is more often a folder of the image.
    const score = names.filter((name) => name.includes('.') && words.has(name)).length;
    if (names.length > 0) scored.push({ folder, score });
  }
  return scored
    .toSorted((a, b) => b.score - a.score)
    .slice(0, offersMax)
    .map(({ folder }) => folder);
}

/** Its last choice keeps the guess. */
function contextQuestion(
  { paths, root }: ProjectFiles,
  image: string,
  { dockerfile, context }: Recipe,
  others: readonly string[],
): RunQuestion {
  const shown = (path: string): string => relativePath(paths, root, path);
  return {
    type: 'choice',
    text: message('Which folder is the build context of {0}?', image),
    details: [message('{0} copies files, but {1} has only Dockerfiles.', shown(dockerfile), shown(context))],
    choices: [...others, context].map(shown).map((folder) => ({
      title: folder === '.' ? message('The project’s folder') : message('The folder {0}', folder),
      flag: `--build-context ${image}=${folder}`,
    })),
  };
}
