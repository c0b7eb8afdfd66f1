import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { lessonsFolder, readLessons } from '../../../scripts/lesson/course.ts';
import { findDeadEnds, findOtherValues, reportDeadEnds } from '../../../scripts/lesson/dead-ends.ts';
import { findHiddenOutput } from '../../../scripts/lesson/hidden-output.ts';
import { parseLearnerScript } from '../../../src/editor/extension/course/player/learner-script.ts';
import { inEnglish, say } from '../../../src/base/index.ts';
import { evaluateStep } from '../../../src/editor/lessons/evaluate-step.ts';
import { fillIn } from '../../../src/editor/lessons/fill-in.ts';
import {
  type ClusterView,
  findMark,
  type LessonProgress,
  type LessonStep,
  loadCel,
  layoutOf,
  noProgress,
  parseLesson,
  personalLesson,
} from '../../../src/editor/lessons/index.ts';
import {
  isInferable,
  withClusterValues,
  withEmptyBoxes,
  withTypedValues,
} from '../../../src/editor/lessons/session/infer-values.ts';
import { withText } from '../../../src/editor/lessons/session/learner-input.ts';
import { matchCommand, slot } from '../../../src/editor/lessons/match-command.ts';
import { toShownText } from '../../../src/editor/lessons/parse/shown-text.ts';

const course = await readLessons('en');
const korean = await readLessons('ko');
const baseline = { seen: {}, logLines: {} };
const viewOf = (...objects: readonly object[]) => ({ list: () => objects }) as unknown as ClusterView;

function lessonWith(fields: string, text = '', check = 'absent: pods/none', type = 'do') {
  const structure = `{ id: a, minutes: 5, steps: [{ id: s, type: ${type}, checks: [{ id: c, ${check} }], ${fields} }] }`;
  const lesson = parseLesson(structure, `# A\n## s: S\n${text}\n- check c: C`, new Map([['files/a.yaml', '']]));
  return { lesson, step: lesson.steps[0] as LessonStep };
}

describe('the rules against dead ends', () => {
  it('hold for the whole course', () => {
    for (const lesson of [...course, ...korean])
      expect
        .soft(() => reportDeadEnds(path.join(lessonsFolder, lesson.id), [lesson], expect.fail), lesson.id)
        .not.toThrow();
  });

  it.each([
    ['commands: [{ run: kubectl apply -f files/a.yaml, shown: "" }]', 'Apply `a.yaml`.', 'does not show this path'],
    ['files: [files/a.yaml]', 'Run `kubectl apply -f a.yaml`.', 'needs "files/a.yaml"'],
    ['', '[a](files/a.yaml)', 'opens nothing'],
    ['files: [files/a.yaml]', '[a](files/a.yaml#image)', 'has no "image"'],
    ['commands: [curl …]', '', 'nothing has filled in'],
    ['ask: [{ id: n, pattern: a }]', '- ask n: A name', 'point at its box'],
    ['commands: [kubectl get pods -w]', '- hint: Ctrl-C', 'keeps running'],
    ['commands: [{ run: etcdctl watch a, keepsRunning: true }]', '', 'keeps running'],
  ])('refuse %s %s', (fields, text, problem) => {
    expect(findDeadEnds(lessonWith(fields, text).lesson, () => 'kind: Pod')).toEqual([
      expect.stringContaining(problem),
    ]);
  });

  it('only warn of a teacher’s lesson', () => {
    const lines: string[] = [];
    const report = (folder: string) =>
      reportDeadEnds(path.join(folder, 'a'), [lessonWith('commands: [curl …]').lesson], (line) => lines.push(line));
    expect(() => report(lessonsFolder)).toThrow('curl …');
    report('class');
    expect(lines).toEqual(['  ⚠ a: step s: "curl …" has a "…" that nothing has filled in by this step']);
  });
});

describe('output that a step depends on', () => {
  const print = (run: string, output: string, keepsRunning = false) => ({ command: { run, keepsRunning }, output });
  const rows = (count: number): string => `Reason\n${'x\n'.repeat(count - 1)}`;
  const longLine = `Reason ${'x'.repeat(600)}\n`;
  const twoCommands = [print('a', rows(1)), print('b', 'x\n'.repeat(10))];

  it.each([
    ['fits above the prompt', 'Read `Reason`.', [print('a', rows(11))], [], false],
    ['is one row too high', 'Read `Reason`.', [print('a', rows(12))], [], true],
    ['is only part of a word', 'Read `Reas`.', [print('a', rows(12))], [], false],
    ['is too high whatever the text advises', 'Scroll up to `Reason`.', [print('a', rows(12))], [], true],
    ['is quoted by a hint', '- hint: Read `Reason`.', [print('a', rows(12))], [], true],
    ['fits a tall terminal', 'Read `Reason`.', [print('kubectl describe pod', rows(21))], [], false],
    ['wraps', 'Read `Reason`.', [print('a', longLine)], [], false],
    ['wraps in a split terminal', 'Read `Reason`.', [print('a', longLine, true)], [], true],
    ['was seen before the next command', 'Read `Reason`.', twoCommands, [], false],
    ['is an answer that the next command pushes out', '', twoCommands, ['Reason'], true],
  ])('%s', (_, text, printed, answers, isHidden) => {
    const { lesson, step } = lessonWith(`commands: ${JSON.stringify(printed.map(({ command }) => command))}`, text);
    expect(findHiddenOutput(lesson, step, { printed, answers })).toEqual(
      isHidden ? [expect.stringContaining('step s: "Reason" is above')] : [],
    );
  });

  it('counts from the command’s line in a step that scrolls to the top', () => {
    const { lesson, step } = lessonWith('commands: [a], scroll: top', 'Read `Reason`.');
    const findAfter = (before: number) =>
      findHiddenOutput(lesson, step, { printed: [print('a', 'x\n'.repeat(before) + rows(30))], answers: [] });
    expect(findAfter(10)).toEqual([]);
    expect(findAfter(11)).toEqual([expect.stringContaining('"Reason" is below the terminal\'s 12 rows')]);
  });

  it('fits a laptop throughout the course, except where a step teaches to search a whole object', () => {
    const rowsMax = { reading: Infinity, editor: 13, graph: 18, terminal: 23 };
    const tooLong = course.flatMap((lesson) =>
      lesson.steps.flatMap(({ id, rows = 0 }) =>
        rows > rowsMax[layoutOf(lesson, id).pane] ? `${lesson.id}/${id}` : [],
      ),
    );
    expect(tooLong).toEqual([
      'object-model/whole',
      'object-model/spec-status',
      'requests/limit',
      'node-down/off',
      'jobs/wrong-home',
      'api-rest/read',
      'admission/added',
    ]);
  });

  it.each([
    [15, [`step s: "Reason" is above the terminal's 15 rows. Print less, or declare "rows: 16"`]],
    [16, []],
  ])('is compared with the declared %i rows', (declared, findings) => {
    const { lesson, step } = lessonWith(`commands: [a], rows: ${declared}`, 'Read `Reason`.');
    expect(findHiddenOutput(lesson, step, { printed: [print('a', rows(15))], answers: [] })).toEqual(findings);
  });
});

describe('the value of an input box', () => {
  it('is inferred throughout the course, unless it is an answer or only in a source file', () => {
    const entered: string[] = [];
    for (const lesson of course)
      for (const step of lesson.steps)
        for (const ask of step.asks) {
          if (!isInferable(step, ask)) entered.push(`${lesson.id}/${ask.id}`);
          const command = step.commands.find(({ run }) => run.includes(`{{${ask.id}}}`));
          if (command === undefined) continue;
          const values = { [ask.id]: ['orange', '2', '4', '7', '50', '1200', '0123456789abcdef'].find(ask.fits) ?? '' };
          const progress = { ...noProgress, shownStep: step.id };
          expect
            .soft(withTypedValues(lesson, progress, new Map(), fillIn(command.run, values)).values, command.run)
            .toEqual(values);
        }
    expect(entered).toEqual([
      'docker-build/greeting',
      'docker-build-python/greeting',
      'gitops/word',
      'monitoring/code',
      'monitoring/sick',
      'join-node/token',
      'join-node/hash',
    ]);
  });

  it.each([
    ['kubectl scale rc/kubia --replicas=?', 'k -n a scale --replicas 4 replicationcontrollers kubia', '4'],
    ['kubectl scale rc/kubia --replicas=?', 'kubectl scale rc/other --replicas=4', undefined],
    ['kubectl run ? --image=nginx', 'kubectl run --image nginx -n shop mine', 'mine'],
    ['kubectl run ? --image=nginx', 'kubectl run nginx --image=nginx', 'nginx'],
    ['kubectl run ? --image=nginx', 'kubectl run a --image=nginx --dry-run=client', undefined],
    ['kubectl get pods --as=?', 'kubectl get po -o wide', undefined],
    ['docker build -t ?/visits files/app', 'docker build ./files/app --tag ann/visits:latest', 'ann'],
    ['kubectl exec a -- sh -c "echo ? > /note"', "kubectl exec -it a -- bash -c 'echo hi>/note'", 'hi'],
    ['kubectl taint node a ?:NoExecute', 'kubectl taint node a repair=yes:NoExecute', undefined],
    ['kubectl create cm a --from-literal=key=?', 'kubectl create cm a --from-literal=key=abcd/def', undefined],
    ['kubectl describe pod ?', 'kubectl describe pod | less', undefined],
    ['kubectl describe pod ?', 'clear; kubectl describe pod/web | less', 'web'],
    ['kubectl logs ?', 'kubectl logs deploy/web', undefined],
    ['kubectl logs ?', 'Kubectl.exe logs web', 'web'],
    ['docker build -t ? .', 'sudo DOCKER.EXE build -t app .', 'app'],
    ['kubectl delete pod ?', 'kubectl delete pod -l app=web', undefined],
    ['kubectl create ns ?', 'kubectl create ns foo -h', undefined],
    ['kubectl create ns ?', 'kubectl create ns shop # mine', 'shop'],
    ['sh -c "echo ?"', 'sh -c "echo hi; ls"', 'hi'],
    ['cat <<EOF\nname: ?\nEOF', 'cat <<EOF\nname: web\nsize: 2\nEOF', 'web'],
    ['echo ?', 'echo hello world', undefined],
    ['git commit -m "?"', 'git commit -m "hello world"', undefined],
  ])('in %s is read from %s', (template, line, value) => {
    expect(matchCommand(template.replace('?', slot), line)).toBe(value);
  });

  const { lesson, step } = lessonWith(
    'ask: [{ id: n, pattern: ".+" }], commands: ["set {{n}}"]',
    '- ask n: A `colour`',
    'object: configmaps/a, equals: { data.colour: "{{n}}" }',
  );
  const see = (progress: LessonProgress, colour: string) =>
    withClusterValues(lesson, progress, viewOf({ metadata: { name: 'a' }, data: { colour } }));
  const begun = see({ ...noProgress, baseline: { stepId: 's', value: baseline } }, 'grey');

  it('is a plain word that is new in the cluster', () => {
    expect(['grey', 'two words', 'red'].map((colour) => see(begun, colour).values)).toEqual([{}, {}, { n: 'red' }]);
  });

  it('follows what came last: the entry or the work', () => {
    const entered = see(withText(see(begun, 'red'), step, 'n', 'blue'), 'red');
    expect([see(entered, 'red').values, see(entered, 'green').values]).toEqual([{ n: 'blue' }, { n: 'green' }]);
  });

  it('is the name of the latest try', () => {
    const named = lessonWith('ask: [{ id: n, pattern: ".+" }]', '- ask n: N', 'object: "pods/{{n}}"').lesson;
    const pod = (name: string, creationTimestamp: string) => ({ metadata: { name, creationTimestamp } });
    const view = viewOf(pod('second', '2026-01-02'), pod('first', '2026-01-01'));
    const progress = withClusterValues(named, { ...begun, values: { n: 'first' } }, view);
    expect(progress.values).toEqual({ n: 'second' });
    expect(withClusterValues(named, progress, view)).toBe(progress);
  });

  it('follows a command only until a check has passed with it', () => {
    const valuesIf = (passed: boolean) =>
      withTypedValues(lesson, see(begun, 'red'), new Map([['c', { passed }]]), 'set blue').values;
    expect([valuesIf(false), valuesIf(true)]).toEqual([{ n: 'blue' }, { n: 'red' }]);
  });

  it.each(['hello world', 'ls -l', 'a;b'])('stays %s if the command has that', (n) => {
    expect(withTypedValues(lesson, { ...begun, values: { n } }, new Map(), `set ${n}`).values).toEqual({ n });
  });

  it('gets a warning if a wrong turn only has another one', () => {
    const warningsOf = (line: string) =>
      findOtherValues(
        lesson,
        parseLearnerScript(`s: { values: { n: red }, wrong: [{ do: ["${line}"], meets: c }] }`, lesson),
      );
    expect(['set blue', 'set {{n}}', 'get blue'].map(warningsOf)).toEqual([
      [expect.stringContaining('"set blue"')],
      [],
      [],
    ]);
  });

  it('is asked for by the check and the button that need it', () => {
    expect(withEmptyBoxes(lesson, begun, new Map()).get('c')?.missing?.values).toEqual(['A colour']);
    const lacks = (progress: LessonProgress) => personalLesson(lesson, progress).steps[0]?.commands[0]?.lacksValue;
    expect([lacks(begun), lacks(see(begun, 'red'))]).toEqual([true, undefined]);
  });
});

it.each([
  [
    '[a.yaml](files/k8s/a.yaml#x) [size](files/a.yaml)',
    false,
    '[files/k8s/a.yaml](files/k8s/a.yaml#x) [size](files/a.yaml)',
  ],
  ['[`a.yaml`](files/k8s/a.yaml)', true, '[`k8s/a.yaml`](files/k8s/a.yaml)'],
  ['`a` or `# `, ` b ` and `[a](files/a)`', false, '`a` or `# `, ` b ` and `[a](files/a)`'],
  ['Ctrl+`\n\n[a](files/a) `a`, then `c`', false, 'Ctrl+`\n\n[files/a](files/a) `a`, then `c`'],
  ['~~~\n`a ` [a](files/a)\n~~~\n[a](files/a)', false, '~~~\n`a ` [a](files/a)\n~~~\n[files/a](files/a)'],
])('shows the text %s as it has to be typed', (text, repository, shown) => {
  expect(toShownText(text, { repository })).toBe(shown);
});

it.each([
  ['replicas', '# replicas matter\r\nreplicas: «3» # few\r\n'],
  ['host', '#  - hosts: [a]\n- host: «shop.localhost»'],
  ['cpu', 'requests: { cpu: «1», memory: 1Gi }'],
  ['via', '{"via":"«curl»"}'],
  ['for: 0s', 'for: 1m\nfor: «0s»'],
  ['containers', 'containers:«»\n- name: a'],
  ['tls', 'spec:\n  «# »tls:\n'],
  ['nginx', 'image: «nginx»:1.27'],
])('a link to #%s selects what the learner replaces', (mark, marked) => {
  expect(findMark('a.yaml', marked.replaceAll(/[«»]/g, ''), mark)).toEqual({
    start: marked.indexOf('«'),
    end: marked.indexOf('»') - 1,
  });
});

it.each([
  ["object.spec.size == 2 && object.spec.type == 'B'", 'The field “spec.type” is set to A, but the goal is B.'],
  ["object.spec.ports.exists(p, p.name == 'b' && p.port == 81)", 'The field “port” is set to 443, but the goal is 81.'],
  ['object.spec.ports.all(p, p.port <= 100)', 'The field “port” is set to 443, but the goal is at most 100.'],
  ['object.spec.ports[0].probe.port == 80', 'The field “ports.probe.port” is not set yet. The goal is 80.'],
  ["object.spec.ports.exists(p, p.tls.name == 'db')", 'The field “tls.name” is set to api, but the goal is db.'],
  ['object.spec.rules.exists(r, r.a == 1)', 'The field spec.rules is missing.'],
  ["object.spec.?type.orValue('') in ['B', 'C']", 'The field “spec.type” is set to A, but the goal is one of [B, C].'],
  ["object.spec.?type.orValue('') in ['', 'C']", 'The field “spec.type” is set to A, but the goal is C.'],
  [
    "quantity(object.spec.disk).compareTo(quantity('2Gi')) == 0",
    'The field “spec.disk” is set to 1Gi, but the goal is 2Gi.',
  ],
  ["object.spec.size == '2'", 'The field “spec.size” is set to 2, but the goal is "2".'],
  ["'c' in object.spec.ports[0]", 'The field “spec.ports” does not contain c yet.'],
  ['object.status.ready == 1', undefined],
])('tells a near miss of %s what differs, but not in a repair', async (expression, said) => {
  await loadCel();
  const ports = [
    { name: 'a', port: 80 },
    { name: 'b', port: 443, tls: { name: 'api' } },
  ];
  const view = viewOf({ metadata: { name: 'a' }, spec: { size: 2, type: 'A', disk: '1Gi', ports } });
  const describeResult = (type: string) => {
    const { step } = lessonWith('', '', `cel: "${expression}", of: services/a`, type);
    const missing = evaluateStep(step, view, baseline).get('c')?.missing;
    return missing && say(missing, inEnglish);
  };
  const general = 'The object a does not meet this goal yet.';
  expect([describeResult('do'), describeResult('repair')]).toEqual([said ?? general, general]);
});

it.each([
  ['a:\r\nb:', true],
  ['- a:\n- b:', true],
  ['a:', true],
  ['a: \nb:', undefined],
  ['a:\n\n  b: 1', undefined],
])('knows if a value typed into %j needs a space first', (text, lacksSpace) => {
  expect(findMark('a.yaml', text, 'a')?.lacksSpace).toBe(lacksSpace);
});

it('tells the wanted image of a container, but not in a repair', () => {
  const view = viewOf({ kind: 'DockerContainer', metadata: { name: 'a' }, status: { image: 'httpd' } });
  const check = 'object: dockercontainers.lab.drydock.dev/a, equals: { status.image: nginx }';
  const told = (type: string) =>
    evaluateStep(lessonWith('', '', check, type).step, view, baseline).get('c')?.missing?.values;
  expect([told('do'), told('repair')]).toEqual([['a', 'httpd', 'nginx'], ['a']]);
});

it('refuses an added last step, which would take a finished lesson away', () => {
  expect(() => lessonWith('added: 1')).toThrow('before the last step');
});
