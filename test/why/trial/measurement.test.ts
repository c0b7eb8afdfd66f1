import { expect, it } from 'vitest';
import { createTranslate, inEnglish, say } from '../../../src/base/index.ts';
import { korean } from '../../../src/base/korean.ts';
import type { ScenarioKey, Weakness } from '../../../src/formats/messages/index.ts';
import { describeWeakness } from '../../../src/why/index.ts';

const workload = { kind: 'Deployment', name: 'shop', namespace: 'default' };
const db = { ...workload, name: 'postgres' };
const rollout: ScenarioKey = { kind: 'rollout', workload };
const outage: ScenarioKey = { kind: 'outage', workload: db };
const loss = (lost: number, sent: number, durationMs: number): Weakness => ({
  type: 'lost-requests',
  workload,
  lost,
  sent,
  durationMs,
});

it('words each measurement in both languages, with its plurals and units', () => {
  const measured: readonly (readonly [ScenarioKey, Weakness])[] = [
    [rollout, loss(61, 215, 4200)],
    [rollout, loss(1, 215, 0)],
    [rollout, loss(1, 1, 0)],
    [{ kind: 'drain' }, loss(3, 215, 20)],
    [{ kind: 'rollout', workload: db }, loss(20, 215, 970)],
    [rollout, { type: 'stuck', workload, pods: [] }],
    [{ kind: 'drain' }, { type: 'stuck', workload, pods: [], node: 'node-2' }],
    [rollout, { type: 'killed', workload, pods: ['a'], afterMs: 30_010 }],
    [outage, { type: 'crashed', workload, pods: ['a', 'b'] }],
    [outage, { type: 'probe-restart', workload, pods: ['a'] }],
    [outage, { type: 'no-recovery', workload, pods: ['a'] }],
    [
      { kind: 'data', workload: db },
      { type: 'data-lost', workload: db, container: 'db', folder: '/data' },
    ],
  ];
  const lines = measured.flatMap((each) =>
    [inEnglish, createTranslate(korean)].map((t) => say(describeWeakness(...each), t)),
  );
  expect(lines.join('\n')).toMatchInlineSnapshot(`
    "The rollout of shop lost 61 of 215 requests in 4 s.
    shop의 롤아웃이 요청 215개 중 61개를 4초 사이에 잃었습니다.
    The rollout of shop lost 1 of 215 requests.
    shop의 롤아웃이 요청 215개 중 1개를 잃었습니다.
    The rollout of shop lost its only request.
    shop의 롤아웃이 하나뿐인 요청을 잃었습니다.
    During the drain, shop lost 3 of 215 requests in 0.1 s.
    드레인 중에 shop이 요청 215개 중 3개를 0.1초 사이에 잃었습니다.
    During the rollout of postgres, shop lost 20 of 215 requests in 1 s.
    postgres의 롤아웃 중에 shop이 요청 215개 중 20개를 1초 사이에 잃었습니다.
    The rollout of shop could not end.
    shop의 롤아웃이 끝나지 못했습니다.
    The drain of node-2 could not end, because of shop.
    shop 때문에 node-2의 드레인이 끝나지 못했습니다.
    During the rollout of shop, 1 pod of shop had to be killed after 30 s.
    shop의 롤아웃 중에 shop의 파드 1개가 30초 뒤에 강제 종료되었습니다.
    While postgres was away, 2 pods of shop crashed.
    postgres가 중단된 사이에 shop의 파드 2개가 비정상 종료되었습니다.
    While postgres was away, a probe restarted 1 pod of shop.
    postgres가 중단된 사이에 프로브가 shop의 파드 1개를 재시작했습니다.
    When postgres was back, shop did not recover.
    postgres가 돌아온 뒤에도 shop이 복구되지 않았습니다.
    A file in /data was gone after the pod of postgres was replaced.
    postgres의 파드를 교체하자 /data에 둔 파일이 사라졌습니다."
  `);
});
