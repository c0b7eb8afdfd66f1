import { encodeText } from '../../../base/index.ts';
import type { Tree } from '../syntax/parser.ts';

/** Formats a place in a template, such as `output:1:2`. Lines count from 1, columns are bytes and count from 0. */
export function placeOf(tree: Tree, position: number): string {
  const before = tree.text.slice(0, position).split('\n');
  return `${tree.parseName}:${before.length}:${encodeText(before.at(-1) ?? '').length}`;
}
