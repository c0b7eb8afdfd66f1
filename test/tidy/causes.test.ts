import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { root } from '../../scripts/root.ts';
import { fieldPatterns } from '../../src/why/causes/fields.ts';
import { causes } from '../../src/why/causes/table.ts';
import { readSourceFiles, type SourceFile } from '../support/source-files.ts';

const ids = Object.keys(causes);
const sources = readSourceFiles('src/why', 'src/editor/extension/editing');
const isOfTable = (file: SourceFile): boolean => file.path.startsWith('src/why/causes/');

/** The compiler knows that each id in a file has a row. It does not know of rows that no file has. */
function missingIn(files: readonly { readonly text: string }[]): readonly string[] {
  const all = files.map(({ text }) => text).join('\n');
  return ids.filter((id) => !all.includes(`'${id}'`));
}

describe('the table of causes', () => {
  it('has each row of each topic, and no id in two topics', async () => {
    const modules: object[] = await Promise.all(sources.filter(isOfTable).map((file) => import(`../../${file.path}`)));
    const topics = modules.flatMap(Object.entries).filter(([name]) => name.endsWith('Causes'));
    expect(topics.flatMap(([, rows]) => Object.keys(rows)).sort()).toEqual(ids.toSorted());
  });

  it('has no row without a rule', () => expect(missingIn(sources.filter((file) => !isOfTable(file)))).toEqual([]));

  it('has no row without a test', () => {
    // An id in a golden file does not count, because UPDATE=1 would replace it.
    const files = globSync('test/{why,lab/cluster,add-ons,editor/extension}/**/*.ts', { cwd: root });
    const tests = files.map((file) => ({ text: readFileSync(path.join(root, file), 'utf8') }));
    expect(missingIn(tests)).toEqual([]);
  });

  it('blames each field that has a pattern', () => {
    const blamed = new Set(Object.values(causes).flatMap(({ blames = [] }) => blames));
    expect([...blamed].sort()).toEqual(Object.keys(fieldPatterns).sort());
  });
});
