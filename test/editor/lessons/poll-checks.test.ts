import { expect, it } from 'vitest';
import type { KubernetesObject } from '../../../src/kubernetes/api/index.ts';
import type { Client } from '../../../src/kubernetes/client/index.ts';
import type { LessonReach } from '../../../src/editor/lessons/checks/shared/cluster-view.ts';
import { createInquiry } from '../../../src/editor/lessons/session/poll-checks.ts';
import type { ClusterView } from '../../../src/editor/lessons/checks/shared/cluster-view.ts';
import type { LessonCheck } from '../../../src/editor/lessons/check-table.ts';

it('reads of a log only what is new, and counts each line once', async () => {
  const pod = {
    metadata: { name: 'web', namespace: 'default', uid: 'u', labels: { app: 'web' } },
    spec: { containers: [] },
  };
  const view = { list: () => [pod as unknown as KubernetesObject] } as unknown as ClusterView;
  const check = { id: 'c', kind: 'logs', namespace: 'default', labelSelector: 'app=web', contains: 'hit' };
  const log: (readonly [time: string, text: string])[] = [];
  const asked: (string | undefined)[] = [];
  const reach = {
    readLog(_namespace: string, _pod: string, sinceTime: string | undefined) {
      asked.push(sinceTime);
      const lines = log.filter(([time]) => sinceTime === undefined || time >= sinceTime);
      return Promise.resolve(lines.map(([time, text]) => `${time} ${text}`).join(''));
    },
  } as unknown as LessonReach;
  const inquiry = createInquiry({} as Client, reach);
  const read = async (...more: typeof log) => {
    log.push(...more);
    await inquiry.ask([check as unknown as LessonCheck], view);
    return inquiry.logLines('u');
  };
  expect(await read(['1', 'start\n'], ['2', 'hit a\n'], ['2', 'hit b\n'])).toEqual(['hit a', 'hit b']);
  expect(await read(['2', 'hit c\n'], ['3', 'hi'])).toEqual(['hit a', 'hit b', 'hit c', 'hi']);
  log[log.length - 1] = ['3', 'hit d\n'];
  expect(await read()).toEqual(['hit a', 'hit b', 'hit c', 'hit d']);
  expect(await read()).toHaveLength(4);
  expect(asked).toEqual([undefined, '2', '2', '3']);
});
