// @module-tag cpu-bound
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Node } from 'yaml';
import { inEnglish } from '../../../src/base/index.ts';
import { editDocument } from '../../../src/editor/language/documents/reparse-document.ts';
import { createLanguageWorkspace, parseManifestDocument } from '../../../src/editor/language/index.ts';
import { createTextFile } from '../../../src/editor/language/text-file.ts';
import { testSchema } from './schema.ts';

const item = (number: number) =>
  `- apiVersion: v1\n  kind: ConfigMap\n  metadata:\n    name: a-${number} # the name\n    labels: {app: a, tier: "b"}\n  data:\n    script: |\n      echo ${number}\n\n      exit\n    list-${number}: >-\n      folded\n      text\n    other: plain\n      text\n`;
/** Longer than what is always read as a whole. */
const list = `apiVersion: v1\nkind: List\nitems:\n${Array.from({ length: 45 }, (_, number) => item(number)).join('')}`;

/** Values and places of a whole tree. */
function shape(node: unknown): unknown {
  return JSON.parse(
    JSON.stringify(node, (key, value: unknown) =>
      key === 'source' || key === 'type' || key === 'schema' ? undefined : value,
    ),
  );
}
function placesOf(node: Node | null, found: string[] = []): readonly string[] {
  const { range, items, key, value } = (node ?? {}) as {
    range?: readonly number[];
    items?: readonly Node[];
    key?: Node;
    value?: unknown;
  };
  // where a map or list ends is only used to estimate its length
  if (range !== undefined)
    found.push(items === undefined ? `${range.slice(0, 2).join('-')} ${String(value)}` : String(range[0]));
  for (const child of items ?? []) placesOf(child, found);
  if (key !== undefined) {
    placesOf(key, found);
    placesOf(value as Node | null, found);
  }
  return found;
}

describe('an edit of a long document', () => {
  const pieces = fc.oneof(
    fc.constantFrom(
      '\n',
      ' ',
      '  ',
      '- ',
      ': ',
      ':',
      '#',
      '"',
      "'",
      '|',
      '{',
      '}',
      '&a ',
      '*a',
      '\t',
      'key: value\n',
      '    x: 1\n',
      '- b\n',
      '',
    ),
    fc.string({ maxLength: 3 }),
  );
  it('gives the same tree as reading everything again', async () => {
    await fc.assert(
      fc.property(fc.nat(list.length), fc.nat(12), pieces, (at, length, newText) => {
        const range = { start: at, end: Math.min(list.length, at + length) };
        const edited = editDocument(parseManifestDocument(list), { range, newText });
        const whole = parseManifestDocument(list.slice(0, range.start) + newText + list.slice(range.end));
        expect(edited.text).toBe(whole.text);
        expect(edited.header).toEqual(whole.header);
        expect(edited.yaml.errors.length > 0).toBe(whole.yaml.errors.length > 0);
        if (edited.unread !== undefined) return;
        expect(placesOf(edited.yaml.contents)).toEqual(placesOf(whole.yaml.contents));
        if (whole.yaml.errors.length === 0) expect(shape(edited.yaml.toJS())).toEqual(shape(whole.yaml.toJS()));
      }),
      { numRuns: 25 },
    );
  });

  it('does not read everything again while a new field has no colon yet', () => {
    let document = parseManifestDocument(list);
    const untouched = () => document.yaml.getIn(['items', 40]);
    const before = untouched();
    let at = list.indexOf('\n    labels', list.indexOf('a-20'));
    const marked = [...'\n    uid: "a"'].map((newText) => {
      document = editDocument(document, { range: { start: at, end: at++ }, newText });
      return document.yaml.errors.length > 0 ? newText : '';
    });
    expect(marked.join('')).toBe('uid"a');
    expect(untouched()).toBe(before);
    expect(placesOf(document.yaml.contents)).toEqual(placesOf(parseManifestDocument(document.text).yaml.contents));
  });

  it('keeps a new line that belongs to a map above', () => {
    const at = list.indexOf('  data:');
    const { yaml } = editDocument(parseManifestDocument(list), {
      range: { start: at - 1, end: at - 1 },
      newText: '\n  immutable: true',
    });
    expect(yaml.getIn(['items', 0, 'immutable'])).toBe(true);
  });

  it('makes no more errors for equal keys than are shown', () =>
    expect(parseManifestDocument('a: b\n'.repeat(2000)).yaml.errors).toHaveLength(100));
});

describe('a file that is edited', () => {
  const text = `a: 1\n---\n${list}---\napiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec: {containers: 1}\n---\nb: 2\n`;
  it('has the same problems as one that is opened', async () => {
    await fc.assert(
      fc.property(
        fc.array(
          fc.tuple(fc.nat(text.length), fc.nat(6), fc.constantFrom('\n', '---\n', '-', ' ', 'x', 'kind: 1\n', '')),
          { minLength: 1, maxLength: 4 },
        ),
        (changes) => {
          const edited = createLanguageWorkspace(testSchema, inEnglish);
          edited.setText('a.yaml', text);
          let file = createTextFile(text);
          let expected = text;
          for (const [at, length, newText] of changes) {
            const range = { start: Math.min(at, expected.length), end: Math.min(at + length, expected.length) };
            const next = file.withChange({ range: file.rangeAt(range), text: newText });
            edited.edit('a.yaml', { range, newText }, () => next.text);
            edited.problems('a.yaml');
            file = next;
            expected = expected.slice(0, range.start) + newText + expected.slice(range.end);
          }
          expect(file.text).toBe(expected);
          const opened = createLanguageWorkspace(testSchema, inEnglish);
          opened.setText('a.yaml', file.text);
          // YAML describes a line that it cannot read differently if it also sees the lines below.
          const problemsIn = (workspace: typeof opened) =>
            workspace.problems('a.yaml').map((problem) => (problem.code === 'yaml-syntax' ? problem.code : problem));
          expect(problemsIn(edited)).toEqual(problemsIn(opened));
          const lines = createTextFile(file.text);
          for (const offset of [0, file.text.length >> 1, file.text.length])
            expect(file.placeAt(offset)).toEqual(lines.placeAt(offset));
        },
      ),
      { numRuns: 12 },
    );
  });
});
