/** Malformed, huge and slow input for redis, postgres and the registry. Each server must go on serving others. */
import { createHash } from 'node:crypto';
import { connect } from 'node:net';
import path from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import * as fc from 'fast-check';
import { afterAll, describe, expect, it } from 'vitest';
import { packMessage } from '../../src/images/postgres/client/postgres-messages.ts';
import { holdMsMax, longestHold } from '../nodes/containers/holds.ts';
import { type Lab, createLab, logHas } from '../nodes/containers/lab.ts';
import { usePostgres } from '../images/postgres/postgres-lab.ts';
import { startEngineLab } from '../lab/docker-engine/engine-lab.ts';
import { sampleOf } from './sample.ts';

type Attack = readonly (string | Uint8Array)[];

const noise = await fc.sample(fc.uint8Array({ minLength: 1, maxLength: 2000, size: 'max' }), { numRuns: 20, seed: 1 });
const times = (count: number, part: string | Uint8Array): Attack => Array(count).fill(part);
const piece = 'a'.repeat(65_536);
const byByte = (bytes: Uint8Array): Attack => [...bytes].map((byte) => Uint8Array.of(byte));

/** Sends each part in a turn of its own. Reads no answer, and leaves the connection open while `check` runs. */
async function attack(lab: Lab, id: string, port: number, parts: Attack, check: () => Promise<void>): Promise<number> {
  const connection = await lab.containerOf(id).system.network.connect('127.0.0.1', port);
  const send = async () => {
    for (const part of parts) await nextTurn(await connection.writer.write(Buffer.from(part)));
  };
  return longestHold(async () => {
    await Promise.race([send().catch(() => undefined), new Promise((resolve) => setTimeout(resolve, 3000))]);
    await check();
    connection.reader.cancel();
    connection.writer.end();
  });
}

/** The shortest of a few tries, because the garbage collector may hold the loop, too. */
async function expectShortHold(once: () => Promise<number>): Promise<void> {
  let hold = Infinity;
  for (let tries = 0; tries < 3 && hold > holdMsMax / 2; tries++) hold = Math.min(hold, await once());
  expect(hold).toBeLessThan(holdMsMax);
}

describe('redis', () => {
  const big = ['*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$1048576\r\n', ...times(16, piece), '\r\n'];
  const attacks: Record<string, Attack> = {
    noise,
    'wrong lengths': ['*-5\r\n', '*1\r\n$-1\r\n', '*99999999999\r\n'],
    'a line without end': times(100, piece),
    'a line of quotes': [`${'"" '.repeat(21_000)}\r\n`],
    'a command byte by byte': byByte(Buffer.from(`SET k ${'a'.repeat(3000)}`)),
    'empty lines': times(20, '\n'.repeat(65_536)),
    'large answers that nobody reads': [...big, ...times(50, 'GET k\r\n'.repeat(5000))],
    'one huge answer': [...big, `MGET ${'k '.repeat(30_000)}\r\n`],
    'a transaction without end': ['MULTI\r\n', ...times(200, 'INCR n\r\n'.repeat(8000))],
    'a slow pattern': [`SET ${'a'.repeat(60_000)} 1\r\n`, `KEYS ${'*a'.repeat(20)}b\r\n`],
    'a value that grows': ['SETRANGE k 9999999999 a\r\n', ...times(100, `APPEND k ${piece.slice(100)}\r\n`)],
    'many keys, and a snapshot': [
      ...Array.from(
        { length: 40 },
        (_, part) => `MSET ${Array.from({ length: 4000 }, (_, key) => `${part}.${key} 1`).join(' ')}\r\n`,
      ),
      'SAVE\r\nKEYS *\r\nFLUSHALL\r\n',
    ],
  };
  it.each(sampleOf('inputs for redis', Object.keys(attacks), 3))('survives %s', (name) =>
    expectShortHold(async () => {
      const lab = createLab();
      const { id, sandbox } = await lab.run({ image: 'redis' });
      await logHas(lab, id, 'Ready to accept');
      const check = async () => expect((await lab.exec(id, ['redis-cli', 'ping'])).stdout).toBe('PONG\n');
      return attack(lab, id, 6379, attacks[name] ?? [], check).finally(() => lab.runtime.removePodSandbox(sandbox.id));
    }),
  );
});

describe('postgres', () => {
  const { lab, sh, server, killAndStart } = usePostgres();
  it('starts for the first time with short holds', () =>
    expectShortHold(() =>
      longestHold(async () => {
        const { id, sandbox } = await lab.run({ image: 'postgres', environment: { POSTGRES_PASSWORD: 'x' } });
        await lab.exec(id, ['sh', '-c', 'until pg_isready -q; do sleep 0.05; done']);
        await lab.runtime.removePodSandbox(sandbox.id);
      }),
    ));

  it('starts again with short holds', () => expectShortHold(() => longestHold(killAndStart)));

  const login = packMessage('', 3 << 16, 'user', 'app', 'database', 'shop', '');
  const attacks: Record<string, Attack> = {
    noise,
    'noise after the login': [login, ...noise],
    'a wrong length': [Uint8Array.of(255, 255, 255, 255), piece],
    'a first message without content': [packMessage('')],
    'half a login': byByte(login.subarray(0, 12)),
    'requests for TLS without end': times(5, Buffer.concat(times(5000, packMessage('', 80877103)) as Uint8Array[])),
    'messages full of noise': [
      login,
      ...noise.map((bytes, index) => packMessage('QPBDEC'[index % 6] ?? '', bytes)),
      packMessage('S'),
    ],
    'messages without content': [login, ...[...'QPBDEC'].flatMap((type) => [packMessage(type), packMessage('S')])],
    'a huge message': [login, Uint8Array.of(81, 0, 255, 255, 0), ...times(300, piece)],
    'large answers that nobody reads': [login, ...times(8, packMessage('Q', "select repeat('a', 8000000)"))],
    'an answer that is too large': [login, packMessage('Q', "select repeat('a', 20000000)")],
  };
  it.each(sampleOf('inputs for postgres', Object.keys(attacks), 3))('survives %s', (name) =>
    expectShortHold(() =>
      attack(lab, server().id, 5432, attacks[name] ?? [], async () =>
        expect(await sh("timeout 20 psql -Atc 'select 1'")).toBe('1\n'),
      ),
    ),
  );
});

describe('the registry', async () => {
  const lab = await startEngineLab();
  afterAll(lab.stop);
  const docker = await lab.docker(['system:masters']);
  const statusOf = async (line: string, body?: unknown) => (await docker.send(line, body)).status;
  const upload = async (bytes: Uint8Array) => {
    const digest = `sha256:${createHash('sha256').update(bytes).digest('hex')}`;
    expect(await statusOf(`POST /v2/me/app/blobs/uploads/?digest=${digest}`, bytes)).toBe(201);
    return { digest, size: bytes.length };
  };

  it('refuses wrong names, digests and manifests', async () => {
    const paths = [
      '../../pki/ca.key',
      '..%2f..%2fpki%2fca.key',
      'sha256:..%2f..',
      '%ff',
      '%00',
      'a'.repeat(5000),
      '__proto__',
    ];
    const lines = paths.flatMap((part) => [
      ...['blobs', 'manifests'].map((kind) => `GET /v2/me/app/${kind}/${part}`),
      `GET /v2/${part}/tags/list`,
      `PATCH /v2/me/app/blobs/uploads/${part}`,
      `POST /v2/me/app/blobs/uploads/?digest=${part}`,
    ]);
    for (const line of lines) expect([line, await statusOf(line)]).toEqual([line, expect.toBeOneOf([400, 404])]);
    const manifests = [
      null,
      [],
      { layers: 5 },
      { config: { digest: '../x' } },
      Buffer.from('['.repeat(100_000)),
      Buffer.alloc(3e7),
      ...noise,
    ];
    for (const body of manifests) expect(await statusOf('PUT /v2/me/app/manifests/1', body)).toBeOneOf([400, 404, 413]);
  });

  it('says so if a layer is no archive', async () => {
    const layer = await upload(noise.reduce((all, bytes) => Buffer.concat([all, bytes])));
    const config = await upload(Buffer.from(JSON.stringify({ rootfs: { diff_ids: [layer.digest] } })));
    const pushed = await statusOf('PUT /v2/me/app/manifests/1', { schemaVersion: 2, config, layers: [layer] });
    await docker.send('POST /images/create?fromImage=me/app:1');
    expect([pushed, await docker.run({ Image: 'me/app:1', Cmd: ['sh'] })]).toEqual([
      201,
      expect.stringMatching(/^can't unpack the archive/),
    ]);
  });

  it('refuses a blob that is too large', async () => {
    expect(await statusOf('POST /v2/me/app/blobs/uploads/', Buffer.alloc(257 * 2 ** 20)).catch(() => 413)).toBe(413);
    await upload(Buffer.from('small'));
  });

  it('serves others while uploads hang, and after they break off', async () => {
    const head = 'POST /v2/me/app/blobs/uploads/ HTTP/1.1\r\nHost: a\r\nContent-Length: 99999\r\n\r\na';
    const sockets = [...times(100, head), ...times(100, head.slice(0, 20)), ...noise].map((text) => {
      const socket = connect(path.join(lab.home, 'lab', 'docker', 'docker.sock')).on('error', () => undefined);
      return new Promise<typeof socket>((resolve) => socket.write(text, () => resolve(socket)));
    });
    const open = await Promise.all(sockets);
    await upload(Buffer.from('meanwhile'));
    for (const socket of open) socket.destroy();
    await upload(Buffer.from('afterwards'));
  });
});
