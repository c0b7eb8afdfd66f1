import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';

const read = (file: string) => readFileSync(path.join(import.meta.dirname, file), 'utf8');
const upstream = read('upstream-names.txt').trim().split(/\r?\n/);
const readme = read('README.md');

/** The names of the conformance tests in this folder, without their tags: upstream moves those from release to release. */
function testedNames(): readonly string[] {
  return readdirSync(import.meta.dirname)
    .filter((file) => file.endsWith('.test.ts') && file !== 'table.test.ts')
    .flatMap((file) => [...read(file).matchAll(/(?:\bit\(|\[)\s*(['"])(\[sig-(?:(?!\1).)*\[Conformance\])\1/g)])
    .map(([, , name = '']) => name.replace(/ \[[^\]]*\]/g, ''));
}

describe('The conformance tests', () => {
  const tested = testedNames();

  it("have upstream's names, each once", () => {
    expect(tested.filter((name) => !upstream.includes(name))).toEqual([]);
    expect(tested.filter((name, index) => tested.indexOf(name) !== index)).toEqual([]);
  });

  it('leave out only the names that the README lists with a reason', () => {
    const listed = [...readme.matchAll(/^\| (\[sig-.*?) \| \S.* \|$/gm)].map(([, name]) => name);
    expect(listed).toEqual(upstream.filter((name) => !tested.includes(name)));
  });

  it('are counted in the README', () => {
    const areas = new Set(upstream.map((name) => name.slice(1, name.indexOf(']'))));
    const row = (title: string, prefix: string) =>
      `| ${title} | ${[upstream, tested].map((names) => names.filter((name) => name.startsWith(prefix)).length).join(' | ')} |`;
    expect(readme.match(/^\| [\w-]+ \| \d+ \| \d+ \|$/gm)).toEqual([
      ...[...areas].map((area) => row(area, `[${area}]`)),
      row('all', ''),
    ]);
  });
});
