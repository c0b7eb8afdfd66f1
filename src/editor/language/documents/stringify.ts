import { toYaml } from '../../../formats/index.ts';

/** Writes an object as kubectl does, but with its keys in their order, and with long strings on one line. */
export function stringifyObject(object: unknown): string {
  return toYaml(object, 2, { keepsOrder: true, folds: false });
}
