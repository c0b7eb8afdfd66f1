import { type Paths, relativePath } from '../files/paths.ts';
import type { Recipe } from './find-recipes.ts';

/** The arguments of `docker build` in the project's folder. No value can be read as a flag or a URL. */
export function buildArguments(paths: Paths, root: string, recipe: Recipe, builtImage: string): readonly string[] {
  const { dockerfile, context, target, args } = recipe;
  const dotted = (path: string) => relativePath(paths, root, path).replace(/^(?!\.\.?(\/|$))/, './');
  return [
    `--tag=${builtImage}`,
    `--file=${dotted(dockerfile)}`,
    ...(target === undefined ? [] : [`--target=${target}`]),
    ...Object.entries(args).map(([name, value]) => `--build-arg=${name}=${value}`),
    dotted(context),
  ];
}
