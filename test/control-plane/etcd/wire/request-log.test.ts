import { expect, it } from 'vitest';
import { encodeText } from '../../../../src/base/index.ts';
import { withRequestLog } from '../../../../src/control-plane/etcd/wire/server/request-log.ts';

it('logs what clients ask without values, one line each, and not more than 20 lines a second', async () => {
  const lines: string[] = [];
  let nowMs = 0;
  const served = { clock: { elapsedMs: () => nowMs }, logRequest: (line: string) => lines.push(line) };
  const { put, range } = withRequestLog({ put: async () => ({}), range: async () => ({}) } as never, served as never);
  const write = (key: string) =>
    put({ key: encodeText(key), value: encodeText('secret'), lease: 7n } as never, {} as never);
  await write('a\nb\u001b');
  await range({ key: encodeText('/a'), rangeEnd: encodeText('/b') } as never, {} as never);
  expect(lines).toEqual(['client request: put --lease a\\nb\\u001b', 'client request: get --prefix /a (not found)']);
  for (let count = 0; count < 100; count++) await write('busy');
  nowMs = 1000;
  await write('later');
  expect([lines.length, lines.at(-1)]).toEqual([21, 'client request: put --lease later']);
});
