// @module-tag mocks-vscode
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { until } from '../../../scripts/lesson/until.ts';
import { toLessonView } from '../../../src/editor/extension/course/panel/lesson-view.ts';
import { fromSketch } from '../../../src/editor/practice/sketch.ts';
import { chooseValues, fillTemplate } from '../../../src/editor/practice/values.ts';
import { resourceRefs } from '../../../src/kubernetes/api/index.ts';
import { openPracticeLab } from './lab.ts';

vi.mock('vscode', () => ({ l10n: { t: (text: string) => text } }));
vi.setConfig({ testTimeout: 240_000 });
const lab = await openPracticeLab();

const role = 'kubectl create role reader --verb=get,list --resource={{resource}}';
const bind = (name: string, to: string) =>
  `kubectl create rolebinding ${name} ${to} --serviceaccount={{namespace}}:{{account}}`;
const reads = [role, bind('reader', '--role=reader')];
const server = { podSelector: { matchLabels: { app: '{{name}}' } } };
const egress = (...to: object[]) => ({
  apply: fromSketch({
    make: 'NetworkPolicy client',
    spec: { podSelector: {}, policyTypes: ['Egress'], egress: [{ to }, { ports: [{ port: 53, protocol: 'UDP' }] }] },
  }),
});
const targetPort = { edit: 'service {{service}}', set: { 'spec.ports.0.targetPort': 80 } };

const answers = [
  [
    41,
    'a second Role',
    ['kubectl create role more --verb=patch --resource=pods', bind('more', '--role=more'), ...reads],
  ],
  [41, 'a ClusterRole besides', [bind('more', '--clusterrole=system:node-problem-detector'), ...reads]],
  [41, 'all accounts', [role, 'kubectl create rolebinding all --role=reader --group=system:serviceaccounts']],
  [49, 'labels on the pods', ['kubectl label pods -l app={{name}} tier=public', targetPort]],
  [55, 'one more address', [egress(server, { ipBlock: { cidr: '192.0.2.1/32' } })]],
  [55, 'all namespaces', [egress({ ...server, namespaceSelector: {} })]],
  [
    55,
    'one more pod',
    ['kubectl run extra --image=nginx', egress(server, { podSelector: { matchLabels: { run: 'extra' } } })],
  ],
] as const;

describe('an answer that passes all checks is refused, and its checklist stays open:', () => {
  for (const [seed, [task, what, actions]] of answers.entries())
    it(`${what} in task ${task}`, () => {
      const exercise = lab.make({ task, seed });
      const choices = lab.catalog.tasks.find(({ number }) => number === task)?.values ?? {};
      const values = { ...chooseValues(choices, seed), namespace: exercise.lesson.namespace };
      return lab.play(exercise, async ({ act, expectAdvice, session }) => {
        await act(fillTemplate(actions, values));
        const { checks } = session.state.step;
        await until(
          () => 'a check fails',
          () => checks.every(({ id }) => session.state.results.get(id)?.passed),
        );
        await expectAdvice(what);
        const { step } = toLessonView(session.state, {
          lessons: [],
          course: undefined,
          glossary: [],
          allButtons: false,
        });
        expect(step?.checks.map(({ isPassed }) => isPassed)).toEqual([...checks.map(() => true), false]);
      });
    });
});

it('refuses a near miss whose change comes later than its effect', async () => {
  const exercise = lab.make({ task: 6, seed: 1 });
  const { lesson, shortCut = [] } = exercise;
  await lab.play(exercise, async ({ act, expectAdvice, cluster }) => {
    const { lister } = cluster.objects.informer(resourceRefs.Service);
    await until(
      () => 'the watch has no Service',
      () => lister.list().some(({ metadata }) => metadata.namespace === lesson.namespace),
    );
    const lateWatch = vi.spyOn(lister, 'list').mockReturnValue(lister.list());
    onTestFinished(() => lateWatch.mockRestore());
    await act(shortCut);
    await expectAdvice('a new label in the selector');
  });
});
