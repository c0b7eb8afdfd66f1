import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { inEnglish } from '../../../src/base/index.ts';
import { root } from '../../../scripts/root.ts';
import { looksLikeManifest } from '../../../src/editor/extension/editing/documents/looks-like-manifest.ts';
import { loadApiSchema } from '../../../src/editor/language/schema/api-schema.ts';
import { createLanguageWorkspace } from '../../../src/editor/language/workspace.ts';
import { expand, holds } from '../../../src/tools/workflow/file/expressions.ts';
import { githubDifferences, startsOnBranch } from '../../../src/tools/workflow/file/github-differences.ts';
import { combinationsOf } from '../../../src/tools/workflow/file/matrix.ts';
import { readWorkflow } from '../../../src/tools/workflow/file/read-workflow.ts';
import { RunLog } from '../../../src/tools/workflow/run/run-log.ts';

const problemsOf = (...lines: readonly string[]) => {
  const read = readWorkflow(lines.join('\r\n'));
  return 'problems' in read ? read.problems.map(({ line, message }) => `${line}: ${message}`) : [];
};

describe('a workflow file', () => {
  it('has each mistake told on its line', () => {
    expect(
      problemsOf(
        'on: push',
        'jobs:',
        '  a:',
        '    run-on: ubuntu-latest',
        '    needs: c',
        '    steps:',
        '      - uses: actions/checkout',
        '      - name: ${{ secret.A }}',
        '      - run: echo ${{ github.sha }',
        '        if: 1 ==',
        '        env: [A]',
      ),
    ).toMatchInlineSnapshot(`
      [
        "3: Required property is missing: runs-on",
        "4: Unexpected value 'run-on'. Did you mean 'runs-on'?",
        "5: Job 'a' depends on unknown job 'c'.",
        "7: Expected format {org}/{repo}[/path]@ref. Actual 'actions/checkout'",
        "8: Unrecognized named-value: 'secret'. Located within expression: secret.A",
        "8: A step needs either 'run' or 'uses'",
        "9: The expression is not closed. An unescaped \${{ sequence was found, but the closing }} sequence was not found.",
        "10: Unexpected end of expression: '=='. Located within expression: 1 ==",
        "11: A sequence was not expected",
      ]
    `);
  });

  it('is refused for a context in the wrong place, an unknown permission or a repeated id', () => {
    expect(
      problemsOf(
        'on: push',
        'permissions: { content: write }',
        'jobs:',
        '  a:',
        '    runs-on: ubuntu-latest',
        '    steps:',
        '      - { id: a, run: id, if: secrets.A }',
        '      - { id: a, run: id, if: env.A }',
        '      - run: echo ${{ secrets.A }} ${{ success() }}',
      ),
    ).toEqual([
      "2: Unexpected value 'content'. Did you mean 'contents'?",
      "7: Unrecognized named-value: 'secrets'. Located within expression: secrets.A",
      "8: The identifier 'a' may not be used more than once within the same scope.",
      "9: Unrecognized function: 'success'. Located within expression: success()",
    ]);
  });

  it('starts on the branches that its filters let through', () => {
    const filters = [
      {},
      { branches: '*' },
      { branches: ['**', '!main'] },
      { 'branches-ignore': ['fix/[0-9]+', '['] },
      { tags: 'v*' },
    ];
    expect(filters.map((push) => ['main', 'fix/12'].filter((name) => startsOnBranch(push, name)).join())).toEqual([
      'main,fix/12',
      'main',
      'fix/12',
      'main',
      '',
    ]);
  });

  it('of the lesson gets no warning', () => {
    const read = readWorkflow(
      readFileSync(path.join(root, 'lessons/gitops/files/.github/workflows/release.yml'), 'utf8'),
    );
    expect('workflow' in read && githubDifferences(read.workflow)).toEqual([]);
  });

  it('is refused if it is no YAML, or if its jobs wait for each other', () => {
    expect(problemsOf('on: push', 'jobs:', '\ta: 1')).toEqual(['3: Invalid YAML: Tabs are not allowed as indentation']);
    expect(problemsOf('on: push', 'jobs:', '  a: { needs: a, runs-on: x, steps: [run: id] }')).toEqual([
      "3: Job 'a' can never start: the jobs that it needs wait for each other.",
    ]);
  });
});

describe('in the editor', () => {
  it('a workflow is no manifest, even if a step has one', () => {
    const text = 'on: push\njobs:\n  a:\n    steps:\n      - run: |\n          apiVersion: v1\n          kind: Pod\n';
    const workspace = createLanguageWorkspace(loadApiSchema(), inEnglish);
    workspace.setText('ci.yml', text);
    expect([looksLikeManifest(text), workspace.manifests(text), workspace.problems('ci.yml')]).toEqual([false, [], []]);
  });
});

describe('an expression', () => {
  const contexts = { env: { LIST: '[1, "}}"]' } };

  it('keeps its type if it is the whole value', () => {
    expect(expand({ a: '${{ fromJSON(env.list) }}', b: "x${{ '}}' }}${{ 1 == 1 }}" }, { contexts })).toEqual({
      a: [1, '}}'],
      b: 'x}}true',
    });
  });

  it('in an if holds after a failure only if it asks for the status', () => {
    const conditions = [undefined, 'true', 'failure()', '${{ always() && env.NONE }}', '!cancelled()'];
    expect(conditions.map((text) => holds(text, { contexts, status: 'failure' }))).toEqual([
      false,
      false,
      true,
      false,
      true,
    ]);
  });
});

describe('a matrix', () => {
  it('is extended by include, after exclude', () => {
    const matrix = {
      os: ['a', 'b'],
      node: [20, 22],
      exclude: [{ os: 'b', node: 20 }],
      include: [{ color: 'red' }, { node: 22, color: 'blue' }, { os: 'c' }],
    };
    expect(combinationsOf(matrix)).toEqual([
      { os: 'a', node: 20, color: 'red' },
      { os: 'a', node: 22, color: 'blue' },
      { os: 'b', node: 22, color: 'blue' },
      { os: 'c' },
    ]);
  });

  it('is refused before it grows large', () => {
    const axes = Array.from({ length: 100 }, (_, index) => [`axis${index}`, [1, 2, 3]]);
    expect(() => combinationsOf(Object.fromEntries(axes))).toThrow('A matrix may have at most 256 combinations');
  });
});

describe('the log of a step', () => {
  it('hides a secret that arrives in pieces, and ends if the step prints without end', async () => {
    const texts: string[] = [];
    const run = new RunLog((event) =>
      texts.push('text' in event ? event.text : 'message' in event ? event.message : ''),
    );
    run.hide('first line\nhunter2');
    const log = run.of({ job: 'a', step: 0 });
    for (const piece of ['is hun', 'ter2\r\n', 'y\n'.repeat(30_000)]) await log.print(1, piece);
    expect([texts[0], texts.length, texts.at(-1)]).toEqual([
      'is ***',
      20_000,
      'The step prints too much. The lab leaves out the rest.',
    ]);
  });
});
