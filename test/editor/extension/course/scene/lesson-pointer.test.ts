import { describe, expect, it } from 'vitest';
import { readLessons } from '../../../../../scripts/lesson/course.ts';
import {
  checkedObjects,
  pointAt,
  refOfFound,
} from '../../../../../src/editor/extension/course/scene/lesson-pointer.ts';
import type { LessonStepView } from '../../../../../src/editor/protocol/index.ts';

const step: LessonStepView = {
  id: 'delete',
  type: 'do',
  title: 'Delete',
  body: 'Look at the row [kubia](#controller).',
  isDone: true,
  questions: [],
  asks: [],
  commands: [],
  needsTerminal: false,
  needsSecondTerminal: false,
  advice: [],
  terms: [],
  files: [],
  checks: [],
  hints: [],
  hintCount: 0,
  result: '[①](#old) went, and [②](#fresh) came.',
  missing: [],
};
const refOf = (name: string) => (name === 'fresh' ? undefined : { apiVersion: 'v1', kind: 'Pod', name });

describe('what a lesson points to in the graph', () => {
  const marks = [{ number: 1, ref: refOf('old') }];
  const point = (object?: string) => pointAt(step, 'shop', object, refOf);

  it('is everything that carries a number and exists', () =>
    expect(point()).toEqual({ type: 'point', marks, apps: [], namespace: 'shop' }));
  it('is the number that has the pointer or the focus', () =>
    expect(point('old')).toEqual({ type: 'point', marks, apps: [], lit: 1, namespace: 'shop' }));
  it('is the row whose name has the pointer or the focus', () =>
    expect(point('controller')).toEqual({ type: 'point', marks, apps: [refOf('controller')], namespace: 'shop' }));
  it('is what the checks of the step name, so that the graph can keep it in sight', async () => {
    const served = { group: 'batch', version: 'v1', resource: 'cronjobs', kind: 'CronJob', namespaced: true };
    const resources = [{ ...served, verbs: new Set<string>(), subresources: new Set<string>() }];
    const jobs = (await readLessons('en')).find(({ id }) => id === 'jobs');
    expect(checkedObjects(jobs?.steps.find(({ id }) => id === 'cron')?.checks ?? [], { resources })).toEqual([
      { apiVersion: 'batch/v1', kind: 'CronJob', namespace: 'jobs', name: 'tick' },
    ]);
  });
  it('has the kind that the server gives the resource', () => {
    const served = { group: 'apps', version: 'v1', resource: 'deployments', kind: 'Deployment', namespaced: true };
    const resources = [{ ...served, verbs: new Set<string>(), subresources: new Set<string>() }];
    const found = { group: 'apps', resource: 'deployments', name: 'web', namespace: 'shop', uid: '7', values: {} };
    expect(refOfFound(found, { resources })).toEqual({
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      namespace: 'shop',
      name: 'web',
      uid: '7',
    });
    expect(refOfFound({ ...found, resource: 'gone' }, { resources })).toBeUndefined();
  });
});
