import { expect, expectTypeOf, it, vi } from 'vitest';
import { message } from '../../src/base/index.ts';
import { mirrorAnnotation, type Pod, type Service } from '../../src/kubernetes/api/index.ts';
import * as why from '../../src/why/index.ts';
import type * as keeper from '../../src/why/keeper/index.ts';
import { LastStep } from '../../src/why/last-step.ts';
import { inLog, quote, quotePublic } from '../../src/why/proofs.ts';
import { serviceRule } from '../../src/why/rules/service.ts';
import { tell } from './clinic.ts';

const line = 'error: the login with opensesame has failed';
const pod = {
  metadata: { name: 'app', namespace: 'default' },
  spec: { containers: [{ name: 'app', envFrom: [{ secretRef: { name: 'login' } }] }] },
} as unknown as Pod;
const service = { metadata: { name: 'web', namespace: 'default' }, spec: {} } as unknown as Service;
const secret = { data: { WORD: btoa('opensesame') } };

function viewOf(areSecretsKnown: boolean, objects: object = {}): why.HealthView {
  const all: Record<string, unknown> = { Pod: pod, Secret: areSecretsKnown ? secret : undefined, ...objects };
  return {
    list: (kind: string) => (kind === 'Secret' && !areSecretsKnown ? undefined : []),
    get: (kind: string) => all[kind],
    logOf: () => why.logFacts(`starting\n${line}\n`),
    warningsOf: () => [{ message: line }],
  } as unknown as why.HealthView;
}

/** Puts a text wherever a reason can have one. It is about a Service, and names no pod. */
function carelessReason(text: string): why.Reason {
  const object = why.refOf(service, 'Service');
  const said = message('It says: {0}', text);
  return {
    id: 'service-not-ready',
    health: 'warning',
    object,
    sentence: said,
    more: message('And again: {0}', said),
    next: said,
    short: said,
    proof: { ...quote(inLog, text), but: quote(said, text) },
    fixes: [{ kind: 'open', title: said, what: 'description', object }],
  };
}

function askRule(find: (view: why.HealthView) => why.Reason, view: why.HealthView): why.Reason {
  const rule = vi.spyOn(serviceRule, 'find').mockImplementation((_, seen) => find(seen));
  try {
    return why.reasonOf(service, 'Service', view) as why.Reason;
  } finally {
    rule.mockRestore();
  }
}

const lastWords = (view: why.HealthView): string => view.logOf(pod, 'app')?.lastWords ?? '';

it.each([
  ['a line of a log', lastWords, 'error: the login with *** has failed'],
  [
    'a whole log',
    (view) => view.logOf(pod, 'app')?.tail?.trim() ?? '',
    'starting\nerror: the login with *** has failed',
  ],
  ['a line that is cut in a value', (view) => `${lastWords(view).slice(0, 30)}…`, 'error: the login with ***…'],
  ['some words of a line', (view) => lastWords(view).slice(17, 36), 'with *** has'],
  ['an event', (view) => view.warningsOf(pod)[0]?.message ?? '', 'error: the login with *** has failed'],
] as [string, (view: why.HealthView) => string, string][])(
  'masks %s that a rule quotes without any care',
  (_, read, shown) => {
    const find = (view: why.HealthView): why.Reason => carelessReason(read(view));
    expect(askRule(find, viewOf(true))).toEqual(carelessReason(shown));
    expect(askRule(find, viewOf(false))).toEqual(carelessReason('***'));
  },
);

it('masks the proof that a reason has from the pod that is its cause', () => {
  const find = (): why.Reason => ({
    ...carelessReason('no'),
    cause: why.refOf(pod, 'Pod'),
    proof: quote(inLog, 'opensesame?'),
  });
  expect(askRule(find, viewOf(true)).proof?.parts).toEqual([{ text: '***?' }]);
  expect(askRule(find, viewOf(false)).proof).toBeUndefined();
});

it('leaves a name whole that is the value of a Secret too', () => {
  const found = { ...carelessReason('opensesame'), proof: quotePublic(inLog, 'opensesame') };
  const step = new LastStep(viewOf(true), pod);
  step.note(pod, [line]);
  expect(step.finish(found)).toEqual(found);
});

it('changes nothing the second time, as for the cause on a path', () => {
  const mirror = { ...pod, metadata: { ...pod.metadata, annotations: { [mirrorAnnotation]: '' } } };
  const staticPods = [{ ...pod.metadata, state: 'Running', file: 'app.yaml' }];
  const step = new LastStep(
    viewOf(true, { Pod: mirror, NodeConfig: { metadata: { name: 'node' }, status: { staticPods } } }),
    mirror,
  );
  const once = step.finish({ ...carelessReason('no'), object: why.refOf(pod, 'Pod'), proof: quote(inLog, line) });
  expect(tell(once)).toContain('Shell on node');
  expect(step.finish(once)).toEqual(once);
});

/** True if a value of this type gives its user a reason that has not passed the last step. */
type Leaks<T, Depth extends readonly unknown[] = []> = Depth['length'] extends 6
  ? never
  : T extends why.FinishedReason
    ? never
    : T extends why.Reason
      ? true
      : T extends abstract new (
            ...values: never
          ) => infer Made
        ? Leaks<Made, [...Depth, 0]>
        : T extends (...values: never) => infer Result
          ? Leaks<Awaited<Result>, [...Depth, 0]>
          : T extends readonly (infer Item)[]
            ? Leaks<Item, [...Depth, 0]>
            : T extends object
              ? Leaks<T[keyof T], [...Depth, 0]>
              : never;
type LeakingExports<Module> = { [Name in keyof Module]: true extends Leaks<Module[Name]> ? Name : never }[keyof Module];

// The compiler runs this test. Those that it names only give back the reasons that they get.
it('exports no way to a reason that has not passed the last step', () => {
  expectTypeOf<LeakingExports<typeof why>>().toEqualTypeOf<
    'causeChain' | 'causesFirst' | 'withDockerfile' | 'withExplainingInput' | 'withExplainingNotes' | 'withoutFactsIn'
  >();
  expectTypeOf<LeakingExports<typeof keeper>>().toBeNever();
  expectTypeOf<LeakingExports<typeof import('../../src/why/docker/request.ts')>>().toEqualTypeOf<'dockerPath'>();
});
