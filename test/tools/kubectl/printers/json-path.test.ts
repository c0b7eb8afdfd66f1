import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { compileJsonPath } from '../../../../src/formats/template/index.ts';
import { relaxedJsonPath } from '../../../../src/tools/kubectl/printers/relaxed-json-path.ts';

interface Case {
  readonly template: string;
  /** The name of the data. */
  readonly data: string;
  /** A missing key is an error. */
  readonly strict?: boolean;
  readonly asJson?: boolean;
  readonly output?: string;
  readonly error?: string;
}

const recorded = JSON.parse(readFileSync(new URL('testdata/json-path.json', import.meta.url), 'utf8')) as {
  readonly data: Readonly<Record<string, unknown>>;
  readonly cases: readonly Case[];
};

function run({ template, data, strict, asJson }: Case): { output?: string; error?: string } {
  try {
    const path = compileJsonPath(template, { allowMissingKeys: strict !== true, asJson: asJson === true });
    return { output: path.execute(recorded.data[data]) };
  } catch (error) {
    return { error: (error as Error).message };
  }
}

describe('JSONPath templates give what client-go gives', () => {
  it.each(recorded.cases)('$template of $data', (example) => {
    const { output = '', error } = example;
    expect(run(example)).toEqual(error === undefined ? { output } : { error });
  });
});

describe('a compiled path', () => {
  it('finds values, one list for each part of the template', () => {
    const path = compileJsonPath('{.items[*].n}-{.missing}{1.0}', { allowMissingKeys: true });
    expect(path.find({ items: [{ n: 1 }, { n: null }] })).toEqual([[1, null], ['-'], [], [1]]);
  });

  it('can be used again, also with a range', () => {
    const path = compileJsonPath('{range .items[*]}{.n};{end}', { allowMissingKeys: true });
    expect([{ items: [{ n: 1 }] }, { items: [{ n: 2 }, { n: 3 }] }].map(path.execute)).toEqual(['1;', '2;3;']);
  });
});

describe('a relaxed path', () => {
  it.each([
    ['metadata.name', '{.metadata.name}'],
    ['.metadata.name', '{.metadata.name}'],
    ['{metadata.name}', '{.metadata.name}'],
    ['{.metadata.name}', '{.metadata.name}'],
    ['.status.conditions[?(@.type=="Ready")].status', '{.status.conditions[?(@.type=="Ready")].status}'],
    ['', ''],
  ])('%s is %s', (expression, expected) => {
    expect(relaxedJsonPath(expression)).toBe(expected);
  });

  it.each(['{.a}{.b}', '{.a', 'x{.a}', '{}'])('%s is refused', (expression) => {
    expect(() => relaxedJsonPath(expression)).toThrow(
      "unexpected path string, expected a 'name1.name2' or '.name1.name2' or '{name1.name2}' or '{.name1.name2}'",
    );
  });
});
