import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { formatFile } from '../../../src/editor/language/format/format-file.ts';
import { layOutDocument } from '../../../src/editor/language/format/lay-out-document.ts';
import { readManifestDocuments } from '../../../src/formats/index.ts';
import { deployment } from './pasted-blocks.ts';

const format = (text: string): string => formatFile(text, false);
const read = (text: string): readonly unknown[] => [...readManifestDocuments(text.replace(/^\ufeff/, ''))];

/** Writes a value that follows a key or a dash at a column. */
type Write = (column: number) => string;

const scalars = [
  ...[
    '0644',
    'yes',
    '1e3',
    '~',
    '',
    '"a  # b"',
    "'it''s'",
    '*first',
    '&b  !!str  1',
    'a   # 주석  ',
    'a\u00a0',
    '"{{ x }}"',
  ],
  ...[
    'a\n\n\n- b',
    '"a\\ \n# b\n\n\nc"',
    '[a,  # b\n{c: d}\n]',
    '\nalone',
    '|\na  \n\n\n  # b\n   ',
    '>-  # c\n\na\n b',
    '|+\na\n\n',
    '|1\na',
    '|',
  ],
];
const width = fc.integer({ min: 1, max: 5 });
const spaces = (count: number): string => ' '.repeat(count);
const scalar = fc.tuple(fc.constantFrom(...scalars), width).map(
  ([text, by]): Write =>
    (column) =>
      spaces(by) + text.replaceAll('\n', `\n${spaces(column + by)}`),
);

function collection(depth: number): fc.Arbitrary<Write> {
  const value = depth === 0 ? scalar : fc.oneof(scalar, collection(depth - 1));
  const entries = fc.array(fc.tuple(value, fc.constantFrom('', '', '\n\n', '\n# c', '\n_# c')), {
    minLength: 1,
    maxLength: 3,
  });
  return fc.tuple(entries, width, fc.constantFrom('-', 'k@:', '"k@" :')).map(
    ([all, by, sign]): Write =>
      (column) => {
        const margin = spaces(column + by);
        return all
          .map(
            ([write, gap], index) =>
              `${gap.replace('_', margin)}\n${margin}${sign.replace('@', `${index}`)}${write(column + by)}`,
          )
          .join('');
      },
  );
}

describe('Format Document', () => {
  it.each([
    ['levels and spaces', '\n  a :   0644  \n\n\n  b:\n      c:\tyes', 'a: 0644\n\nb:\n  c: yes\n'],
    ['indented lists', 'a:\n    -   b: 1\n        c:\n        -  - d\n', 'a:\n  - b: 1\n    c:\n      - - d\n'],
    ['lists as kubectl writes them', deployment.replace('- containerPort', '   - containerPort'), deployment],
    [
      'comments',
      'a:\n    # 1\n    b: {}   # 2\n      # 3\n# 4\n    c: 1\n',
      'a:\n  # 1\n  b: {}   # 2\n    # 3\n# 4\n  c: 1\n',
    ],
    ['a comment after a block scalar', 'a: |\n      b \n    # c\nd: 1\n', 'a: |\n  b \n# c\nd: 1\n'],
    ['CRLF and a BOM', '\ufeffa:  1\r\n--- # b\r\nc:  2', '\ufeffa: 1\r\n--- # b\r\nc: 2\r\n'],
  ])('tidies %s', (_, text, expected) => expect(format(text)).toBe(expected));

  it.each([
    ['a syntax error in another document', 'a:   1\n---\nb: [\n'],
    ['a template', 'a:   {{ .Values.a }}\n'],
    ['a template that is valid YAML', 'a: |\n    {{- .Values.a | nindent 4 }}\n'],
    ['JSON', '{\n    "a":  1 }'],
    ['a value that would become a separator', '  a:  1\n  --- b: 2\n'],
  ])('leaves a file with %s as it is', (_, text) => expect(format(text)).toBe(text));

  it('takes quoted braces for a template only in a chart', () =>
    expect([true, false].map((isInChart) => formatFile('a:  "{{ b }}"\n', isInChart))).toEqual([
      'a:  "{{ b }}"\n',
      'a: "{{ b }}"\n',
    ]));

  it('changes only white space, no value, and nothing the second time', async () => {
    const check = (write: Write, lineBreak: string, mark: string, end: string): void => {
      const text = `a:   &first 1\nb:${write(0)}${end}`.replaceAll('\n', lineBreak);
      const formatted = format(mark + text);
      expect(read(layOutDocument(text, { listIndent: 0, lineBreak }))).toEqual(read(text));
      expect(formatted.split(lineBreak)[0]).toBe(`${mark}a: &first 1`);
      expect(read(formatted)).toEqual(read(text));
      expect(formatted.replace(/[ \r\n]/g, '')).toBe(mark + text.replace(/[ \r\n]/g, ''));
      expect(format(formatted)).toBe(formatted);
    };
    await fc.assert(
      fc.property(
        collection(2),
        fc.constantFrom('\n', '\r\n'),
        fc.constantFrom('', '\ufeff'),
        fc.constantFrom('', '\n'),
        check,
      ),
      { seed: 54, numRuns: 200 },
    );
  });
});
