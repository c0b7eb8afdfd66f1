// @module-tag core
import { execFileSync, spawn } from 'node:child_process';
import { connect } from 'node:net';
import { createClient } from '@redis/client';
import { Redis } from 'ioredis';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { containerConfig, createLab, filesMount, logHas } from '../../nodes/containers/lab.ts';
import { machinePort } from '../nodejs/machine-port.ts';
import { isRecording, play, readTranscript, writeTranscript } from '../../nodes/containers/transcript.ts';

const lab = createLab();
const mounts = [
  { containerPath: '/data', sharedFolder: 'data', readOnly: false },
  filesMount('/conf', { 'redis.conf': '# a cache\nmaxmemory 2kb\nmaxmemory-policy allkeys-lru\n' }),
];

async function start(...args: string[]) {
  const config = { image: 'redis:7-alpine', args: ['redis-server', ...args], mounts };
  let { id, sandbox } = await lab.run(config);
  await logHas(lab, id, 'Ready to accept');
  onTestFinished(() => lab.runtime.removePodSandbox(sandbox.id));
  return {
    ip: sandbox.ip,
    sh: async (script: string) => (await lab.exec(id, ['sh', '-c', script])).stdout,
    ask: async (...lines: string[]) => (await lab.exec(id, ['redis-cli'], lines.join('\n'))).stdout.trim().split(/\n+/),
    async restart(signal: 'TERM' | 'KILL') {
      lab.containerOf(id).system.process(1)?.signal(signal);
      await lab.exit(id);
      id = await lab.runtime.createContainer(sandbox.id, containerConfig({ ...config, name: signal }));
      await lab.runtime.startContainer(id);
      await logHas(lab, id, 'Ready to accept');
    },
  };
}

/** The bytes that a server answers to commands with `; ` between them, in both protocols. */
async function wireAnswers(port: number, script: string): Promise<string> {
  let answers = '';
  for (const protocol of [2, 3]) {
    const socket = connect(port, '127.0.0.1');
    socket.write(`flushall; hello ${protocol}; echo BEGIN; ${script}; quit; `.replaceAll('; ', '\r\n'));
    const text = Buffer.concat(await socket.toArray()).toString('latin1');
    answers += `${JSON.stringify(text.split('BEGIN\r\n')[1]?.replaceAll('\r\n', '|'))}\n`;
  }
  return answers;
}

/** The events that a subscriber hears while a script runs. */
async function eventsOf(port: number, script: string): Promise<string> {
  const [listener, client] = [new Redis(port, '127.0.0.1'), new Redis(port, '127.0.0.1')];
  const events: string[] = [];
  listener.on('pmessage', (_, channel, text) => events.push(`${channel.replace('__key', '')} ${text}`));
  await client.flushall();
  await client.config('SET', 'notify-keyspace-events', 'EAnm');
  await listener.psubscribe('*');
  for (const [name = '', ...words] of script.split('; ').map((line) => line.split(' '))) await client.call(name, words);
  await client.config('SET', 'notify-keyspace-events', '');
  await listener.quit();
  await client.quit();
  return `${events.join(', ')}\n`;
}

const answersOf = (port: number, script: string): Promise<string> =>
  script.startsWith('EVENTS ') ? eventsOf(port, script.replace('EVENTS ', '')) : wireAnswers(port, script);

describe('redis', () => {
  it('gives the recorded answers of a real redis-server and redis-cli', async () => {
    if (isRecording) {
      const real = spawn('redis-server', ['--port', '16379', '--bind', '127.0.0.1', '--save', '']);
      onTestFinished(() => void real.kill());
      await vi.waitFor(() => wireAnswers(16379, 'ping'), 40_000);
      const sh = (script: string) =>
        `${execFileSync('sh', ['-c', script.replaceAll('redis-cli', 'redis-cli -p 16379')])}`;
      writeTranscript(
        'images/redis/testdata/redis.txt',
        await play('images/redis/testdata/redis.txt', (script) =>
          script.includes('redis-cli') ? sh(script) : answersOf(16379, script),
        ),
      );
    }
    const { ip, sh } = await start();
    const port = await machinePort(lab, ip, 6379);
    expect(
      await play('images/redis/testdata/redis.txt', (script) =>
        script.includes('redis-cli') ? sh(script) : answersOf(port, script),
      ),
    ).toEqual(readTranscript('images/redis/testdata/redis.txt'));
  });

  it.each([2, 3] as const)('serves node-redis and ioredis with protocol %i', async (protocol) => {
    const port = await machinePort(lab, (await start('--requirepass', 'secret')).ip, 6379);
    const url = `redis://:secret@127.0.0.1:${port}/1`;
    const [one, other] = [await createClient({ url, RESP: protocol }).connect(), new Redis(url)];
    expect(await one.multi().incr('visits').hSet('user', { name: '민수' }).exec()).toEqual([1, 1]);
    expect(await other.hgetall('user')).toEqual({ name: '민수' });
    const waiting = other.blpop('jobs', 0);
    await one.set('short', 'x', { PX: 5 });
    expect([await one.blPop('nothing', 0.02), await one.get('short')]).toEqual([null, null]);
    await one.rPush('jobs', 'first');
    expect(await waiting).toEqual(['jobs', 'first']);
    const heard: string[] = [];
    await one.pSubscribe('news.*', (text) => heard.push(text));
    expect(await other.publish('news.today', 'hello')).toBe(1);
    await expect.poll(() => heard).toEqual(['hello']);
    one.destroy();
    await other.quit();
  });

  it.each([
    ['no', ['1', 'a', '4000000000', '1']],
    ['yes', ['2', 'a', '4000000000', '1']],
  ])('saves when it is stopped. With appendonly %s, a kill leaves %j', async (appends, left) => {
    const { ask, restart } = await start('--appendonly', appends);
    await ask('incr n', 'select 3', 'zadd z inf a', 'expireat z 4000000000', 'sadd s a b', 'spop s');
    await restart('TERM');
    await ask('incr n');
    await restart('KILL');
    expect((await ask('get n', 'select 3', 'zrange z 0 -1', 'expiretime z', 'scard s')).toSpliced(1, 1)).toEqual(left);
  });

  it('has replicas that get old and new data, and take writes only after their promotion', async () => {
    const master = await start('--requirepass', 'x');
    expect(await master.ask('get old', 'auth x', 'set old 1')).toEqual(['NOAUTH Authentication required.', 'OK', 'OK']);
    const replica = await start('--slaveof', master.ip, '6379', '--masterauth', 'x');
    await expect.poll(() => replica.ask('get old')).toEqual(['1']);
    await master.ask('auth x', 'incr old');
    await expect.poll(() => replica.ask('get old')).toEqual(['2']);
    expect(await replica.ask('incr old', 'replicaof no one', 'incr old')).toEqual([
      "READONLY You can't write against a read only replica.",
      'OK',
      '3',
    ]);
  });

  it('removes old keys or refuses new ones when its memory is full', async () => {
    const { ask } = await start('/conf/redis.conf');
    const writes = Array.from({ length: 30 }, (_, index) => `set key${index} value`);
    await ask(...writes);
    expect(await ask('exists key0', 'exists key29')).toEqual(['0', '1']);
    expect((await ask('config set maxmemory-policy noeviction', ...writes)).at(-1)).toBe(
      "OOM command not allowed when used memory > 'maxmemory'.",
    );
  });
});
