import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import {
  fromJson,
  type GoValue,
  TemplateError,
  type TemplateOptions,
  Templates,
} from '../../../src/formats/template/index.ts';

interface Case {
  readonly template: string;
  /** The name of the data. */
  readonly data?: string;
  /** All numbers are float64, as in Helm's values. */
  readonly floats?: boolean;
  readonly missingKey?: NonNullable<TemplateOptions['missingKey']> | 'invalid';
  readonly delimiters?: readonly [string, string];
  /** Texts that are parsed after the template, as a template of the name "more". */
  readonly more?: readonly string[];
  readonly output?: string;
  readonly error?: string;
}

const recorded = JSON.parse(readFileSync(new URL('testdata/cases.json', import.meta.url), 'utf8')) as {
  readonly data: Readonly<Record<string, unknown>>;
  readonly cases: readonly Case[];
};

describe('templates give what Go gives', () => {
  it.each(recorded.cases)('$template', (example) => {
    expect(run(example)).toEqual({ output: example.output ?? '', error: example.error });
  });
});

function run({ template, data, floats, missingKey, delimiters, more }: Case): { output: string; error?: string } {
  const value = data === undefined ? undefined : recorded.data[data];
  const templates = new Templates({
    missingKey: missingKey === 'invalid' || missingKey === undefined ? 'default' : missingKey,
    ...(delimiters === undefined ? {} : { delimiters }),
  });
  try {
    templates.parse('output', template);
    for (const text of more ?? []) templates.parse('more', text);
    return { output: templates.execute('output', floats === true ? (value as GoValue) : fromJson(value)) };
  } catch (error) {
    if (!(error instanceof TemplateError)) throw error;
    return { output: error.output, error: error.message };
  }
}
