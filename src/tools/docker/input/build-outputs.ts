import type { Translate } from '../../../base/index.ts';
import { pairsToMap } from './parse-flag-values.ts';

/** Where `build --output` sends the image, besides the engine's own list of images. */
export interface BuildOutput {
  readonly names: readonly string[];
  readonly pushes: boolean;
}

/** Reads a value such as `type=image,name=team/app,push=true`. Throws for an export to files. */
export function readBuildOutput(text: string, t: Translate): BuildOutput {
  const { type = '', name, push = 'false', ...others } = pairsToMap(text.split(','));
  if (!['docker', 'image', 'registry'].includes(type) || Object.keys(others).length > 0)
    throw new Error(
      t(
        "the lab's builder has only type=docker, image or registry, with name and push. For files, use 'docker save' or 'docker cp'",
      ),
    );
  if (push !== 'true' && push !== 'false') throw new Error('push must be true or false');
  return { names: name === undefined ? [] : [name], pushes: type === 'registry' || push === 'true' };
}
