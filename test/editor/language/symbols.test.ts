import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { listSymbols, type SymbolRow } from '../../../src/editor/language/symbols.ts';
import { deployment } from './pasted-blocks.ts';

const rowsOf = (text: string, rowsMax: number): readonly SymbolRow[] =>
  listSymbols(text, rowsMax).flatMap(({ offset, rows }) =>
    rows.map(
      ([depth, kind, name, detail, start, nameEnd, end]): SymbolRow => [
        depth,
        kind,
        name,
        detail,
        offset + start,
        offset + nameEnd,
        offset + end,
      ],
    ),
  );

const outline = (text: string, rowsMax = 100): readonly string[] =>
  rowsOf(text, rowsMax).map(([depth, , name, detail]) => `${' '.repeat(depth)}${name}${detail && ` (${detail})`}`);

/** The breadcrumbs at the ^ in a text. */
function breadcrumbs(marked: string): string {
  const at = marked.indexOf('^');
  const rows = rowsOf(marked.replace('^', ''), 100).filter(([, , , , start, , end]) => start <= at && at <= end);
  return rows.map(([, , name]) => name).join(' › ');
}

describe('the outline', () => {
  it.each([
    [deployment.replace('template', 'temp^late'), 'Deployment web › spec › template'],
    [deployment.replace('nginx', 'nginx\n        ^'), 'Deployment web › spec › template › spec › containers › web'],
    [`${deployment}---\nkind: Service\nspec:\n  ports:\n    - port: 80^`, 'Service › spec › ports › 80 › port'],
    ['kind: List\nitems:\n- kind: Pod\n  metadata:^\n    name: "a" # b', 'List › items › Pod a › metadata'],
    ['kind: Pod\nspec\n  hostname: "a\n  containers:\n  - args: [\n  - ^', 'Pod › spec › containers › 1'],
    ['kind: Pod\nspec:\n{{- if .Values.a }}\n  hostname: {{ .a }}^\n{{- end }}', 'Pod › spec › hostname'],
    ['\ufeffkind: Pod^\nmetadata: {labels: {name: b}, name: a}', 'Pod a › kind'],
  ])('gives the breadcrumbs, also of a half-typed document: %#', (marked, expected) => {
    expect(breadcrumbs(marked)).toBe(expected);
    expect(breadcrumbs(marked.replaceAll('\n', '\r\n'))).toBe(expected);
  });

  it('shows values, but no keys of comments and block scalars', () =>
    expect(outline('---\nkind: ConfigMap # a\n# b: c\ndata:\n  a.yaml: |\n    d: e\n  "f: g": h\n---\n')).toEqual([
      'ConfigMap',
      ' kind (ConfigMap)',
      ' data',
      '  a.yaml',
      '  f: g (h)',
    ]));

  it('leaves out the deepest levels of a long file, and keeps each manifest', () =>
    expect(outline(`${deployment}---\n${deployment}`, 9)).toEqual(['Deployment web', 'Deployment web']));

  it('moves the cached rows of a document after an edit above it', () => {
    const cache = {};
    for (const text of [deployment, `kind: Pod\n---\n${deployment}`])
      expect(listSymbols(text, 100, cache)).toEqual(listSymbols(text, 100));
  });

  it('has only rows that VS Code accepts: with a name, and inside their parent', async () => {
    const piece = fc.constantFrom(
      '\n',
      '\n',
      '\r\n',
      ' ',
      '  ',
      '- ',
      'a',
      'name: ',
      'kind:',
      ':',
      '"',
      '" "',
      '|',
      '#',
      '[',
      '---',
      '\t',
      '\ufeff',
    );
    const check = (text: string): boolean => {
      const ends = [text.length];
      return rowsOf(text, 100).every(([depth, , name, , start, nameEnd, end]) => {
        ends[depth + 1] = end;
        return name.trim() !== '' && start <= nameEnd && nameEnd <= end && end <= (ends[depth] ?? -1);
      });
    };
    await fc.assert(fc.property(fc.string({ unit: piece, maxLength: 30, size: 'max' }), check), {
      seed: 54,
      numRuns: 500,
    });
  });
});
