// @module-tag cpu-bound
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  type Box,
  buildFrames,
  type DiagramOptions,
  drawnKinds,
  type Frame,
  layOut,
  manifestToItem,
  nameObject,
  type GraphItem,
  Census,
  keyOfObject,
  type ObjectName,
  type PodItem,
  quietMs,
  withLabels,
} from '../../../../src/editor/graph/index.ts';
import { parseLabelSelector } from '../../../../src/kubernetes/api/index.ts';
import { flawsOf, isWithin, measures, usual } from './layout-checks.ts';
import { ownedBy, pod, workload } from '../items.ts';
import { rolloutItems, shopItems, startScene, webApp } from './scenes.ts';

const shop = await shopItems();
const framesOf = (items: readonly GraphItem[], options: Partial<DiagramOptions> = {}) =>
  buildFrames(new Census(items), { ...usual, ...options });
const layoutOf = (frames: readonly Frame[], width = 790) => layOut(frames, width, measures, () => false);
/** Without the random parts of names. */
const nameOf = ({ kind, name, form, items, near }: Box) =>
  `${kind} ${name.replace(/^(web|report|pvc)-(?!reads).*/, '$1-…')}${form === 'object' ? '' : form === 'stack' ? ` ×${items.length}` : ` (${form}${near ? `, near ${near.text}` : ''})`}`;
const linesOf = (frames: readonly Frame[]) =>
  [
    ...new Set(
      frames.flatMap(({ lines }) =>
        lines.map((line) => `${nameOf(line.from)} ${line.relation} ${nameOf(line.to)}: ${line.field}`),
      ),
    ),
  ].sort();
const brokenOf = (frames: readonly Frame[]) => linesOf(frames).filter((line) => / \((?!person)/.test(line));

describe('the lines', () => {
  it('say who owns, selects and uses what, each with its field', () => {
    expect(linesOf(framesOf(shop))).toMatchInlineSnapshot(`
      [
        "CronJob report owns Job report-…: metadata.ownerReferences",
        "Deployment web owns ReplicaSet web-…: metadata.ownerReferences",
        "HorizontalPodAutoscaler web scales Deployment web: spec.scaleTargetRef.name",
        "Ingress shop routes Service cart (missing): spec.rules[0].http.paths[1].backend.service.name",
        "Ingress shop routes Service web: spec.rules[0].http.paths[0].backend.service.name",
        "Job report-… owns Pod report-…: metadata.ownerReferences",
        "NetworkPolicy only-web-may-call-the-database covers Pod db-0: spec.podSelector",
        "NetworkPolicy only-web-may-call-the-database covers Pod db-1: spec.podSelector",
        "PersistentVolumeClaim data-db-0 uses PersistentVolume pvc-…: spec.volumeName",
        "PersistentVolumeClaim data-db-1 uses PersistentVolume pvc-…: spec.volumeName",
        "Pod alone uses ConfigMap setings (missing, near settings): spec.containers[0].envFrom[0].configMapRef.name",
        "Pod db-0 uses PersistentVolumeClaim data-db-0: spec.volumes[0].persistentVolumeClaim.claimName",
        "Pod db-0 uses Secret password: spec.containers[0].env[0].valueFrom.secretKeyRef.name",
        "Pod db-1 uses PersistentVolumeClaim data-db-1: spec.volumes[0].persistentVolumeClaim.claimName",
        "Pod db-1 uses Secret password: spec.containers[0].env[0].valueFrom.secretKeyRef.name",
        "Pod web-… uses ConfigMap settings: spec.containers[0].envFrom[0].configMapRef.name",
        "Pod web-… uses ServiceAccount web: spec.serviceAccountName",
        "ReplicaSet web-… owns Pod web-…: metadata.ownerReferences",
        "RoleBinding web-reads grants ClusterRole view: roleRef.name",
        "Service db selects Pod db-0: spec.selector",
        "Service db selects Pod db-1: spec.selector",
        "Service typo selects Pod app=wbe (missing, near app=web): spec.selector",
        "Service web selects Pod web-…: spec.selector",
        "ServiceAccount web binds RoleBinding web-reads: subjects[0].name",
        "StatefulSet db owns Pod db-0: metadata.ownerReferences",
        "StatefulSet db owns Pod db-1: metadata.ownerReferences",
        "User mina (person) binds RoleBinding web-reads: subjects[1].name",
      ]
    `);
  });

  it('are not broken where the kind could not be listed', () => {
    const items = shop.filter(({ kind }) => kind !== 'ReplicaSet' && kind !== 'ConfigMap');
    const frames = framesOf(items, { isListed: ({ kind }) => kind !== 'ReplicaSet' && kind !== 'ConfigMap' });
    expect(brokenOf(frames)).toMatchInlineSnapshot(`
      [
        "Ingress shop routes Service cart (missing): spec.rules[0].http.paths[1].backend.service.name",
        "Pod alone uses ConfigMap setings (unknown): spec.containers[0].envFrom[0].configMapRef.name",
        "Pod web-… uses ConfigMap settings (unknown): spec.containers[0].envFrom[0].configMapRef.name",
        "ReplicaSet web-… (unknown) owns Pod web-…: metadata.ownerReferences",
        "Service typo selects Pod app=wbe (missing, near app=web): spec.selector",
      ]
    `);
  });

  it('of a Service are idle to pods that are not ready', async () => {
    const [, rolling = []] = await rolloutItems(3, 1);
    const selected = framesOf(rolling).flatMap(({ lines }) => lines.filter(({ relation }) => relation === 'selects'));
    expect(selected.map(({ to, state }) => `${(to.items[0] as PodItem).state} ${state}`).sort()).toEqual([
      ...Array(3).fill('ready fine'),
      'starting idle',
    ]);
  });
});

describe('the boxes', () => {
  it('leave out what the cluster has made, unless something refers to it', () => {
    const boxes = framesOf(shop).map(({ namespace, boxes: all }) => [
      namespace,
      all
        .filter(({ kind }) => /Role$|Account|ConfigMap|Class/.test(kind))
        .map(nameOf)
        .sort(),
    ]);
    expect(boxes).toEqual([
      [
        'shop',
        [
          'ClusterRole view',
          'ConfigMap setings (missing, near settings)',
          'ConfigMap settings',
          'ConfigMap unused',
          'ServiceAccount web',
        ],
      ],
      ['', ['ClusterRole node-reader']],
    ]);
  });

  it('have the values of a ConfigMap, but none of a Secret', () => {
    expect(shop.filter(({ name }) => name === 'password' || name === 'settings')).toHaveLength(2);
    expect(JSON.stringify(shop)).not.toMatch(new RegExp(`open-sesame|${btoa('open-sesame')}`));
    expect(JSON.stringify(shop)).toContain('hello-from');
  });

  it('stack many pods, their claims and their volumes, but not a pod that a lesson speaks of', async () => {
    const scene = await startScene();
    const [, web] = webApp(12) as { spec: object }[];
    const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Mi' } } };
    const more = {
      podManagementPolicy: 'Parallel',
      volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claim }],
    };
    await scene.apply([{ ...web, kind: 'StatefulSet', metadata: { name: 'db' }, spec: { ...web?.spec, ...more } }]);
    await scene.advance(20_000);
    const frames = framesOf(await scene.items().finally(scene.stop), { pinned: new Set(['Pod/default/db-3']) });
    expect(linesOf(frames)).toMatchInlineSnapshot(`
      [
        "PersistentVolumeClaim data-db-* ×11 uses PersistentVolume pvc-… ×11: spec.volumeName",
        "PersistentVolumeClaim data-db-3 uses PersistentVolume pvc-…: spec.volumeName",
        "Pod db-* ×11 uses PersistentVolumeClaim data-db-* ×11: spec.volumes[0].persistentVolumeClaim.claimName",
        "Pod db-3 uses PersistentVolumeClaim data-db-3: spec.volumes[0].persistentVolumeClaim.claimName",
        "StatefulSet db owns Pod db-* ×11: metadata.ownerReferences",
        "StatefulSet db owns Pod db-3: metadata.ownerReferences",
      ]
    `);
  });

  it('show the template of a workload without pods', () => {
    const frames = framesOf(shop.filter(({ kind, name }) => kind !== 'Pod' || !name.startsWith('web-')));
    expect(linesOf(frames).filter((line) => line.includes('(planned)'))).toMatchInlineSnapshot(`
      [
        "Pod web-… (planned) uses ConfigMap settings: spec.containers[0].envFrom[0].configMapRef.name",
        "Pod web-… (planned) uses ServiceAccount web: spec.serviceAccountName",
        "ReplicaSet web-… owns Pod web-… (planned): metadata.ownerReferences",
        "Service web selects Pod web-… (planned): spec.selector",
      ]
    `);
  });

  it.each([
    ['CronJob', 'report', 'Job'],
    ['Deployment', 'web', 'ReplicaSet'],
  ])('hang the planned pod of the %s %s on a planned %s until there is one', (kind, name, between) => {
    const frames = framesOf(shop.filter((item) => item.kind === kind));
    expect(linesOf(frames).filter((line) => line.includes(' owns '))).toEqual([
      `${kind} ${name} owns ${between} ${name}-… (planned): metadata.ownerReferences`,
      `${between} ${name}-… (planned) owns Pod ${name}-… (planned): metadata.ownerReferences`,
    ]);
    for (const width of [510, 790]) expect(flawsOf(layoutOf(frames, width))).toEqual([]);
  });

  it('stay when a pod is made again, which takes the place of the deleted one', () => {
    const alone = shop.find(({ name }) => name === 'alone') as PodItem;
    const crashed: PodItem = { ...alone, state: 'broken', status: 'CrashLoopBackOff' };
    const census = new Census(shop.map((item) => (item === alone ? crashed : item)));
    const before = buildFrames(census, usual);

    const second = { ...alone, uid: 'second', createdAt: '2099-01-01T00:00:00Z' };
    census.update([second], [alone.uid], 0);
    const after = buildFrames(census, usual);
    const keysOf = (frames: readonly Frame[]) => frames.flatMap(({ boxes }) => boxes.map(({ key }) => key));
    expect(after.flatMap(({ boxes }) => boxes).find(({ name }) => name === 'alone')?.items).toEqual([second]);
    expect([keysOf(after), linesOf(after)]).toEqual([keysOf(before), linesOf(before)]);
  });
});

describe('the layout', () => {
  it.each([3, 30])('moves no box during a rollout of %i pods', async (pods) => {
    const [first = [], ...moments] = await rolloutItems(pods, 14);
    const set = new Census(first);
    const places = new Map<string, Set<string>>();
    let before = first;
    const oldPods = new Set(first.filter(({ kind }) => kind === 'Pod').map(({ uid }) => uid));
    for (const items of [first, ...moments].filter((each) => each.some(({ uid }) => oldPods.has(uid)))) {
      const deleted = before.filter(({ uid }) => !items.some((item) => item.uid === uid)).map(({ uid }) => uid);
      set.update(items, deleted, 0);
      before = items;
      for (const { box, x, y } of layOut(
        buildFrames(set, usual),
        790,
        { ...measures, boxHeight: () => 56 },
        () => false,
      ).boxes)
        places.set(box.key, (places.get(box.key) ?? new Set<string>()).add(`${x},${y}`));
    }
    expect(places.size).toBe(4 + (pods === 3 ? 6 : 2));
    expect([...places].filter(([, each]) => each.size > 1)).toEqual([]);
  });

  it('puts live pods above an empty ReplicaSet', () => {
    const web = workload('Deployment', 'web', { wanted: 1 });
    const old = workload('ReplicaSet', 'web-old', { ...ownedBy(web), wanted: 0 });
    const live = workload('ReplicaSet', 'web-live', { ...ownedBy(web), wanted: 1, createdAt: '2026-01-05T11:00:00Z' });
    const { boxes } = layoutOf(framesOf([web, old, live, pod('web-live-x7k2p', ownedBy(live))]));
    const sets = boxes.filter(({ box }) => box.kind === 'ReplicaSet').toSorted((a, b) => a.y - b.y);
    expect(sets.map(({ box }) => box.name)).toEqual(['web-live', 'web-old']);
  });

  it('does not move an app when its Service stops finding it', async () => {
    const [items = []] = await rolloutItems(3, 0);
    const requirements = [{ key: 'app', operator: '=', values: ['wbe'] }] as const;
    const broken = items.map((item) =>
      item.selector ? { ...item, selector: { ...item.selector, requirements } } : item,
    );
    const [before, after] = [items, broken].map((each) =>
      layoutOf(framesOf(each)).boxes.map(({ box, y }) => `${box.key} ${y}`),
    );
    expect(after).toEqual(expect.arrayContaining(before ?? []));
    expect(after?.length).toBe(7);
  });

  it('keeps a deleted object until all is quiet, or as long as a lesson speaks of it', () => {
    const set = new Census(shop);
    const [a, b] = shop.filter(({ kind }) => kind === 'Pod') as [GraphItem, GraphItem];
    const left = (nowMs: number, ...held: string[]) => {
      set.hold(new Set(held), nowMs);
      return [set.sweep(nowMs), ...[a, b].map(({ uid }) => set.ofUid(uid) !== undefined)];
    };
    set.keepPlaces();
    set.update([], [a.uid], 0);
    set.update([], [b.uid], 1000);
    expect(left(quietMs)).toEqual([true, true, true]);
    expect(left(quietMs + 1000, keyOfObject(b))).toEqual([false, false, true]);
    expect(left(quietMs + 1000)).toEqual([false, false, false]);
  });

  it.each([510, 790, 1100, 1910])('lets no line cross a box at %i px', (width) => {
    expect(flawsOf(layoutOf(framesOf(shop), width))).toEqual([]);
  });

  /** The boxes that are level with one, from left to right. Those outside of its frame's outline are in brackets. */
  function rowOf(items: readonly GraphItem[], name: string, width: number): readonly string[] {
    const layout = layoutOf(framesOf(items), width);
    const own = layout.boxes.find(({ box }) => box.name === name);
    const outline = layout.frames.find(({ frame }) => frame.namespace === own?.frame)?.outline ?? [];
    expect(flawsOf(layout)).toEqual([]);
    return layout.boxes
      .filter(({ y }) => y === own?.y)
      .sort((a, b) => a.x - b.x)
      .map((placed) => (isWithin(outline, placed) ? nameOf(placed.box) : `[${nameOf(placed.box)}]`));
  }
  const withoutIngress = shop.filter(({ kind }) => kind !== 'Ingress');

  it.each([510, 790, 1910])('has each pod of a StatefulSet beside its own claim at %i px', (width) => {
    for (const items of [shop, withoutIngress])
      for (const pod of ['db-0', 'db-1'])
        expect(rowOf(items, pod, width)).toContain(`PersistentVolumeClaim data-${pod}`);
  });

  it('leaves a claim in its place when its pod is gone', () => {
    const [before, after] = [withoutIngress, withoutIngress.filter(({ name }) => name !== 'db-1')].map((items) =>
      layOut(framesOf(items), 790, { ...measures, boxHeight: () => 56 }, () => false)
        .boxes.filter(({ box }) => box.kind === 'PersistentVolumeClaim')
        .map(({ x, y }) => [x, y]),
    );
    expect(before).toHaveLength(2);
    expect(after).toEqual(before);
  });

  it.each([510, 790, 1910])(
    'has subject, binding and role in one line, and none in a foreign namespace, at %i px',
    (width) => {
      for (const items of [shop, withoutIngress])
        expect(rowOf(items, 'web-reads', width)).toEqual([
          'ServiceAccount web',
          'RoleBinding web-reads',
          '[ClusterRole view]',
        ]);

      const binding = {
        subjects: [{ kind: 'ServiceAccount', name: 'web', namespace: 'shop' }],
        roleRef: { kind: 'Role', name: 'reader' },
      };
      const rules = [{ apiGroups: ['apps'], resources: ['deployments/scale'], resourceNames: ['web'], verbs: ['get'] }];
      const role = manifestToItem({ rules }, nameObject('Role', 'other', 'reader'));
      const items = [...shop, role, manifestToItem(binding, nameObject('RoleBinding', 'other', 'guest'))];
      expect(rowOf(items, 'guest', width)).toEqual(['[ServiceAccount web]', 'RoleBinding guest', 'Role reader']);
      expect(role.details?.permissions?.rules).toEqual([{ resources: 'deployments.apps/scale (web)', verbs: ['get'] }]);
    },
  );

  it('places each box once and lets no line cross one, whatever owns or names whatever', async () => {
    const kinds = [...Object.keys(drawnKinds).slice(1), 'Pod', 'Pod', 'Pod', 'Backup', 'Backup', 'Backup'];
    const spec = fc.record({ kind: fc.constantFrom(...kinds), owner: fc.nat(25), target: fc.nat(25) });
    const check = fc.property(
      fc.array(spec, { maxLength: 16, size: 'max' }),
      fc.integer({ min: 400, max: 1900 }),
      (specs, width) => {
        const names = specs.map(({ kind }, index) =>
          nameObject(kind, 'default', `o${index}`, kind === 'Backup' ? 'a.b/v1' : ''),
        );
        const items = specs.map(({ kind, owner, target }, index): GraphItem => {
          const own = manifestToItem({}, names[index] as ObjectName);
          const [ownerName, to] = [names[owner], names[target]];
          const relation = kind === 'HorizontalPodAutoscaler' ? 'scales' : 'uses';
          return {
            ...own,
            references: to && [{ to, field: 'spec.name', relation }],
            uses: to && [[to.kind, to.name, 'spec.name']],
            owner: ownerName && { ...ownerName, uid: ownerName.key },
          };
        });
        const frames = framesOf(items);
        const layout = layoutOf(frames, width);
        expect(layout.boxes.length).toBe(frames.flatMap(({ boxes }) => boxes).length);
        expect(flawsOf(layout)).toEqual([]);
      },
    );
    await fc.assert(check, { seed: Number(process.env['SEED'] ?? 1), numRuns: 500 });
  });
});

it('marks both halves of each pair of selector and label, and the pods that -l selects', () => {
  const frame = withLabels(framesOf(shop)[0] as Frame, parseLabelSelector('app notin (web),!job-name').requirements);
  const described = frame.boxes.flatMap((box) => {
    const labels = box.labels
      ?.filter(({ isGenerated }) => !isGenerated)
      .map(({ text, isMatched, isSelected }) => `${isMatched ? '✓' : ''}${isSelected ? `[${text}]` : text}`);
    return labels === undefined || box.name.startsWith('report')
      ? []
      : `${nameOf(box)}${box.isSelected ? ' -l' : ''}: ${labels}`;
  });
  expect([...new Set(described)].sort()).toMatchInlineSnapshot(`
    [
      "Deployment web: ✓app=web",
      "NetworkPolicy only-web-may-call-the-database: ✓app=db",
      "Pod alone -l: ",
      "Pod db-0 -l: ✓[app=db]",
      "Pod db-1 -l: ✓[app=db]",
      "Pod web-…: ✓app=web",
      "ReplicaSet web-…: ✓app=web",
      "Service db: ✓app=db",
      "Service typo: app=wbe",
      "Service web: ✓app=web",
      "StatefulSet db: ✓app=db",
    ]
  `);
  expect(flawsOf(layoutOf([frame]))).toEqual([]);
});

it('leaves out the objects of earlier work beside a lesson, with their volumes and their namespace', () => {
  const beside = (namespace: string) =>
    framesOf(shop, { lesson: { namespaces: new Set([namespace]), names: new Set(), openedAt: '2999' } });
  expect(beside('shop')).toEqual(framesOf(shop));
  expect(beside('other').map(({ namespace, boxes }) => [namespace, boxes.map(({ key }) => key)])).toEqual([
    ['', ['ClusterRole//node-reader']], // nothing ties it to a namespace, so it may be the lesson's
  ]);
});
