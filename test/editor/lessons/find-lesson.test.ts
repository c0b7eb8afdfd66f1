// @module-tag mocks-vscode
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it, vi } from 'vitest';
import { lessonsFolder, readCourseFile } from '../../../scripts/lesson/course.ts';
import { hoverContents } from '../../../src/editor/extension/course/book/glossary-hover.ts';
import { toLessonView } from '../../../src/editor/extension/course/panel/lesson-view.ts';
import { readManifestLine } from '../../../src/editor/extension/course/book/manifest-line.ts';
import { commandLink } from '../../../src/editor/extension/ui/command-link.ts';
import { isBrokenCluster, noProgress, parseTopics, stateWithoutCluster } from '../../../src/editor/lessons/index.ts';
import type { CourseView, DocumentSectionView } from '../../../src/editor/protocol/index.ts';
import { builtinResources } from '../../../src/kubernetes/api/index.ts';
import { searchCourse } from '../../../webview/course/search.ts';
import { mapOf, readSources } from './course-sources.ts';

vi.mock('vscode', () => ({
  l10n: { t: (text: string, value: string) => text.replace('{0}', value) },
  MarkdownString: class {
    readonly value: string;
    constructor(value: string) {
      this.value = value;
    }
  },
}));

const sources = { en: await readSources('en'), ko: await readSources('ko') };
const { topics, lessons, glossary } = sources.en;

describe.each(['en', 'ko'] as const)('the search (%s)', (language) => {
  const map = mapOf(sources[language]);
  const first = (query: string) => searchCourse(map, query).lessons[0]?.id;

  it('puts the right lesson first for 60 words', () => {
    const lines = readFileSync(new URL('testdata/search-words.txt', import.meta.url), 'utf8')
      .trim()
      .split(/\r?\n/);
    const words = lines.map((line) => line.split(': ')[0] ?? '');
    expect(words.map((word) => `${word}: ${first(word)}`)).toEqual(lines);
  });

  it('leads to the mock exams from the words for them, and from no similar word', () => {
    const wanted = ['CKA', 'ckad', 'CKA를 따려면', '자격증', '모의고사', '시험 준비', 'exam', 'certification'];
    const others = ['example', 'package', 'certificate', '자격증명', '자격 증명', '부모의'];
    expect([...wanted, ...others].filter((query) => searchCourse(map, query).isAboutExams)).toEqual(wanted);
  });

  it('knows the plural and the short names that the API has for each kind', () => {
    const wrong = builtinResources
      .filter(({ kind }) => topics.kinds.has(kind))
      .flatMap(({ kind, resource, shortNames }) =>
        [resource, ...shortNames].filter((name) => first(name) !== topics.kinds.get(kind)),
      );
    expect(wrong).toEqual(['limits']); // learners mean the field, not a LimitRange
  });

  it.each([
    ['컨피그맵'.normalize('NFD'), 'configuration'],
    ['스테이트푸', 'statefulset'],
    ['인그레스란', 'ingress'],
    ['라이브니스프로브', 'probes'],
    ['로드밸런서', 'service-types'],
    ['kubectl scale deployment', 'heal-and-scale'],
    ['deamonset', 'daemonset'],
    ['kubectl rollout status', 'rollout'],
    ['spec.template.spec.containers[0].env', 'configuration'],
    ['파드가 안 떠요', 'debugging'],
    ['컨테이너가 자꾸 죽어요', 'debugging'],
    ['my pod won’t start', 'debugging'],
    ['(*[', undefined],
    ['zq '.repeat(100_000), undefined],
  ])('understands query %#', (query, lesson) => expect(first(query)).toBe(lesson));

  it.each([
    ['what is a pod', 'pod'],
    ['What’s a Service?', 'service'],
    ['how does the scheduler work', 'scheduler'],
    ['파드란', '파드'],
    ['파드가 뭐예요', '파드'],
    ['파드가뭐예요?', '파드'],
    ['볼륨이란 무엇인가요?', '볼륨'],
    ['게이트웨이란', '게이트웨이'],
    ['인가가 뭔가요', '인가'],
    ['pod가 뭐야', 'pod'],
  ])('answers %s like %s', (question, subject) => {
    const found = (query: string) => {
      const result = searchCourse(map, query);
      return [...result.terms.map(({ name }) => name), ...result.lessons.map(({ id }) => id)];
    };
    expect(found(question)).toEqual(found(subject));
  });

  it('puts an exact phrase above a keyword that is only a part of it', () =>
    expect(first('permission denied')).toBe('security-context'));

  it('puts a lesson with the word as its topic above one that only mentions it', () =>
    expect(searchCourse(map, '포드').lessons[1]?.id).toBe('first-app'));

  it('puts a lesson with the word in its description above one that mentions it more often', () => {
    const ids = searchCourse(map, '디플로이먼트').lessons.map(({ id }) => id);
    expect(ids.slice(0, 2)).toEqual(['rollout', 'manifest']);
  });

  it('leads from SchedulingDisabled to a passage that explains it, and shows the match', () => {
    const found = searchCourse(map, 'schedulingdisabled');
    const [best] = found.lessons.flatMap(found.passagesOf);
    expect([best?.snippet[1], best?.text]).toEqual(['SchedulingDisabled', expect.stringContaining('cordon')]);
  });

  it('finds a passage by words that stand apart in it', () => {
    const found = searchCourse(map, 'Succeeded OnFailure');
    const pods = found.lessons.filter(({ id }) => id === 'pods');
    expect(pods.flatMap(found.passagesOf)[0]?.step).toBe('lifecycle.2');
  });

  it('does not find a broken cluster by its cause', () => {
    const found = ['OOMKilled', 'cordon', 'targetPort', 'selector'].flatMap(
      (cause) => searchCourse(map, cause).lessons,
    );
    expect(found.filter((lesson) => lesson.isBrokenCluster)).toEqual([]);
  });
});

describe('the topics', () => {
  it('lead only to lessons that exist, and to no broken cluster', () => {
    const ids = lessons.filter((lesson) => !isBrokenCluster(lesson)).map(({ id }) => id);
    const targets = [...topics.kinds, ...topics.fields, ...topics.words];
    expect(targets.filter(([, id]) => !ids.includes(id))).toEqual([]);
  });

  it('have every kind of the lessons’ manifests and of the glossary', () => {
    const inManifests = readdirSync(lessonsFolder, { recursive: true, encoding: 'utf8' })
      .filter((file) => file.endsWith('.yaml'))
      .flatMap((file) => readCourseFile(file).match(/(?<=^kind: )\w+/gm) ?? []);
    const inGlossary = builtinResources
      .map(({ kind }) => kind)
      .filter((kind) => glossary.some((term) => term.inManifests.includes(kind)));
    const missing = new Set([...inManifests, ...inGlossary].filter((kind) => !topics.kinds.has(kind)));
    expect([...missing]).toEqual(['Fault', 'Website']); // one breaks the cluster, and the other is a lesson's own example
  });

  it('belong to one lesson each', () =>
    expect(() => parseTopics('a: { kinds: Pod }\nb: { kinds: Pod }')).toThrow('"Pod" already belongs to a'));
});

describe('a hover', () => {
  const library = {
    glossary: async () => glossary,
    topics: async () => topics,
    find: async (id: string) => lessons.find((lesson) => lesson.id === id),
  };

  it.each([
    ['kind: DaemonSet', 'kind', 'daemonset'],
    ['kind: "Job"', 'Job', 'jobs'],
    ['kind: constructor', 'kind', undefined],
    ['kind: Service\nspec:\n  selector:', 'selector', 'expose'],
    ['kind: Service\n---\nkind: Deployment\nspec:\n  selector:', 'selector', 'labels'],
    ['kind: Role\r\nrules:\r\n- resources: [pods]\r', 'resources', 'rbac'],
    ['kind: Pod\nspec:\n  containers:\n  - name: a\n    image: b', 'image', 'first-app'],
    ['kind: ConfigMap\ndata:\n  replicas: "3"', 'replicas', undefined],
  ])('at the end of %j on %s links to %s', async (text, word, lesson) => {
    const lines = text.split('\n');
    const line = readManifestLine(lines, lines.length - 1);
    const link = line && (await hoverContents(library, line, word)).find(({ isTrusted }) => isTrusted);
    const topic = line?.key === 'kind' ? line.value : `.${word}`;
    const query = encodeURIComponent(JSON.stringify([`course.${lesson}`, { topic }]));
    expect(link?.value.split('](')[1]).toBe(lesson && `command:drydock.readLesson?${query})`);
  });

  it('may run only its own command, and shows a title as text', () =>
    expect(commandLink('a](command:x)\n<b>', 'drydock.openLesson', ')')).toEqual({
      value: String.raw`[a\]\(command\:x\) \<b\>](command:drydock.openLesson?%5B%22%29%22%5D)`,
      isTrusted: { enabledCommands: ['drydock.openLesson'] },
    }));
});

describe('the documents on the course map', () => {
  const flatten = (section: DocumentSectionView): readonly DocumentSectionView[] => [
    section,
    ...section.sections.flatMap(flatten),
  ];
  const headingsOf = ({ documents }: CourseView) => documents.flatMap(flatten);

  it('have an English title and a step for each heading', () => {
    const map = mapOf(sources.en);
    expect(map.documents.length).toBe(5);
    expect(
      headingsOf(map).filter(
        ({ title, steps, sections }) => /[가-힣]/.test(title) || steps.length + sections.length === 0,
      ),
    ).toEqual([]);
  });

  it('show the progress in the version of a lesson that the learner takes', () => {
    const map = mapOf(sources.ko, { 'docker-build-python': ['build'] });
    const steps = headingsOf(map).find(({ title }) => title === '개발과정 정형화')?.steps;
    expect(steps?.map(({ lessonId, stepId, isDone }) => `${lessonId}/${stepId} ${isDone}`)).toEqual([
      'docker-build-python/build true',
      'docker-push/registries false',
      'docker-build-python/run false',
      'many-containers/by-hand false',
    ]);
  });
});

it('no checklist is complete while its step has an unanswered question', () => {
  const options = { ...sources.en, allButtons: false };
  const openRows = lessons.flatMap((lesson) =>
    lesson.steps
      .filter(({ checks, questions, asks }) => checks.length > 0 && questions.length > 0 && asks.length === 0)
      .map((step) => {
        const results = new Map(step.checks.map(({ id }) => [id, { passed: true }]));
        const view = toLessonView({ ...stateWithoutCluster(lesson, noProgress), step, results }, options);
        return view.step.checks.find(({ isPassed }) => !isPassed)?.text;
      }),
  );
  expect(new Set(openRows)).toEqual(new Set(['Choose an answer.']));
});

it('a wrong guess comes with the right answer', () => {
  const options = { ...sources.en, allButtons: false };
  const progress = { ...noProgress, doneSteps: ['guess', 'two-systems'], choices: { 'guess/': 'two' } };
  const [view] = lessons.slice(0, 1).map((lesson) => toLessonView(stateWithoutCluster(lesson, progress), options));
  expect(view?.step.guess?.rightAnswer).toMatch(/^One server, without virtual machines/);
});

it('the map counts a lesson whose tasks are done, and marks its recap as open', () => {
  const twoLessons = { ...sources.en, lessons: lessons.slice(0, 2) };
  const steps = lessons[0]?.steps.map(({ id }) => id) ?? [];
  const shown = [steps.slice(0, 2), steps.slice(0, -1), steps].map((done) => {
    const map = mapOf(twoLessons, { 'why-containers': done });
    return [map.lessons[0]?.state, map.lessons[0]?.isRecapOpen, map.next];
  });
  expect(shown).toEqual([
    ['begun', undefined, 'why-containers'],
    ['done', true, 'docker-build'],
    ['done', undefined, 'docker-build'],
  ]);
});

it('a lesson offers the next core lesson too, if that is another one', () => {
  const options = { ...sources.en, allButtons: false };
  const offers = lessons
    .filter(({ id }) => ['pods', 'labels', 'project-1', 'debugging', 'requests', 'project-3'].includes(id))
    .map((lesson) => toLessonView(stateWithoutCluster(lesson, noProgress), options).nextCoreLesson?.id);
  expect(offers).toEqual([undefined, 'project-1', undefined, 'project-2', 'real-clusters', undefined]);
});

it('the end of a lesson leads past skipped Docker lessons, and says where the core path ends', () => {
  const progressOf = (id: string) => ({ ...noProgress, isSkipped: sources.en.course.docker.includes(id) });
  const options = { ...sources.en, allButtons: false, progressOf };
  const [early, last] = lessons
    .filter(({ id }) => ['behind-the-scenes', 'project-3'].includes(id))
    .map((one) =>
      toLessonView(stateWithoutCluster(one, { ...noProgress, doneSteps: one.steps.map(({ id }) => id) }), options),
    );
  expect(early).toMatchObject({
    nextLesson: { id: 'manifest' },
    chapter: { nextTitle: 'Working with objects' },
    corePath: undefined,
  });
  expect(last?.corePath?.at(-1)?.title).toBe(last?.title);
});
