import { describe, expect, it } from 'vitest';
import { onlyMember, openMemoryStore } from '../../../src/control-plane/etcd/index.ts';
import { putNow } from './store-conformance.ts';

describe('a store without Raft, shown as one member', () => {
  it('leads, and shows its latest changes as entries', async () => {
    const store = openMemoryStore();
    const members = onlyMember(store);
    for (const key of ['/a', '/b', '/a']) await putNow(store, key, '');
    expect(members.list().map((member) => member.status())).toMatchObject([{ role: 'Leader', commitIndex: 4 }]);
    expect(members.entries(2)).toMatchObject([
      { index: 3, command: { conditions: [{ operand: 0 }], success: [{ type: 'put', key: '/b' }] } },
      { index: 4, command: { conditions: [{ operand: 2 }], success: [{ type: 'put', key: '/a' }] } },
    ]);
  });

  it('refuses a trouble, and names the way out', async () => {
    await expect(onlyMember(openMemoryStore()).setTrouble('etcd-1', { state: 'Stopped' })).rejects.toThrow(
      'etcd-1 is the only member of etcd. Make three members first: kubectl scale controlplane lab --replicas=3',
    );
  });
});
