import { expect, it } from 'vitest';
import { findDamage, itemsAfterStep } from '../../../src/editor/lessons/damage/find-damage.ts';
import type { InventoryItem } from '../../../src/editor/lessons/damage/inventory.ts';
import { type LessonStep, noProgress, parseLesson, parseProgress } from '../../../src/editor/lessons/index.ts';
import { resourceRefs } from '../../../src/kubernetes/api/index.ts';

const item = (kind: string, name: string, more: Partial<InventoryItem> = {}): InventoryItem => ({
  ...{ kind, name, namespace: 'shop', labels: {}, uses: [], usedBy: [] },
  ...more,
});
const items = [
  item('Namespace', 'shop', { namespace: undefined }),
  item('Deployment', 'web', { labels: { app: 'web' }, uses: ['ConfigMap/shop/settings'] }),
  item('Service', 'web', { podSelector: 'app=web' }),
  item('ConfigMap', 'settings'),
  item('Pod', 'client'),
];

/** A step, and a lab in which the objects of these kinds were deleted. */
function wreck(kinds: string, check: object, fields: object) {
  const steps = [{ id: 'a', type: 'do', checks: [{ id: 'a', ...check }], ...fields }];
  const words = '# A\n\nA.\n\n## a: A\n\nA.\n\n- check a: A\n';
  const lesson = parseLesson(JSON.stringify({ id: 'a', namespace: 'shop', steps }), words);
  const readFile = () => 'kind: Deployment\nmetadata: { name: web }';
  const gone = items.filter(({ kind }) => kinds.includes(kind));
  const context = { lesson, progress: noProgress, kinds: Object.values(resourceRefs), readFile };
  return [lesson.steps[0] as LessonStep, context, { gone, live: items.filter((one) => !gone.includes(one)) }] as const;
}

const pods = { pods: 'app=web', ready: 1 };
const other = { object: 'secrets/new' };

it.each([
  ['Deployment', pods, {}, 'Deployment'],
  ['ConfigMap', { http: 'http://web' }, {}, 'ConfigMap'],
  ['Service Pod', other, { commands: ['kubectl exec client -- curl web.shop'] }, 'Service Pod'],
  ['Namespace Deployment', pods, {}, 'Namespace'],
  ['Deployment', pods, { commands: ['kubectl delete pod -l app=web'] }, 'Deployment'],
  ['Service Pod', pods, { commands: ['kubectl scale deployment/web --replicas=1'] }, undefined],
  ['Deployment', pods, { commands: ['kubectl delete deployment web'] }, undefined],
  ['Deployment', pods, { commands: ['kubectl delete -f web.yaml'] }, undefined],
  ['Deployment', pods, { commands: ['kubectl apply -f web.yaml'] }, undefined],
  ['Deployment', pods, { commands: ['helm uninstall web'] }, undefined],
  ['Deployment', pods, { deletes: ['deployments.apps/web'] }, undefined],
  ['Pod', { absent: 'pods/client' }, { about: 'pods/client' }, undefined],
  ['Namespace Deployment', pods, { commands: ['kubectl delete namespace shop'] }, undefined],
])('without its %s, the check %j with %j reports %s', (kinds, check, fields, reported) => {
  const damage = findDamage(...wreck(kinds, check, fields));
  expect(damage?.deleted.map(({ kind }) => kind).join(' ')).toBe(reported);
});

it('forgets what a step has removed, and remembers other deletions for later steps', () => {
  const after = itemsAfterStep(items, ...wreck('Pod Service', { absent: 'pods/client' }, {}));
  expect(after).toEqual(items.slice(0, -1));
});

it('opens stored progress whose inventory is damaged', () =>
  expect(parseProgress({ inventory: { labUid: 'a', items: [null] } })).toEqual(noProgress));
