import { execFile, spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { spawnLab } from '../support/spawned-lab.ts';
import { eventually } from '../control-plane/etcd/wire/served-etcd.ts';
import { buildProgram } from '../support/program.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { needsEtcd, startEtcd } from './etcd-program.ts';

const outputOf = (program: string, args: readonly string[], env: object, input = '') =>
  new Promise<string>((resolve) => {
    const child = execFile(
      program,
      args,
      { env: { ...process.env, ...env }, maxBuffer: 2 ** 28 },
      (error, out, errors) =>
        resolve((error === null ? out : (/^Error: .*/m.exec(errors)?.[0] ?? out + errors)).trim()),
    );
    child.stdin?.on('error', () => undefined).end(input);
  });

/** Starts the program as it is shipped, and returns the real etcdctl with the variables of `drydock etcd-env`. */
async function startLab(count: number) {
  const [program, folder] = [await buildProgram(), temporaryFolder()];
  const data = ['--data-dir', path.join(folder, 'lab')];
  const cluster = await spawnLab(program, folder, [...data, '--nodes', '1', '--control-planes', String(count)]);
  onTestFinished(async () => void (await cluster.stop()));
  const env = JSON.parse(
    await outputOf(process.execPath, [program.cliPath, 'etcd-env', ...data, '--shell', 'json'], {}),
  );
  const endpoints: string[] = env.ETCDCTL_ENDPOINTS.split(',');
  const at = (endpoint: string) => (words: string, input?: string) =>
    outputOf('etcdctl', words.split(' '), { ...env, ETCDCTL_ENDPOINTS: endpoint }, input);
  /** Runs until the test ends. Returns how to get its output so far. */
  const start = (words: string) => {
    const child = spawn('etcdctl', words.split(' '), { env: { ...process.env, ...env } });
    onTestFinished(() => void child.kill('SIGKILL'));
    let output = '';
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (output += chunk));
    return () => output;
  };
  return { folder, endpoints, etcdctl: at(endpoints.join()), at, start };
}

describe.each([1, 3])('the real etcdctl on a lab with %i members', needsEtcd, (count) => {
  it('reads, writes and watches', async () => {
    const { etcdctl, start } = await startLab(count);
    const namespace = JSON.parse(await etcdctl('get /registry/namespaces/default --print-value-only'));
    expect(namespace).toMatchObject({ kind: 'Namespace', metadata: { name: 'default' } });
    const { revision } = JSON.parse(await etcdctl('put note/a 1 -w json')).header;
    const watched = start(`watch note/ --prefix --prev-kv --rev=${revision}`);
    expect(await etcdctl('txn', 'value("note/a") = "1"\n\nput note/b 2\nget note/a\n\n\n')).toBe(
      'SUCCESS\n\nOK\n\nnote/a\n1',
    );
    expect(await etcdctl('get note/ --prefix --order=DESCEND --limit=1')).toBe('note/b\n2');
    expect(await etcdctl('del note/a --prev-kv')).toBe('1\nnote/a\n1');
    expect(await etcdctl(`get note/ --prefix --rev=${revision}`)).toBe('note/a\n1');
    await eventually(() => expect(watched()).toBe('PUT\nnote/a\n1\nPUT\nnote/b\n2\nDELETE\nnote/a\n1\nnote/a\n\n'));

    expect(await etcdctl(`compaction ${revision + 1}`)).toBe(`compacted revision ${revision + 1}`);
    const compacted = 'etcdserver: mvcc: required revision has been compacted';
    expect(await etcdctl(`get note/a --rev=${revision}`)).toBe(`Error: ${compacted}`);
    await eventually(
      (
        (output) => () =>
          expect(output()).toContain(compacted)
      )(start(`watch note/a --rev=${revision}`)),
    );
    expect(await etcdctl('--user=root:secret get note/b')).toBe('note/b\n2'); // it goes on if auth is not enabled
    expect(await etcdctl('user add me --no-password')).toBe('Error: etcdserver: authentication is not enabled');
  });

  it('grants, renews and revokes leases, and sees one end', async () => {
    const { etcdctl } = await startLab(count);
    const grant = async (seconds: number) => (await etcdctl(`lease grant ${seconds}`)).split(' ')[1];
    const id = await grant(600);
    await etcdctl(`put long 1 --lease=${id}`);
    expect(await etcdctl(`lease keep-alive --once ${id}`)).toBe(`lease ${id} keepalived with TTL(600)`);
    expect(await etcdctl(`lease timetolive --keys ${id}`)).toMatch(
      /TTL\(600s\), remaining\(\d+s\), attached keys\(\[long\]\)$/,
    );
    expect(await etcdctl('lease list')).toBe(`found 1 leases\n${id}`);
    expect([await etcdctl(`lease revoke ${id}`), await etcdctl('get long')]).toEqual([`lease ${id} revoked`, '']);
    expect(await etcdctl(`put short 1 --lease=${await grant(10)}`)).toBe('OK');
    await eventually(async () => expect(await etcdctl('get short')).toBe(''));
  });

  it('looks after the members', async () => {
    const { etcdctl, at, endpoints } = await startLab(count);
    const json = async (words: string) => JSON.parse((await etcdctl(`${words} -w json`)).replace(/\d{16,}/g, '"$&"'));
    const hex = (id: string) => BigInt(id).toString(16);
    const names = async () => (await etcdctl('member list')).split('\n').map((line) => line.split(', ')[2]);
    expect(await names()).toEqual(['etcd-1', 'etcd-2', 'etcd-3'].slice(0, count));
    expect((await json('endpoint health --cluster')).map(({ health }: never) => health)).toEqual(
      Array(count).fill(true),
    );
    expect((await etcdctl('defrag')).split('\n')).toEqual(
      endpoints.map((url) => `Finished defragmenting etcd member[${url}]`),
    );
    expect([await etcdctl('alarm list'), await etcdctl('alarm disarm')]).toEqual(['', '']);

    type Status = { Endpoint: string; Status: { leader: string; header: { member_id: string; revision: number } } };
    const all: Status[] = await json('endpoint status');
    const revision = Math.min(...all.map(({ Status }) => Status.header.revision));
    const hashes = (await etcdctl(`endpoint hashkv --rev=${revision}`)).split('\n').map((line) => line.split(', ')[1]);
    expect(hashes).toEqual(Array(count).fill(expect.stringMatching(/^\d+$/)));
    expect(new Set(hashes).size).toBe(1);
    const leader = all.find(({ Status }) => Status.leader === Status.header.member_id) as Status;
    const target = (all.find((one) => one !== leader) ?? leader).Status.header.member_id;
    expect(await at(leader.Endpoint)(`move-leader ${hex(target)}`)).toMatch(/^Leadership transferred from/);
    expect((await json('endpoint status'))[0].Status.leader).toBe(target);

    const add = 'member add etcd-4 --learner --peer-urls=https://127.0.0.1:2380';
    if (count === 1)
      return expect(await etcdctl(add)).toMatch(/^Error: .*kubectl scale controlplane lab --replicas=3$/);
    const id = /^Member +(\w+) added/.exec(await etcdctl(add))?.[1];
    expect(await etcdctl(`--command-timeout=60s member promote ${id}`)).toMatch(/^Member +\w+ promoted/);
    await eventually(async () => expect((await json('endpoint health --cluster')).length).toBe(4));
    expect(await etcdctl(`member remove ${id}`)).toMatch(/^Member +\w+ removed/);
    expect(await names()).toHaveLength(3);
  });

  it('saves a snapshot that a real etcd starts from, and mirrors keys to it', async () => {
    const { etcdctl, at, endpoints, folder, start } = await startLab(count);
    const [file, data] = [path.join(folder, 'lab.db'), path.join(folder, 'restored')];
    await etcdctl('put note/a 1');
    expect(await at(endpoints[0] as string)(`snapshot save ${file}`)).toBe(`Snapshot saved at ${file}`);
    expect(JSON.parse(await etcdctl(`snapshot status ${file} -w json`)).totalSize).toBe(readFileSync(file).length - 32);
    await etcdctl(`snapshot restore ${file} --data-dir=${data}`);
    const real = await startEtcd(data);
    const roles = 'get /registry/clusterroles/ --prefix';
    expect([real('get note/a'), real(roles).trim()]).toEqual(['note/a\n1\n', await etcdctl(roles)]);
    start(`make-mirror --prefix=note/ --dest-prefix=copy/ ${real.url}`);
    await eventually(() => expect(real('get copy/a')).toBe('copy/a\n1\n'));
    await etcdctl('put note/b 2');
    await eventually(() => expect(real('get copy/b')).toBe('copy/b\n2\n'));
  });

  it('answers the load of check perf without an error', async () => {
    const { etcdctl } = await startLab(count);
    const report = await etcdctl('check perf');
    expect(report).toMatch(/Throughput.* [1-9]\d* writes\/s/);
    expect(report).not.toMatch(/error/i);
  });
});
