import { baseName, cleanPath } from '../../../base/index.ts';
import { goFunction } from '../../../formats/template/index.ts';
import type { Functions } from './go-types.ts';

/** Paths with slashes. */
export const pathFunctions: Functions = {
  base: goFunction(['string'], baseName),
  clean: goFunction(['string'], cleanPath),
  dir: goFunction(['string'], (path) => cleanPath(path.slice(0, path.lastIndexOf('/') + 1))),
  ext: goFunction(['string'], (path) =>
    path.lastIndexOf('.') > path.lastIndexOf('/') ? path.slice(path.lastIndexOf('.')) : '',
  ),
  isAbs: goFunction(['string'], (path) => path.startsWith('/')),
};
