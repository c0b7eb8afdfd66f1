import { describe, expect, it } from 'vitest';
import { encodeText } from '../../../src/base/index.ts';
import {
  afterAllKeys,
  type Command,
  reviveAsBytes,
  StoreError,
  type TxnRequest,
} from '../../../src/control-plane/etcd/index.ts';
import { isReadOnly } from '../../../src/control-plane/etcd/machine/check.ts';
import { decodeCommand, encodeCommand } from '../../../src/control-plane/etcd/machine/encoding.ts';
import { Machine } from '../../../src/control-plane/etcd/machine/machine.ts';
import { toCommand, toTxnResult } from '../../../src/control-plane/etcd/machine/txn-command.ts';
import { put, remove, show } from './store-conformance.ts';

const write = (key: string, text: string) => ({ type: 'put', key, value: encodeText(text) }) as const;

describe('the state machine', () => {
  it('encodes every command so that it comes back the same', () => {
    const commands: Command[] = [
      { type: 'put', key: 'key', value: undefined, lease: 'keep' },
      { ...write('\0\x7f\x80\xff'.repeat(3000), 'x'.repeat(70_000)), lease: -(2n ** 63n) },
      { type: 'grant', lease: 2n ** 63n - 1n, ttlSeconds: 2 ** 60 },
      { type: 'compact', revision: -1 },
      { type: 'alarm', isRaised: false },
      {
        type: 'transaction',
        conditions: [{ key: 'a', target: 'value', relation: '!=', operand: new Uint8Array() }],
        success: [write('a', '1'), { type: 'delete', key: 'b', rangeEnd: afterAllKeys }],
        failure: [{ type: 'read', key: 'a', revision: 2 ** 40, sort: { by: 'value', isDescending: true } }],
      },
    ];
    expect(commands.map((command) => decodeCommand(encodeCommand(command)))).toStrictEqual(commands);
    expect(commands.filter(isReadOnly)).toEqual([]);
    expect([...encodeCommand(write('a', '1'))]).toEqual([9, 3, 16, 23, 17, 6, 1, 97, 19, 7, 1, 49]);
  });

  it("gives the API server's transactions the same results directly and as commands", () => {
    const [direct, logged] = [new Machine(), new Machine()];
    const requests: TxnRequest[] = [
      { compare: [{ key: '/a', modRevision: 0 }], operations: [put('/a', '1')] },
      { compare: [{ key: '/a', modRevision: 0 }], operations: [put('/a', '2')] },
      { compare: [{ key: '/b', modRevision: 2 }], operations: [remove('/b')] },
      { compare: [{ key: '/a', modRevision: 2 }], operations: [remove('/b'), put('/a', '3')] },
    ];
    const shown = (result: unknown) => JSON.stringify(result, (_, part) => (part?.value ? show(part) : part));
    for (const request of requests) {
      const command = toCommand(request);
      const { answer } = logged.apply(command);
      if (answer instanceof StoreError) throw answer;
      expect(shown(toTxnResult(command, answer, reviveAsBytes))).toBe(shown(direct.txn(request).answer));
    }
  });

  it('changes in the same way after it was made from contents, although it has no history', () => {
    const first = new Machine();
    first.apply({ type: 'grant', lease: 7n, ttlSeconds: 60 });
    for (const text of ['1', '2', '3']) first.apply({ ...write('a', text), lease: 7n });
    first.apply({ type: 'compact', revision: 2 });
    const second = Machine.from(first.contents());
    const readAndWrite = (revision: number, key: string): Command => ({
      type: 'transaction',
      conditions: [],
      success: [{ type: 'read', key: 'a', revision }, write(key, '1')],
      failure: [],
    });
    for (const machine of [first, second]) {
      machine.apply(readAndWrite(1, 'refused'));
      machine.apply(readAndWrite(2, 'written'));
      machine.apply({ type: 'compact', revision: 3 });
      machine.apply(readAndWrite(2, 'refused'));
      machine.apply({ type: 'revoke', lease: 7n });
      const { items, ...rest } = machine.contents();
      expect(items.map(show)).toEqual(['written=1@5 created 5 version 1']);
      expect(rest).toEqual({ revision: 6, leases: [], isAlarmRaised: false, compactRevision: 3 });
    }
  });
});
