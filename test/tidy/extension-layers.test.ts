import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { root } from '../../scripts/root.ts';
import { readSourceFiles } from '../support/source-files.ts';

const extension = 'src/editor/extension/';

const layers = {
  cluster: 'connection apply break lab other-cluster',
  editing: 'documents tool-files typing language targets manifests releases live-files',
  views:
    'why terminal tree objects graph monitoring argo-cd workloads workflows run trial real-cluster lenses status-bar',
  course: 'scene player project library layout workplace run replay panel practice transfer map book welcome',
};

/** A file may import from its own place in this list, and from those before it. Types count too. */
const order = [
  '.',
  'runtime',
  'ui',
  ...Object.entries(layers).flatMap(([layer, folders]) => folders.split(' ').map((folder) => `${layer}/${folder}`)),
  'parts.ts',
  'commands',
  'main.ts',
  'extension.ts',
];

const sources = readSourceFiles('src/editor/extension');

/** A store's migrations are a part of it. */
function placeOf(file: string): string {
  const inside = file.slice(extension.length).replace('/migrations/', '/');
  return order.includes(inside) ? inside : path.posix.dirname(inside);
}

const isUpwards = (file: string, target: string): boolean =>
  target.startsWith(extension) && order.indexOf(placeOf(target)) > order.indexOf(placeOf(file));

describe('the layers of the extension', () => {
  it('have a place for each folder, and a file in each place', () => {
    expect([...new Set(sources.map((source) => placeOf(source.path)))].sort()).toEqual(order.toSorted());
  });

  it('import only downwards, so no folders form a cycle', () => {
    const wrong = sources.flatMap((source) =>
      source.imports
        .filter(({ target }) => target !== undefined && isUpwards(source.path, target))
        .map(({ target }) => `${source.path} imports ${target}`),
    );
    expect(wrong).toEqual([]);
  });

  it.each([
    ['views/graph/a.ts', 'course/library/b.ts'],
    ['course/scene/a.ts', 'course/panel/b.ts'],
    ['course/welcome/a.ts', 'parts.ts'],
    ['settings.ts', 'ui/b.ts'],
  ])('refuse that %s imports %s', (file, target) => {
    expect(isUpwards(extension + file, extension + target)).toBe(true);
    expect(isUpwards(extension + target, extension + file)).toBe(false);
  });

  it('are listed in the README in the same order', () => {
    const readme = readFileSync(path.join(root, extension, 'README.md'), 'utf8');
    for (const [layer, folders] of Object.entries(layers)) {
      const row = readme.split('\n').find((line) => line.startsWith(`| \`${layer}/\``)) ?? '';
      expect(row.split('|')[3]?.match(/[a-z-]+(?=`)/g)).toEqual(folders.split(' '));
    }
  });

  it.each(['course/scene/', 'course/player/', 'course/run/'])(
    'let scripts and tests load %s without vscode',
    (start) => {
      const loaded = new Set(sources.filter((source) => source.path.startsWith(extension + start)));
      expect(loaded.size).toBeGreaterThan(0);
      const wrong: string[] = [];
      for (const source of loaded)
        for (const { specifier, target } of source.imports.filter(({ typeOnly }) => !typeOnly)) {
          if (specifier === 'vscode') wrong.push(source.path);
          const next = sources.find((other) => other.path === target);
          if (next !== undefined) loaded.add(next);
        }
      expect(wrong).toEqual([]);
    },
  );
});
