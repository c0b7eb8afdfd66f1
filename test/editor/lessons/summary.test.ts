import { lexer } from 'marked';
import { describe, expect, it } from 'vitest';
import { formatSummaries } from '../../../src/editor/extension/course/map/summary-markdown.ts';
import { readSummary } from '../../../src/editor/lessons/index.ts';

const read = (source: string) => readSummary({ name: 'a', paths: ['summary.yaml'], read: async () => source }, 'ko');
const minimal = 'definition: { en: A pod., ko: 파드. }\natWork: { en: "Every\\n\\nday." }\n';
const untranslated = (text: string) => text;

describe('summary.yaml', () => {
  it.each([
    ['', 'line 1: the file has to be a mapping'],
    ['definition: A pod.', 'line 1: atWork has to be a text'],
    ['definition: { kr: 파드 }', 'line 1: unknown field "kr". Known are en, ko'],
    [`${minimal}link: x`, 'line 3: unknown field "link". Known are definition, atWork, file, commands, page'],
    [`${minimal}page: kubernetes.io`, 'line 3: "kubernetes.io" has to be like "https://kubernetes.io/docs/"'],
    [`${minimal}file: { name: ../a.yaml, content: x }`, 'line 3: "../a.yaml" has to be like "pod.yaml"'],
    [`${minimal}file: { name: a, content: { kind: Pod } }`, 'line 3: write "content: |" and indent the file below it'],
    [`${minimal}commands: ["a\\nb"]`, 'line 3: a command has to be one line'],
  ])('refuses %j', (source, message) => expect(read(source)).rejects.toThrow(`summary.yaml, ${message}`));
});

describe('the file of summaries', () => {
  it('has a section for each lesson, even if its summary is missing or unreadable', async () => {
    const summary = await read(`${minimal}file: { name: pod.yaml, content: "kind: Pod" }
commands: [ls, { run: pwd, purpose: Where }]
page: https://kubernetes.io/`);
    const lessons = [
      { title: 'Pods', summary, note: '' },
      { title: 'None', summary: undefined, sentences: ['I think so.'], note: 'Mine' },
      { title: 'Bad', summary: new Error('line 1'), note: ' ' },
    ];
    expect(formatSummaries(lessons, untranslated).split('\n\n')).toEqual([
      '# Drydock: Lesson summaries',
      '## Pods',
      '파드.',
      '**At work:** Every day.',
      '`pod.yaml`',
      '```yaml\nkind: Pod\n```',
      '```sh\nls\n# Where\npwd\n```',
      'Official documentation: <https://kubernetes.io/>',
      '## None',
      'This lesson has no summary.',
      '### In my own words',
      '```text\nI think so.\n```',
      '### My notes',
      '```text\nMine\n```',
      '## Bad',
      'The summary could not be read:',
      '```text\nline 1\n```\n',
    ]);
  });

  it.each(['# a', '```', 'a\n`````\n## b', '~~~', '<!--', 'a\n---', '  a: b'])('keeps the note %j verbatim', (note) => {
    const lessons = ['A', 'B'].map((title) => ({ title, summary: undefined, note }));
    const tokens = lexer(formatSummaries(lessons, untranslated)).slice(1);
    const outline = tokens.flatMap((token) => (token.type === 'heading' || token.type === 'code' ? token.text : []));
    expect(outline).toEqual(['A', 'My notes', note, 'B', 'My notes', note]);
  });
});
