import { existsSync, readdirSync } from 'node:fs';
import path from 'node:path';
import * as vscode from 'vscode';
import { compileRegex } from '../../../../base/index.ts';
import {
  builtImageName,
  familiarName,
  ImageError,
  originalRepositoryOf,
  parseImageReference,
  readDockerignore,
} from '../../../../formats/index.ts';
import { isJsonObject } from '../../../../kubernetes/api/index.ts';
import { valueAt } from '../../../graph/index.ts';
import { isIn } from '../../cluster/other-cluster/contexts.ts';
import { t } from '../../ui/l10n.ts';
import type { Source } from './find-source.ts';
import { limitOf } from './image-limits.ts';
import { pathArgument } from './project-files.ts';
import {
  foldersUpToRoot,
  parseProjectFile,
  type ProjectFile,
  type ProjectFiles,
} from '../../../../tools/project/index.ts';

/** An image that the user's Docker builds. The paths are relative to the open folder. */
export interface ImageBuild {
  /** As the manifests name it. */
  readonly image: string;
  /** With a tag of this run, so that no node keeps an older build, and the pods are replaced. */
  readonly builtImage: string;
  readonly dockerfile: string;
  readonly context: string;
  /** Fields of its Compose services that the build does not get, such as `build.target`. */
  readonly unusedFields: readonly string[];
}

/** A Dockerfile, and the names that its image is likely to have. */
interface Recipe extends Pick<ImageBuild, 'dockerfile' | 'context' | 'unusedFields'> {
  readonly names: readonly string[];
}

/** Public images that projects often run beside their own, and that `limitOf` does not know. */
const commonImage = /^(bitnami\/.*|postgres|redis|nginx|httpd|busybox|alpine|ubuntu|debian|node|python)$/;

/**
 * Pairs images with the project's Dockerfiles by their names, and asks about the rest while a Dockerfile is unused.
 * labImages: those that the user has built in the lab. Rejects if the user cancels.
 */
export async function planBuilds(
  source: Source,
  images: readonly string[],
  labImages: readonly string[],
  nowMs: number,
): Promise<readonly ImageBuild[]> {
  const recipes = recipesOf(source);
  const own = images.flatMap((image) => {
    const repository = repositoryOf(image);
    if (repository === undefined) return [];
    const isPublic = limitOf(image) !== undefined || commonImage.test(originalRepositoryOf(image));
    return isPublic && !labImages.includes(image) ? [] : [{ image, repository }];
  });
  // Of shop:v1 and shop:v2, the files can be only one, so the user decides.
  const named = own.map(({ repository }) => recipeNamed(recipes, path.posix.basename(repository)));
  const paired = named.map((recipe) => (named.indexOf(recipe) === named.lastIndexOf(recipe) ? recipe : undefined));

  const builds: ImageBuild[] = [];
  for (const [index, { image }] of own.entries()) {
    const unused = recipes.filter((each) => !paired.includes(each));
    const isOwn = named[index] !== undefined || labImages.includes(image);
    const recipe = paired[index] ?? (await pickRecipe(image, isOwn ? recipes : unused));
    paired[index] = recipe;
    if (recipe === undefined) continue;
    const { dockerfile, context, unusedFields } = recipe;
    builds.push({ image, builtImage: builtImageName(image, { nowMs }), dockerfile, context, unusedFields });
  }
  return builds;
}

/** Undefined for a digest, which no build can meet, and for an invalid name. A valid one never looks like a flag. */
function repositoryOf(image: string): string | undefined {
  try {
    const { repository, digest } = parseImageReference(image);
    return digest === undefined ? familiarName(repository) : undefined;
  } catch (error) {
    if (error instanceof ImageError) return undefined;
    throw error;
  }
}

/** The folder api fits the image api, and else shop-api. Undefined if several Dockerfiles fit. */
function recipeNamed(recipes: readonly Recipe[], name: string): Recipe | undefined {
  const plain = (text: string) => text.toLowerCase().replace(/[_. ]/g, '-');
  const exact = recipes.filter(({ names }) => names.some((each) => plain(each) === plain(name)));
  const near = recipes.filter(({ names }) => names.some((each) => plain(name).endsWith(`-${plain(each)}`)));
  const found = exact.length > 0 ? exact : near;
  return found.length === 1 ? found[0] : undefined;
}

async function pickRecipe(image: string, recipes: readonly Recipe[]): Promise<Recipe | undefined> {
  if (recipes.length === 0) return undefined;
  const picked = await vscode.window.showQuickPick(
    [
      ...recipes.map((recipe) => ({ label: recipe.dockerfile, description: t('Build it with your Docker'), recipe })),
      { label: t('Pull it from its registry'), recipe: undefined },
    ],
    { title: t('Where does the image {0} come from?', image), ignoreFocusOut: true },
  );
  if (picked === undefined) throw new vscode.CancellationError();
  return picked.recipe;
}

/** The Dockerfiles below the nearest folder around the project that has any. */
function recipesOf({ workspace, project }: Source): readonly Recipe[] {
  if (workspace === undefined) return [];
  const { root, files } = workspace;
  const dockerfiles = foldersUpToRoot(workspace, project?.folder ?? root)
    .map((folder) => files.filter(({ type, file }) => type === 'dockerfile' && isIn(folder, file)))
    .find(({ length }) => length > 0);
  const declared = files.filter(({ type }) => type === 'compose').flatMap(composeBuildsOf);
  return (dockerfiles ?? []).map((each) => {
    const services = declared.filter(({ dockerfile, context }) => dockerfile === each.file && isIn(root, context));
    const context = services[0]?.context ?? guessContext(workspace, each);
    const suffix = path.basename(each.file).replace(/[._-]?(docker|container)file[._-]?/i, '');
    const ownNames = suffix === '' ? [path.basename(each.folder), path.basename(context)] : [suffix];
    return {
      dockerfile: pathArgument(root, each.file),
      context: pathArgument(root, context),
      unusedFields: [...new Set(services.flatMap(({ unusedFields }) => unusedFields))],
      names: [...ownNames, ...services.flatMap(({ names }) => names)],
    };
  });
}

/** What a Compose file builds, with absolute paths. */
function composeBuildsOf(compose: ProjectFile): readonly Recipe[] {
  const services = valueAt(parseProjectFile(compose), 'services');
  return Object.entries(isJsonObject(services) ? services : {}).flatMap(([name, service]) => {
    const build = valueAt(service, 'build');
    if (build === undefined) return [];
    const context = path.resolve(compose.folder, String(isJsonObject(build) ? (build['context'] ?? '.') : build));
    const dockerfile = path.resolve(context, String(valueAt(build, 'dockerfile') ?? 'Dockerfile'));
    const repository = repositoryOf(String(valueAt(service, 'image') ?? '')) ?? name;
    const unusedFields = Object.keys(isJsonObject(build) ? build : {})
      .filter((key) => key !== 'context' && key !== 'dockerfile')
      .map((key) => `build.${key}`);
    return [{ dockerfile, context, unusedFields, names: [name, path.posix.basename(repository)] }];
  });
}

/** The first source of a line such as `COPY --chown=app src/ /app`, unless it has a variable or is in another stage. */
const copiedPath = /^[ \t]*(?:COPY|ADD)\s+(?:--(?!from)\S+\s+)*(?:\[\s*"([^"$:]+)"|(?!-)([\p{L}\w./*?-]+)\s)/gimu;
const wildcard = /[*?]/;

/** The nearest folder that has what the Dockerfile copies, since docker/Dockerfile is often built from above. */
function guessContext(workspace: ProjectFiles, { folder, text }: ProjectFile): string {
  const lines = text.replace(/\\[ \t\r]*\n/g, '').matchAll(copiedPath);
  const copied = Array.from(lines, ([, quoted, plain = '']) => quoted ?? plain).filter((each) => /[^./]/.test(each));
  const fits = (context: string): boolean => {
    const missing = copied.filter((source) => !hasSource(context, source));
    // A pattern such as yarn.lock* may match nothing.
    return missing.length < copied.length && missing.every((source) => wildcard.test(source));
  };
  return foldersUpToRoot(workspace, folder).find(fits) ?? folder;
}

/** Expands wildcards only in the last part of a path. */
function hasSource(context: string, source: string): boolean {
  const place = path.join(context, source);
  if (!wildcard.test(source)) return existsSync(place);
  try {
    return readdirSync(path.dirname(place)).some(readDockerignore(path.basename(place), compileRegex).isIgnored);
  } catch {
    return false; // the build reports a missing folder or a wrong pattern
  }
}
