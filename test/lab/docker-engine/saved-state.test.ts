// @module-tag core
import { expect, it } from 'vitest';
import { decodeText, encodeText } from '../../../src/base/index.ts';
import { parseImageReference } from '../../../src/formats/index.ts';
import { pullImage } from '../../../src/lab/docker-engine/images/pull-and-push.ts';
import { loadEngine } from '../../../src/lab/docker-engine/index.ts';
import { createRequest } from '../../../src/lab/docker-engine/run-config.ts';
import { createSimulatedWorld } from '../../../src/platform/simulated/index.ts';

/** An engine in virtual time, whose container `app` runs this script. */
async function runScript(script: string, Binds: readonly string[] = []) {
  const world = createSimulatedWorld(1);
  const { clock, disk } = world;
  const settle = async <T>(work: Promise<T>): Promise<T> => {
    let isSettled = false;
    void Promise.allSettled([work]).then(() => (isSettled = true));
    while (!isSettled) await clock.advance(1);
    return work;
  };
  const openFolder = () => Promise.reject(new Error('no folders'));
  const open = () => settle(loadEngine({ world, runtime: {}, openFolder, async sleep() {}, log() {} }));
  let engine = await open();
  const image = await settle(pullImage(engine, parseImageReference('busybox'), async () => undefined));
  const request = createRequest(
    { Image: 'busybox', Cmd: ['sh', '-c', script], AttachStdout: true, HostConfig: { Binds } },
    '',
  );
  await settle(engine.containers.create('app', request, image));
  const app = () => engine.containers.get('app');
  await settle(app().start());
  return {
    clock,
    disk,
    logPath: `layers/${app().id}.log`,
    start: () => settle(app().start()),
    remove: () => settle(engine.containers.remove(app(), { force: true, volumes: true })),
    close: () => settle(engine.containers.close()),
    readFile: (path: string) => settle(app().withFiles(async (files) => decodeText(files.readFile(path)))),
    /** Without `close` before it, this is the start after a kill. */
    async reopen() {
      engine = await open();
    },
    async readLog(timestamps = false) {
      const reader = app().log.read({ follow: false, timestamps }, (stream, bytes) =>
        stream === 'stderr' ? encodeText(`! ${decodeText(bytes)}`) : bytes,
      );
      let text = '';
      for (let chunk = await reader.read(); chunk; chunk = await reader.read()) text += decodeText(chunk);
      return text;
    },
  };
}

it('writes the file of a volume again at the stop, if it was deleted meanwhile', async () => {
  const lab = await runScript('echo precious > /data/note', ['data:/data']);
  await lab.clock.advance(1000);
  await lab.disk.remove('volumes');
  await lab.close();
  await lab.reopen();
  expect(await lab.readFile('/data/note')).toBe('precious\n');
});

it.each([
  ['has ended', 'printf end', 'end'],
  ['still runs', 'sleep 1d', ''],
])('keeps the log of a container that %s, with its streams and times', async (_, rest, end) => {
  const lab = await runScript(`echo 안녕; sleep 1; echo bad >&2; ${rest}`);
  await lab.clock.advance(1500);
  const before = await lab.readLog(true);
  await lab.reopen();
  expect([await lab.readLog(), await lab.readLog(true)]).toEqual([`안녕\n! bad\n${end}`, before]);
  await lab.remove();
  expect(await lab.disk.list('layers')).toEqual([]);
});

it.each([
  ['at once', 'seq 200000'],
  ['bit by bit', 'for i in $(seq 0 19); do seq $((i * 10000 + 1)) $((i * 10000 + 10000)); sleep 1; done'],
])('keeps only the end of a long log that is written %s', async (_, script) => {
  const lab = await runScript(script);
  await lab.clock.advance(30_000);
  const whole = await lab.readLog();
  await lab.reopen();
  const kept = await lab.readLog();
  expect(whole.endsWith(`\n${kept}`)).toBe(true);
  expect(kept.length).toBeGreaterThan(250 * 1024);
  expect((await lab.disk.read(lab.logPath))?.length).toBeLessThanOrEqual(1024 * 1024);
});

it('continues a log whose last record is torn', async () => {
  const lab = await runScript('echo run');
  await lab.clock.advance(1000);
  await (await lab.disk.openAppend(lab.logPath)).append(encodeText('17 stdout aGkK'));
  await lab.reopen();
  await lab.start();
  await lab.clock.advance(1000);
  await lab.reopen();
  expect(await lab.readLog()).toBe('run\nrun\n');
});

it.each(['/note', '/data/note'])('keeps each line of %s that was not refused on a full disk', async (path) => {
  const line = 'x'.repeat(5000);
  const script = `n=0; while echo ${line} >>${path}; do n=$((n+1)); sleep 0.1; done 2>/dev/null; echo $n`;
  const lab = await runScript(script, ['data:/data']);
  await lab.clock.advance(7150);
  lab.disk.fill();
  await lab.clock.advance(20_000);
  const log = await lab.readLog();
  expect(log).toMatch(/^\d+\n/);
  const count = Number.parseInt(log, 10);
  await lab.close();
  await lab.reopen();
  expect(await lab.readLog()).toBe(log);
  expect(count).toBeGreaterThan(70);
  expect((await lab.readFile(path)).length).toBe(count * (line.length + 1));
});

/** Even the reserved room is gone. */
async function writeOnFullDisk(path: string) {
  const lab = await runScript(`echo mine >${path}; sleep 0.1; sync; echo $?`, ['data:/data']);
  await lab.clock.advance(50);
  lab.disk.capacityBytes = 0;
  await lab.clock.advance(20_000);
  return lab;
}

it.each([
  ['/note', 'container app'],
  ['/data/note', 'volume data'],
])('fails the sync and the stop if %s does not fit on the disk', async (path, owner) => {
  const lab = await writeOnFullDisk(path);
  expect(await lab.readLog()).toMatch(/^! sync: .*No space left on device\n1\n/);
  await expect(lab.close()).rejects.toThrow(new RegExp(`are lost .*${owner}.*no space left`));
});

it('holds the files and the log of an ended container until the disk has room', async () => {
  const lab = await writeOnFullDisk('/note');
  const log = await lab.readLog();
  lab.disk.capacityBytes = Number.POSITIVE_INFINITY;
  await lab.clock.advance(6000);
  await lab.reopen();
  expect([await lab.readFile('/note'), await lab.readLog()]).toEqual(['mine\n', log]);
});

it('uses the held files at once, and does not save them after the removal', async () => {
  const lab = await writeOnFullDisk('/note');
  lab.disk.capacityBytes = Number.POSITIVE_INFINITY;
  expect(await lab.readFile('/note')).toBe('mine\n');
  await lab.remove();
  await lab.close();
  expect(await lab.disk.list('layers')).toEqual([]);
});
