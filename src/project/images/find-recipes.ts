import { type Message, message, MessageError, messageOf } from '../../base/index.ts';
import { composeRoleOf } from '../../formats/index.ts';
import { type ComposeBuild, readComposeBuilds } from '../../tools/docker/index.ts';
import type { Machine } from '../../tools/shared/index.ts';
import { isInFolder, isSamePath, relativePath } from '../files/paths.ts';
import type { ProjectFile, ProjectFiles } from '../files/project-files.ts';
import { guessContext } from './guess-context.ts';

/** One way to build an image. The paths are absolute. */
export interface Recipe {
  readonly dockerfile: string;
  readonly text: string;
  readonly context: string;
  readonly target: string | undefined;
  readonly args: Readonly<Record<string, string>>;
  /** The Compose services that are built in this way. */
  readonly services: readonly string[];
  /** The images that those services name. */
  readonly images: readonly string[];
  /** Fields of those services that the build does not get, such as `build.secrets`. */
  readonly unusedFields: readonly string[];
}

/** What finding recipes needs of the computer. */
export type RecipeMachine = Pick<Machine, 'files' | 'environment' | 'homeFolder'>;

/** The recipes of a project. The notes name the Compose files that can't be read. */
export interface FoundRecipes {
  readonly recipes: readonly Recipe[];
  readonly notes: readonly Message[];
}

/** Each Dockerfile has a recipe, or one for each way in which Compose builds it. */
export async function findRecipes(machine: RecipeMachine, project: ProjectFiles): Promise<FoundRecipes> {
  const { builds, notes } = await findComposeBuilds(machine, project);
  const recipes: Recipe[] = [];
  for (const dockerfile of project.files.filter(({ type }) => type === 'dockerfile')) {
    const declared = builds.filter((build) => isSamePath(build.dockerfile, dockerfile.file));
    if (declared.length === 0) recipes.push(await plainRecipe(machine, project, dockerfile));
    else recipes.push(...declaredRecipes(project, dockerfile, declared));
  }
  return { recipes, notes };
}

/** The recipe of a Dockerfile that no Compose file builds. */
export async function plainRecipe(
  { files }: RecipeMachine,
  project: ProjectFiles,
  dockerfile: Omit<ProjectFile, 'type'>,
): Promise<Recipe> {
  const context = await guessContext(files, project, dockerfile);
  const { file, text } = dockerfile;
  return { dockerfile: file, text, context, target: undefined, args: {}, services: [], images: [], unusedFields: [] };
}

function declaredRecipes(
  { paths }: ProjectFiles,
  { file, text }: ProjectFile,
  builds: readonly ComposeBuild[],
): readonly Recipe[] {
  const recipes = new Map<string, Recipe>();
  for (const { service, images, context, args, otherKeys, mounted, ...build } of builds) {
    // A stage for development often has no code, and a cluster does not mount it.
    const isForMountedCode = mounted.some((folder) => isInFolder(paths, folder, context));
    const target = isForMountedCode ? undefined : build.target;
    const unusedFields = [...(target === build.target ? [] : ['target']), ...otherKeys].map((key) => `build.${key}`);
    const key = JSON.stringify([context, target, args]);
    const same = recipes.get(key);
    recipes.set(key, {
      ...{ dockerfile: file, text, context, target, args },
      services: [...(same?.services ?? []), service],
      images: [...(same?.images ?? []), ...images],
      unusedFields: [...new Set([...(same?.unusedFields ?? []), ...unusedFields])],
    });
  }
  return [...recipes.values()];
}

/** In each folder, the usual Compose file decides about its Dockerfiles. Others, such as compose.prod.yaml, add to it. */
async function findComposeBuilds(
  machine: RecipeMachine,
  { paths, root, files }: ProjectFiles,
): Promise<{ readonly builds: readonly ComposeBuild[]; readonly notes: readonly Message[] }> {
  const isUsual = ({ file }: ProjectFile) => composeRoleOf(file) === 'main';
  const composeFiles = files.filter(({ type, text }) => type === 'compose' && /\b(build|extends|include)\b/.test(text));
  const builds: ComposeBuild[] = [];
  const notes: Message[] = [];
  for (const compose of composeFiles.toSorted((a, b) => Number(isUsual(b)) - Number(isUsual(a)))) {
    const isNew = ({ dockerfile }: ComposeBuild) => !builds.some((build) => build.dockerfile === dockerfile);
    try {
      const named = isUsual(compose) ? [] : [compose.file];
      const found = await readComposeBuilds({ ...machine, workingFolder: compose.folder }, named);
      builds.push(...found.filter((build) => isInFolder(paths, root, build.context) && isNew(build)));
    } catch (error) {
      // A file that is merged over the usual one need not be valid alone.
      if (composeFiles.some((other) => other !== compose && other.folder === compose.folder && isUsual(other)))
        continue;
      const name = relativePath(paths, root, compose.file);
      const reason = error instanceof MessageError ? error.reason : messageOf(error);
      notes.push(message('The builds of {0} are not used, because it cannot be read: {1}', name, reason));
    }
  }
  return { builds, notes };
}
