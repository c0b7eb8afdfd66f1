import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { readBackup, statusOfBackup } from '../../src/control-plane/etcd/backup/index.ts';
import { spawnLab } from '../support/spawned-lab.ts';
import { fileOf, noPause, plain, sampleContents } from '../control-plane/etcd/backup-samples.ts';
import { buildProgram } from '../support/program.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { etcdctl, needsEtcd, startEtcd } from './etcd-program.ts';

const statusOf = (file: string) => JSON.parse(etcdctl(['snapshot', 'status', file, '-w', 'json']));

function served(run: (words: string) => string) {
  const { header, kvs } = JSON.parse(run('get  --prefix -w json'));
  const items = kvs.map((item: Record<string, string>) => ({
    key: atob(item.key as string),
    value: atob(item.value ?? ''),
    createRevision: item.create_revision,
    modRevision: item.mod_revision,
    version: item.version,
  }));
  return { revision: header.revision, items };
}

describe('snapshot files and the real etcd', needsEtcd, () => {
  it('etcdctl restores ours, and etcd serves it', async () => {
    const folder = temporaryFolder();
    const [file, data] = [path.join(folder, 'ours.db'), path.join(folder, 'data')];
    const contents = sampleContents(30_000);
    writeFileSync(file, await fileOf(contents));
    expect(statusOfBackup(readFileSync(file))).toEqual(statusOf(file));
    etcdctl(['snapshot', 'restore', file, `--data-dir=${data}`]);
    expect(plain(await readBackup(readFileSync(path.join(data, 'member/snap/db')), noPause))).toEqual(plain(contents));

    const run = await startEtcd(data);
    const items = plain(contents).items.map(({ lease, ...item }) => item);
    expect(served(run)).toEqual({ revision: contents.revision, items });
    run('lease revoke 7000000000000001');
    expect(run('get /k/000003')).toBe('');
    expect(run('del /k/0 --prefix')).toBe('29999\n');
    run('defrag');
  });

  it('we read a real one. UPDATE=1 records it for the short tests', async () => {
    const folder = temporaryFolder();
    const run = await startEtcd(path.join(folder, 'data'));
    const puts = (round: number) => Array.from({ length: 100 }, (_, index) => `put k${index} v${round}\n`).join('');
    for (const round of [1, 2, 3]) run('txn', `\n${puts(round)}\n\n`);
    run('compaction 3 --physical');
    run('put long', 'long '.repeat(4000));
    run(`put leased yes --lease=${run('lease grant 600').split(' ')[1]}`);
    run('del k1 --prefix');
    run('put k10 again');
    run('del k2');
    const file = path.join(folder, 'real.db');
    run(`snapshot save ${file}`);

    const bytes = readFileSync(file);
    const said = { status: statusOf(file), ...served(run) };
    const { revision, items } = plain(await readBackup(bytes, noPause));
    expect({ status: statusOfBackup(bytes), revision, items: items.map(({ lease, ...item }) => item) }).toEqual(said);
    if (process.env.UPDATE !== '1') return;
    writeFileSync('test/control-plane/etcd/testdata/real-snapshot.db.gz', gzipSync(bytes));
    writeFileSync('test/control-plane/etcd/testdata/real-snapshot.json.gz', gzipSync(JSON.stringify(said)));
  });

  it('a lab is saved and restored with the real etcdctl: while it runs, and at the start of other labs', async () => {
    const [folder, program] = [temporaryFolder(), await buildProgram()];
    const [file, data] = [path.join(folder, 'lab.db'), path.join(folder, 'restored')];
    const up = async (name: string, ...flags: string[]) => {
      const lab = path.join(folder, name);
      const cluster = await spawnLab(program, folder, ['--data-dir', lab, ...flags]);
      onTestFinished(async () => void (await cluster.stop()));
      const env = { HOME: folder, DRYDOCK_KUBECONFIG: cluster.kubeconfig, DRYDOCK_LAB: lab };
      return (words: string) =>
        execFileSync(process.execPath, [program.cliPath, ...words.split(' ')], {
          env,
          encoding: 'utf8',
          stdio: 'pipe',
        });
    };
    const shop = async (drydock: (words: string) => string) => {
      await vi.waitFor(() => drydock('kubectl wait pod/web --for=condition=Ready'), 60_000);
      return drydock('kubectl get pod/web secret/key -o jsonpath={.items[*].metadata.uid}');
    };
    const first = await up('first');
    first('kubectl run web --image=nginx');
    first('kubectl create secret generic key');
    // More than a usual request may have.
    writeFileSync(path.join(folder, 'large'), 'x'.repeat(900_000));
    for (const name of 'abcde') first(`kubectl create configmap ${name} --from-file=${path.join(folder, 'large')}`);
    const uids = await shop(first);
    const door = JSON.parse(first(`etcd-env --shell json --data-dir ${path.join(folder, 'first')}`));
    execFileSync('etcdctl', ['snapshot', 'save', file], { env: { ...process.env, ...door }, stdio: 'pipe' });
    etcdctl(['snapshot', 'restore', file, `--data-dir=${data}`]);

    for (const count of [1, 3]) {
      first(`kubectl scale controlplane lab --replicas=${count}`);
      first(`kubectl wait controlplane/lab --for=jsonpath={.status.readyReplicas}=${count}`);
      first('kubectl delete pod/web secret/key configmap/a configmap/b configmap/c');
      expect(first(`restore ${count === 1 ? file : data}`)).toMatch(
        /^created: 5\n[^]*To go back: drydock restore --revision \d+\n$/,
      );
      expect(await shop(first)).toBe(uids);
    }
    expect(await shop(await up('second', '--restore', file))).toBe(uids);
    expect(await shop(await up('third', '--restore', data, '--control-planes', '3'))).toBe(uids);
    await expect(up('fourth', '--restore', path.join(folder, 'large'))).rejects.toThrow(
      /with 1: .*not a snapshot of etcd\n$/,
    );
    expect(await shop(await up('fourth', '--restore', file))).toBe(uids);
  });
});
