import { describe, expect, it } from 'vitest';
import { readCourseFile as read, readGlossary, readLessons } from '../../../scripts/lesson/course.ts';
import { inEnglish, type Message, say } from '../../../src/base/index.ts';
import type { KubernetesObject } from '../../../src/kubernetes/api/index.ts';
import { evaluateStep, renewBaseline } from '../../../src/editor/lessons/evaluate-step.ts';
import { createInquiry } from '../../../src/editor/lessons/session/poll-checks.ts';
import {
  allChecksOf,
  type ClusterView,
  drawPicture,
  evaluateCheck,
  flawsOfDiagrams,
  isBrokenCluster,
  picturesOf,
  isOnlyInput,
  type Lesson,
  type LessonCheck,
  LessonError,
  type LessonStep,
  parseLesson,
  takeBaseline,
} from '../../../src/editor/lessons/index.ts';

const course = { en: await readLessons('en'), ko: await readLessons('ko') };
const languages = ['en', 'ko'] as const;
const load = (lesson: string, language: 'en' | 'ko') => course[language].find(({ id }) => id === lesson) as Lesson;
const lessons = course.en.map(({ id }) => id);
const empty: ClusterView = {
  list: () => [],
  logLines: () => [],
  requests: () => [],
  answer: () => undefined,
  written: () => undefined,
};
/** All texts that a learner can read in a step. */
const textsOf = (step: LessonStep): readonly string[] => [
  step.title,
  step.body,
  ...step.notes.map(({ body }) => body),
  ...allChecksOf(step).map((check) => check.text),
  ...step.asks.map((ask) => ask.text),
  ...step.hints.slice(0, -1),
  ...[step.result, step.compare, step.today, step.picture?.description].filter((text) => text !== undefined),
  ...step.questions
    .flatMap(({ text, options }) => [text, ...options.map(({ reply }) => reply)])
    .filter((text) => text !== ''),
];

describe.each(lessons)('the lesson %s', (id) => {
  it('has the same steps, checks, questions and number of hints in every language', () => {
    const shape = (lesson: Lesson) =>
      lesson.steps.map((step) => [
        step.id,
        step.hints.length,
        step.hasTask,
        step.notes.length,
        step.figures.map(({ path }) => path),
        step.result === undefined,
        step.today === undefined,
        step.compare === undefined,
        (step.body.match(/\n\n/g) ?? []).length,
      ]);
    expect(shape(load(id, 'ko'))).toEqual(shape(load(id, 'en')));
  });

  it('has no text left in the other language', () => {
    for (const text of load(id, 'ko').steps.flatMap(textsOf)) expect(text).toMatch(/[가-힣]/);
    expect(read(id, 'en.md')).not.toMatch(/[가-힣]/);
  });

  it('asks before it tells, and ends with a look back', () => {
    const { steps, milestone } = load(id, 'en');
    // A milestone has only requirements, and ends with a trial.
    if (milestone) return expect(steps.at(-1)?.checks.at(-1)?.kind).toBe('trial');
    if (steps.length === 1) {
      // A broken cluster: a symptom, no visible commands, and three hints.
      expect([steps[0]?.type, steps[0]?.hints.length]).toEqual(['repair', 3]);
      return expect(steps[0]?.commands.filter(({ shown }) => shown !== '')).toEqual([]);
    }
    expect([steps[0]?.type, steps.at(-1)?.type]).toEqual(['predict', 'recap']);
    expect(steps.length).toBeGreaterThanOrEqual(4);
    for (const { id: guess } of steps.filter((step) => step.type === 'predict'))
      expect(steps.filter((step) => step.guess === guess).length, `steps that answer ${guess}`).toBe(1);
    for (const { id: step, type, hints } of steps)
      expect([step, hints.length > 1]).toEqual([step, !['predict', 'read', 'recap'].includes(type)]);
  });

  it('has a step in its first half that no click can pass', () => {
    const steps = load(id, 'en').steps.filter(({ type }) => type !== 'read');
    // The scripted learner shows that no check passes by itself.
    const needsTyping = ({ checks, asks, commands }: LessonStep) =>
      asks.length > 0 ||
      checks.some(({ kind }) => kind === 'answer') ||
      (checks.length > 0 && commands.every(({ hasButton }) => !hasButton));
    expect(steps.slice(0, Math.ceil(steps.length / 2)).some(needsTyping)).toBe(true);
  });

  it.each(languages)('explains every term that it introduces (%s)', (language) => {
    const names = readGlossary(language)
      .flatMap(({ name, otherName }) => [name, `${name}s`, otherName])
      .map((name) => name.toLowerCase());
    const bold = [...read(id, `${language}.md`).matchAll(/\*\*(.+?)\*\*/g)].map(([, term = '']) => term);
    expect(bold.filter((term) => !names.includes(term.toLowerCase()))).toEqual([]);
  });

  it('has the words of its pictures in both languages', () => {
    for (const language of languages)
      for (const picture of picturesOf(load(id, language))) {
        const { frames, description } = drawPicture(picture, language);
        const captions = frames.map(({ caption }) => caption).filter((caption) => caption !== '');
        for (const text of [description, ...captions]) expect(/[가-힣]/.test(text), text).toBe(language === 'ko');
        if (language === 'en') expect(JSON.stringify(frames)).not.toMatch(/[가-힣]/);
        expect(picture.source.split(/\bko:/).length, picture.path).toBe(picture.source.split(/\ben:/).length);
      }
  });

  it.each(languages)('has diagrams in which no line crosses text (%s)', (language) =>
    expect(flawsOfDiagrams(load(id, language), language)).toEqual([]),
  );

  it('explains its idea in a reading with a picture, unless it is a broken cluster', () => {
    const lesson = load(id, 'en');
    const explains = lesson.steps.some(({ type, figures }) => type === 'read' && figures.length > 0);
    expect(explains).toBe(!isBrokenCluster(lesson));
  });

  it('has commands that PowerShell, cmd, bash, zsh and fish take alike', () => {
    const lesson = load(id, 'en');
    // A line for a node never reaches these shells.
    for (const { run } of lesson.steps.flatMap((step) => step.commands).filter((one) => !isOnlyInput(lesson, one))) {
      // Before `=`, a `!` starts no history expansion.
      expect(
        run
          .replaceAll('!=', '=')
          // cmd expands only what stands between two percent signs.
          .replace(/(?<=\d)%/, '')
          .replaceAll(/"[^"$%`\\!]*"/g, '')
          .replaceAll(/\{\{[\w.\\/]+\}\}/g, '1'),
      ).toMatch(/^[\w ./:=@,-]+$/);
    }
  });

  it('has links only to its own files, and to lines that are there', () => {
    for (const language of languages)
      for (const [, file = '', line = ''] of read(id, `${language}.md`).matchAll(/\]\((files\/[^#)]+)#?([^)]*)\)/g)) {
        expect(load(id, language).steps.flatMap((step) => step.files)).toContain(file);
        expect(read(id, file)).toContain(decodeURIComponent(line));
      }
  });

  it('puts a noun after a live name in Korean, because a particle would depend on the name', () => {
    expect(read(id, 'ko.md').match(/\}\}`(?!입니다)[가-힣]+/g)).toBeNull();
  });

  it('has no emphasis that Markdown leaves open, because a particle follows its punctuation', () => {
    expect(read(id, 'ko.md').match(/[…?.)]\*+[가-힣]/g)).toBeNull();
  });

  it('tells the same about live objects in every language', () => {
    const names = (language: string) => [...new Set(read(id, `${language}.md`).match(/\{\{[\w.]+\}\}|\]\(#\w+\)/g))];
    expect(names('ko').toSorted()).toEqual(names('en').toSorted());
  });
});

describe('checks', () => {
  const pod = (name: string, ready = true, labels: Record<string, string> = { app: 'kubia' }): KubernetesObject =>
    ({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name, namespace: 'default', uid: `uid-${name}`, resourceVersion: '1', creationTimestamp: '', labels },
      spec: { containers: [] },
      status: { phase: 'Running', conditions: [{ type: 'Ready', status: ready ? 'True' : 'False' }] },
    }) as KubernetesObject;
  const viewOf = (pods: readonly KubernetesObject[], logs: Record<string, readonly string[]> = {}): ClusterView => ({
    ...empty,
    list: ({ resource }) => (resource === 'pods' ? pods : []),
    logLines: (uid) => logs[uid] ?? [],
  });
  const check = (rest: object): LessonCheck => ({ id: 'c', text: 'c', namespace: 'default', ...rest }) as LessonCheck;
  const step = (only: LessonCheck): LessonStep => ({
    id: 's',
    type: 'do',
    title: '',
    body: '',
    hasTask: false,
    figures: [],
    questions: [],
    asks: [],
    commands: [],
    files: [],
    objects: [],
    checks: [only],
    hints: [],
    result: undefined,
    compare: undefined,
    guess: undefined,
    afterRestart: [],
    leavesHiddenCause: false,
    showsCauses: false,
    invariants: [],
    mistakes: [],
    today: undefined,
    notes: [],
    picture: undefined,
    view: undefined,
    about: undefined,
    covers: [],
    added: 0,
    solution: [],
  });
  /** What a check says: nothing if it passes, and else the sentence. */
  const said = (only: LessonCheck, view: ClusterView, before: ClusterView = empty): string => {
    const { missing } = evaluateCheck(only, view, takeBaseline(step(only), before));
    return missing === undefined ? '' : sentence(missing);
  };
  const sentence = (missing: Message) => say(missing, inEnglish);

  it('count ready pods exactly, and name one that is not ready', () => {
    const three = check({ kind: 'pods', labelSelector: 'app=kubia', ready: 3, replaced: false, none: false });
    expect(said(three, viewOf([pod('a'), pod('b'), pod('c', false), pod('d', true, { app: 'other' })]))).toBe(
      'The number of ready pods is 2, not 3. The pod c has the status Running.',
    );
    expect(said(three, viewOf([pod('a'), pod('b'), pod('c')]))).toBe('');
  });

  it('see that a pod was replaced, not only that one is there', () => {
    const back = check({ kind: 'pods', labelSelector: 'app=kubia', ready: 1, replaced: true, none: false });
    const before = viewOf([pod('a')]);
    expect(said(back, viewOf([pod('a')]), before)).toBe('The pod a is still there.');
    expect(said(back, viewOf([pod('b', false)]), before)).toBe(
      'The number of ready pods is 0, not 1. The pod b has the status Running.',
    );
    expect(said(back, viewOf([pod('b')]), before)).toBe('');
  });

  it('do not believe a status that is older than the spec', () => {
    const resource = { group: '', resource: 'pods', name: 'a' };
    const running = check({
      kind: 'object',
      resource,
      equals: new Map([['status.phase', 'Running']]),
      has: [],
      atMost: new Map(),
    });
    const passes = (observedGeneration: number) => {
      const object = {
        metadata: { ...pod('a').metadata, generation: 2 },
        status: { phase: 'Running', observedGeneration },
      };
      return evaluateCheck(running, viewOf([object]), takeBaseline(step(running), empty)).passed;
    };
    expect([passes(1), passes(2)]).toEqual([false, true]);
  });

  it('quote neither a path of the status nor a whole file', () => {
    const resource = { group: '', resource: 'pods', name: 'a' };
    const saidOf = (has: readonly string[], equals = new Map<string, string>()) =>
      said(check({ kind: 'object', resource, equals, has, atMost: new Map() }), viewOf([pod('a')]));
    expect(saidOf(['status.hostIPs.0.ip'])).toBe('The pod a has not reached this state yet.');
    expect(saidOf(['spec.tolerations'])).toBe('The pod a does not have the field “tolerations” yet.');
    expect(saidOf([], new Map([['spec.template.spec.containers.0.image', 'nginx']]))).toBe(
      'The pod a does not have the image yet. The goal is nginx. Before you create it again: kubectl delete pod a -n default',
    );
    expect(saidOf([], new Map([['metadata.labels.app', 'web']]))).toBe(
      'In the pod a, the label “app” is set to kubia, but the goal is web.',
    );
    expect(saidOf([], new Map([['data.conf', 'mode: ipvs\n']]))).toBe('The pod a does not have the new content yet.');
  });

  it('take only new lines of a log for an answer', () => {
    const asked = check({ kind: 'logs', labelSelector: 'app=kubia', contains: 'Received', grows: true, inEach: false });
    const before = viewOf([pod('a')], { 'uid-a': ['starting', 'Received request'] });
    const after = viewOf([pod('a')], { 'uid-a': ['starting', 'Received request', 'Received request'] });
    expect(said(asked, before, before)).toBe('The log does not show this yet.');
    expect(said(asked, after, before)).toBe('');
  });

  it('forget the old lines of a pod that goes after their turn has come', () => {
    const asked = check({ kind: 'logs', labelSelector: 'app=kubia', contains: 'GET', grows: true, after: 'first' });
    const logs = { 'uid-old': ['GET', 'GET'], 'uid-new': ['GET'] };
    const before = takeBaseline(step(asked), viewOf([pod('old')], logs));
    const renewed = renewBaseline(step(asked), empty, before, new Map([['first', { passed: true }]]));
    expect(evaluateCheck(asked, viewOf([pod('new')], logs), renewed).passed).toBe(true);
  });

  it.each([true, false])('keep the baseline while a log cannot be read (due: %s)', async (passed) => {
    const asked = check({ kind: 'logs', labelSelector: 'app=kubia', contains: 'GET', grows: true, after: 'first' });
    const readable = viewOf([pod('a')], { 'uid-a': ['GET'] });
    const inquiry = createInquiry({} as never, { readLog: () => Promise.reject(new Error('timeout')) } as never);
    const unreadable = { ...readable, ...inquiry };
    await inquiry.ask([asked], unreadable);
    const before = takeBaseline(step(asked), readable);
    const renewed = renewBaseline(step(asked), unreadable, before, new Map([['first', { passed }]]));
    expect(evaluateCheck(asked, readable, renewed).passed).toBe(false);
  });

  it.each([
    ['from 10.244.1.2', 'from 10.244.1.23', false],
    ['10.244.1.2', 'from 110.244.1.2', false],
    ['10.244.1.2', '10.244.1.23 to 10.244.1.2:80', true],
    ['from 10.244.', 'from 10.244.1.23', true],
  ])('match only a whole IP address: %j in %j', (contains, line, passes) => {
    for (const inEach of [true, false]) {
      const asked = check({ kind: 'logs', labelSelector: 'app=kubia', contains, grows: false, inEach });
      expect(said(asked, viewOf([pod('a')], { 'uid-a': [line] })) === '').toBe(passes);
    }
  });

  /** Objects are written as resource/name, or resource/name/namespace. */
  const clusterWith = (objects: readonly string[]): ClusterView => ({
    ...empty,
    list: (kind, listed) =>
      objects.flatMap((uid) => {
        const [resource, name, namespace] = uid.split('/');
        const isListed = resource === kind.resource && (namespace ?? listed) === listed;
        return isListed ? ({ metadata: { name, namespace, uid } } as KubernetesObject) : [];
      }),
  });

  it.each([
    ['namespaces/rooms/b', [], ['namespaces/team-a'], 'There is no namespace team-b yet.'],
    ['namespaces/rooms/b', ['namespaces/team-c'], [], 'There is no namespace team-b yet.'],
    ['namespaces/rooms/b', [], ['namespaces/teamb'], 'There is “teamb”, but the name has to be “team-b”.'],
    ['namespaces/same-name/b', [], ['services/web/team-a'], 'There is no Service web in the namespace team-b yet.'],
    ['namespaces/same-name/b', ['services/web/default'], [], 'There is no Service web in the namespace team-b yet.'],
    ['namespaces/same-name/b', [], ['services/web/default'], 'in the namespace default. Try again with -n team-b.'],
    [
      'namespaces/same-name/b',
      [],
      ['services/web/default', 'services/web/team-b'],
      'The number of ready pods behind the Service web is 0, but the goal is 1.',
    ],
    ['expose/create/service', [], ['services/kubia-htp/expose'], 'There is “kubia-htp”'],
    ['why-containers/two-systems/debian', [], ['dockercontainers/frist'], 'There is “frist”'],
  ])('explain %s with the old objects %j and the new ones %j', (path, old, added, expected) => {
    const [lessonId = '', stepId, checkId = ''] = path.split('/');
    const shown = load(lessonId, 'en').steps.find(({ id }) => id === stepId) as LessonStep;
    const results = evaluateStep(shown, clusterWith([...old, ...added]), takeBaseline(shown, clusterWith(old)));
    expect(sentence(results.get(checkId)?.missing as Message)).toContain(expected);
  });

  it('want the line in the log of each pod', () => {
    const each = check({ kind: 'logs', labelSelector: 'app=kubia', contains: 'Received', grows: false, inEach: true });
    const logs = { 'uid-a': ['Received'], 'uid-b': ['Received'] };
    expect(said(each, viewOf([pod('a'), pod('b'), pod('c')], logs))).toBe('The logs of 2 of 3 pods show this.');
    expect(said(each, viewOf([pod('a'), pod('b')], logs))).toBe('');
  });
});

describe('reading a lesson', () => {
  const words = '# Title\n\nSummary.\n\n## one: First\n\nBody.\n\n- check a: It is there\n- hint: Look.\n';
  const structure = (checks: string, more = '') =>
    `id: x\nminutes: 1\nsteps:\n  - id: one\n    type: do\n${more}    checks:\n      - ${checks}\n`;
  const refused = (yaml: string, text = words) => {
    try {
      parseLesson(yaml, text);
      return '';
    } catch (error) {
      return error instanceof LessonError ? error.message : String(error);
    }
  };

  it('accepts it', () => expect(refused(structure('{ id: a, object: services/web }'))).toBe(''));
  it('names the line of each mistake in lesson.yaml', () => {
    expect(refused('id: x\nsteps: [\n')).toBe(
      'lesson.yaml, line 3: Flow sequence in block collection must be sufficiently indented and end with a ]',
    );
    expect(refused(structure('{ id: b, object: services/web }'))).toBe(
      'lesson.yaml, line 7: the texts of the step "one" have no line "- check b: …"',
    );
    expect(refused(structure('{ id: a, objekt: services/web }'))).toContain(
      'lesson.yaml, line 7: a check needs one of object, absent, pods, podsOf, endpoints, logs, etcd, condition, event, order, restarts, packet, request, http, promql, access, answer, exec, env, file, trial, cel',
    );
    expect(refused(structure('{ id: a, pods: app=web, redy: 1 }'))).toBe(
      'lesson.yaml, line 7: unknown field "redy". Known are id, namespace, after, pods, ready, replaced, none, node',
    );
    expect(refused(structure('{ id: a, object: Service web }'))).toBe(
      'lesson.yaml, line 7: "Service web" is not a resource such as "services/web"',
    );
    expect(refused(structure('{ id: a, pods: app=web, ready: many }'))).toBe(
      'lesson.yaml, line 7: this has to be a number, or a value of the learner such as "{{copies}}"',
    );
    expect(refused(structure('{ id: a, object: services/web }', '    options: [a]\n    right: a\n'))).toBe(
      'lesson.yaml, line 6: the texts of the step "one" have no line "- option a: …"',
    );
  });
  it('reads files as Windows saves them', () => {
    const yaml = structure('{ id: a, object: services/web }');
    const windows = (text: string) => `\uFEFF${text.replaceAll('\n', '\r\n')}`;
    expect(parseLesson(windows(yaml), windows(words))).toEqual(parseLesson(yaml, words));
  });
  it.each([
    ['namespace: kube-system', 'this namespace belongs to Kubernetes, and a reset would delete it'],
    ['resources: [namespaces]', 'a reset would delete all namespaces: add a name or a label'],
    ['start: [start/web.yaml]', "start needs a namespace of the lesson's own"],
    ['start: [start/../../secret.yaml]\nnamespace: x', 'the lesson has no file "start/../../secret.yaml"'],
  ])('refuses %s', (line, problem) =>
    expect(refused(`${line}\n${structure('{ id: a, object: services/web }')}`)).toBe(`lesson.yaml, line 1: ${problem}`),
  );
  it('names the line of each mistake in the texts', () => {
    const yaml = structure('{ id: a, object: services/web }');
    expect(refused(yaml, `${words}- check b: Not there\n`)).toBe(
      'the texts, line 11: lesson.yaml has no "check b" in the step "one"',
    );
    expect(refused(yaml, `${words}- hint Look\n`)).toBe(
      'the texts, line 11: "- hint Look" is not like "- check id: text" or "- hint: text"',
    );
    expect(refused(yaml, `${words}## two: Second\n`)).toBe('the texts, line 11: lesson.yaml has no step "two"');
  });
});
