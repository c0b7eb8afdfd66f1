import { describe, expect, it } from 'vitest';
import { readLessons } from '../../../scripts/lesson/course.ts';
import { formatHandbook, readBook } from '../../../scripts/lesson/handbook.ts';
import { findPassage, passageText, readBookLesson, recordingHeader } from '../../../src/editor/book/index.ts';
import { isBrokenCluster, readLesson } from '../../../src/editor/lessons/index.ts';
import type { BookLesson } from '../../../src/editor/protocol/index.ts';

/** A teacher's lesson. It borrows an id, so that the handbook has a place for it. */
async function pageOf(steps: string, texts: string, more: Record<string, string> = {}): Promise<BookLesson> {
  const files: Record<string, string> = {
    'lesson.yaml': `id: pods\nminutes: 5\nsteps:${steps}`,
    'en.md': texts,
    ...more,
  };
  const folder = { name: 'pods', paths: Object.keys(files), read: async (path: string) => files[path] ?? '' };
  return readBookLesson(await readLesson(folder, 'en'), folder, [], 'en');
}

const work = `
  - id: work
    type: do
    files: [files/web.yaml, files/empty.yaml]
    ask: [{ id: name, pattern: "[a-z]+" }]
    commands: [{ run: "kubectl run {{name}}", shown: "kubectl ___" }]
    objects: [{ id: web, object: pods/web }, { id: old, gone: pods }, { id: fresh, new: pods }]
    checks: [{ id: there, object: pods/web }]`;
const workPage = (title: string, body: string, more = {}) =>
  pageOf(work, `# ${title}\n\n## work: Work\n\n${body}\n- task: Run it.\n- ask name: A name\n- check there: Done`, {
    'files/web.yaml': 'kind: Pod\n',
    'files/empty.yaml': '',
    ...more,
  });

describe('a passage', () => {
  it('has its task, whole commands, and the files that are not empty', async () =>
    expect((await workPage('Pods', 'Why.')).passages).toMatchObject([
      {
        body: 'Why.',
        task: 'Run it.',
        commands: ['kubectl run ‹name›'],
        hints: [],
        files: [{ path: 'files/web.yaml', content: 'kind: Pod' }],
      },
    ]));

  it.each([
    ['Pods', '[{{web}}](#web) has {{web.status.podIP}}', 'web has ‹pod IP›'],
    ['Pods', '{{old.spec.nodeName}}, {{fresh.spec.nodeName}}', '‹node of pod A›, ‹node of pod B›'],
    ['Pods', '{{name}} is stored as {{web.data.name}}', '‹name› is stored as ‹data.name›'],
    ['Pods', '[the page](http://{{web.status.podIP}}/a)', 'the page'],
    ['파드', '`{{name}}`을(를) {{web.spec.nodeName}}(으)로', '`‹이름›`을 ‹노드›로'],
    ['파드', '[{{old}}](#web)이(가) {{web}}와(과)', '‹파드 A›가 web과'],
  ])('of “%s” shows %s as %s', async (title, body, shown) =>
    expect((await workPage(title, body)).passages[0]?.body).toBe(shown),
  );

  const recording = `${recordingHeader}
values: { name: mine, web.status.podIP: 10.244.1.2 }
steps: { work: [{ run: "kubectl run {{name}}", output: "| <b>\\n~\\n> hint\\nK 힌트" }] }`;

  it('has the values and the output of its recording', async () => {
    const page = await workPage('Pods', '{{web.status.podIP}}, {{old}}', { 'recording.yaml': recording });
    expect(page.passages).toMatchObject([{ body: '10.244.1.2, ‹pod A›', commands: ['kubectl run mine'] }]);
    expect(/<samp>(.*)<\/samp>/.exec(await formatHandbook([page], 'en'))?.[1]).toBe(
      '<span>&lt;b></span><span class="cut" data-label="lines omitted">…</span><mark data-label="Key line:">hint</mark>',
    );
  });

  it.each([
    ['kubectl run', 'kubectl get', []],
    [recordingHeader, 'groups: []', []],
    ['| <b>', 'b', ['recording.yaml, line 3: "b" has to begin with one of | > ~ K']],
  ])('is shown without output if "%s" is "%s" in its recording', async (from, to, expected) => {
    const { passages, problems } = await workPage('Pods', 'Why.', { 'recording.yaml': recording.replace(from, to) });
    expect([passages.map(({ outputs }) => outputs?.[0]?.lines ?? []), problems]).toEqual([[[]], expected]);
  });

  it('keeps the asterisks of code for the search', async () =>
    expect((await workPage('Pods', '```yaml\nschedule: */5 *\n```')).passages.map(passageText)[0]).toMatch(
      /^schedule: \*\/5 \* Run/,
    ));

  it('gives the search a table without its bars', async () =>
    expect((await workPage('Pods', '| a | b |\n|---|---|\n| `c \\| d` | e |')).passages.map(passageText)[0]).toMatch(
      /^a · b; c \| d · e; Run/,
    ));

  it('is shown although the summary has a mistake', async () => {
    const { passages, summary, problems } = await workPage('Pods', 'Why.', { 'summary.yaml': 'what: 1' });
    expect([passages.length, summary, problems]).toEqual([1, undefined, [expect.stringContaining('summary.yaml')]]);
  });
});

it.each([
  ['Service', 'idea'],
  ['NetworkPolicy', 'idea'],
  ['Node', 'idea'],
  ['.type', 'try'],
  ['.replicas', undefined],
  ['Serv', undefined],
  ['(*', undefined],
])('the topic %s leads to the passage %s', async (topic, id) => {
  const { passages } = await pageOf(
    '\n  - { id: try, type: do, checks: [{ id: a, object: pods/a }] }\n  - { id: idea, type: read }',
    '# T\n## try: Try\nGive the Service a `type`.\n- check a: A\n- hint: `replicas`\n## idea: Idea\nServices of any type, NetworkPolicies, 노드가',
  );
  expect(findPassage(passages, topic, [{ id: 'node', name: '노드', otherName: 'node', meaning: '' }])?.id).toBe(id);
});

it('the handbook copies only words, shapes and https links from a teacher’s lesson', async () => {
  const lesson = await pageOf(
    '\n  - { id: idea, type: read }',
    '# T\n## idea: <b>\n<script>a</script>\n\n[b](javascript:b) [c](https://example.com)\n\n![d](pictures/d.svg)\n\n![e](pictures/e.svg)',
    {
      'pictures/d.svg':
        '<svg onload="a"><script>a</script><image href="a"/><text style="a">&lt;i></text><text lang="ko">가</text></svg>',
      'pictures/e.svg': '<svg',
    },
  );
  expect(/<\/span> (&lt;b.*?)<\/section>/s.exec(await formatHandbook([lesson], 'en'))?.[1]?.replaceAll('\n', '')).toBe(
    '&lt;b></h2><p>&lt;script>a&lt;/script></p><p><span>b</span> <a href="https://example.com">c</a></p>' +
      '<div><figure><div role="img" aria-label="d"><svg><text>&lt;i></text></svg></div></figure></div>' +
      '<div><figure><div role="img" aria-label="e">e</div></figure></div>',
  );
});

describe.each(['en', 'ko'] as const)('the course as a book (%s)', async (language) => {
  const book = await readBook(language);
  const passages = book.flatMap((lesson) => lesson.passages);

  it('has no placeholder and no undecided particle', () => {
    const texts = passages.map((passage) => passageText({ ...passage, files: [] }));
    expect(texts.flatMap((text) => text.match(/\{\{[a-z][\w.]*\}\}|\S*\([가를는과와으]\)/g) ?? [])).toEqual([]);
    expect(book.flatMap(({ problems }) => problems)).toEqual([]);
  });

  it('has a recorded value in place of each stand-in', () => {
    const recorded = passages.filter(({ outputs }) => outputs !== undefined);
    expect(recorded.length).toBeGreaterThan(400);
    expect(recorded.flatMap((passage) => passageText(passage).match(/‹.*?›.{0,30}/g) ?? [])).toEqual([]);
  });

  it('warns of real passwords in its own language', () => {
    const login = book.find(({ id }) => id === 'docker-push')?.passages.find(({ id }) => id === 'login');
    expect(login?.outputs?.[0]?.lines[0]?.text).toContain(language === 'ko' ? '비밀번호' : 'password');
  });

  it('has nothing of a broken cluster but its symptom', async () => {
    const ids = (await readLessons(language)).filter(isBrokenCluster).map(({ id }) => id);
    const told = book
      .filter(({ id }) => ids.includes(id))
      .flatMap(({ summary, passages: [passage] }) => Object.entries({ ...passage, summary }))
      .filter(([name, value]) => String(value ?? '') !== '' && name !== 'task');
    expect([...new Set(told.map(([name]) => name))]).toEqual(['id', 'kind', 'title', 'body']);
  });

  it('is one file with every frame, folded solutions and working links, which loads nothing', async () => {
    const html = await formatHandbook(book, language);
    const frames = passages.flatMap(({ figures = [], picture }) =>
      [...figures, picture].flatMap((one) => one?.frames ?? []),
    );
    const ids: readonly string[] = html.match(/(?<= id=")[^"]+/g) ?? [];
    expect(html.match(/<article /g)?.length).toBe(book.length);
    expect(html.match(/<svg/g)?.length).toBe(frames.length);
    expect(html.match(/<details>/g)?.length).toBe(passages.filter(({ hints }) => hints.length > 0).length);
    expect(ids.filter((id, index) => ids.indexOf(id) !== index)).toEqual([]);
    expect(html.match(/(?<=href="#)[^"]+/g)?.filter((id) => !ids.includes(id))).toEqual([]);
    expect(html.match(/<(?:script|link|img|iframe|button)\b|@import|:\s*url\(/g)).toBeNull();
  });
});
