// @module-tag core
import { expect, it } from 'vitest';
import { catalogWithAddOns } from '../../src/add-ons/index.ts';
import { catalogPlaceholders, isAbsentImage, otherLanguage, placeholderNamed } from '../../src/base/index.ts';
import { familiarName } from '../../src/formats/index.ts';
import { refuseMongoRequest } from '../../src/images/apps/mongo-error.ts';
import { createRegistry, findPlaceholder } from '../../src/images/index.ts';

const registry = createRegistry(catalogWithAddOns);

it('the name and the content of each image agree on whether it is a placeholder', () => {
  const names = Array.from(registry.repositories(), ([name, tags]) => `${familiarName(name)}:${tags.newest()[0]}`);
  const found = new Set<string | undefined>();
  for (const name of [...names, 'prom/alertmanager', 'prom/pushgateway', 'dexidp/dex']) {
    const image = registry.resolve(name);
    const [repository = ''] = name.split(':');
    const program = findPlaceholder(image);
    found.add(program);
    expect(program, name).toBe(placeholderNamed(repository));
    const saysSo = /This is a placeholder|placeholder-server/.test(JSON.stringify([image.config, image.layers]));
    expect(program !== undefined, name).toBe(saysSo);
    expect.soft(isAbsentImage(repository) || otherLanguage('image', repository), name).toBeUndefined();
  }
  expect(catalogPlaceholders.filter(({ program }) => !found.has(program))).toEqual([]);
  expect(findPlaceholder(registry.resolve('lab.drydock.dev/placeholder/team/shop:2'))).toBe('team/shop:2');
});

async function mongoReply(...chunks: Uint8Array[]): Promise<Buffer> {
  const written: Uint8Array[] = [];
  const connection = { read: async () => chunks.shift(), write: (bytes: Uint8Array) => written.push(bytes) };
  await refuseMongoRequest(connection as never, 'no');
  return Buffer.concat(written);
}

it.each([
  [2004, 1, 36],
  [2013, 2013, 21],
])('mongo answers the operation %i with a framed error', async (opCode, replyCode, documentAt) => {
  const header = Buffer.from(Int32Array.of(16, 77, 0, opCode).buffer);
  const reply = await mongoReply(header.subarray(0, 5), header.subarray(5));
  expect([0, 8, 12].map((at) => reply.readInt32LE(at))).toEqual([reply.length, 77, replyCode]);
  expect(reply.toString('latin1', documentAt)).toBe(
    '&\0\0\0\x10ok\0\0\0\0\0\x02errmsg\0\x03\0\0\0no\0\x10code\0s\0\0\0\0',
  );
});

it('mongo answers other clients in plain text', async () =>
  expect(String(await mongoReply(Buffer.from('help\n')))).toBe('no'));
