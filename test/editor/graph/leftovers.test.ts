import { expect, it } from 'vitest';
import { namesInDefault } from '../../../src/editor/extension/course/scene/lesson-namespaces.ts';
import { Census } from '../../../src/editor/graph/index.ts';
import type { GraphPoint } from '../../../src/editor/protocol/index.ts';
import { LessonFilter } from '../../../webview/graph/lesson-filter.ts';
import { ownedBy, pod, workload } from './items.ts';

const hello = workload('ReplicaSet', 'hello', { wanted: 1 });
const point: GraphPoint = { type: 'point', marks: [], apps: [], lesson: 'one' };

/** The lab's clock is ahead of the computer's. */
function openLesson(namespace: string, resources: readonly object[]) {
  const [census, filter] = [new Census(), new LessonFilter()];
  census.update([hello, pod('kubia', { image: 'kubia' }), pod('till', { namespace: 'shop' })], [], 0);
  filter.follow(census, 0, { ...point, namespace, namesInDefault: namesInDefault({ namespace, resources } as never) });
  const shown = () => census.apps.flatMap(({ id, name }) => (filter.hiddenIn(census).has(id) ? [] : name)).sort();
  return { census, filter, shown };
}

it.each([
  ['shop', [], ['till']],
  ['default', [{ name: 'kubia' }], ['kubia']],
  ['default', [{ labelSelector: 'app=kubia' }], ['hello', 'kubia']],
  ['default', [], ['hello', 'kubia']],
])('a lesson in %s with the resources %j shows %j', (namespace, resources, apps) =>
  expect(openLesson(namespace, resources).shown()).toEqual(apps),
);

it('shows what the learner creates in the wrong place, but no new pod of an old app', () => {
  const { census, filter, shown } = openLesson('shop', []);
  const createdAt = '2026-01-05T10:00:01Z';
  census.update([pod('stray', { createdAt }), pod('hello-1', { createdAt, ...ownedBy(hello) })], [], 0);
  filter.follow(census, 0);
  expect(shown()).toEqual(['stray', 'till']);
});
