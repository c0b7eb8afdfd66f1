import { chmodSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { rowsOf, sizeText } from '../../../src/tools/etcdctl/output.ts';
import { openMembers } from '../../../src/control-plane/etcd/raft/index.ts';
import { runEtcdctl } from '../../../src/tools/etcdctl/run-etcdctl.ts';
import { createNodeMachine } from '../../../src/tools/shared/index.ts';
import { realClock, realRandom } from '../../../src/platform/real/index.ts';
import { machineWith } from '../docker/machine-with.ts';
import { asCp949, savedForms } from '../../saved-forms.ts';
import { eventually, serveEtcd } from '../../control-plane/etcd/wire/served-etcd.ts';
import { formatTranscript } from '../kubectl/transcript.ts';
import { ours, play, type Start, transcripts } from './play.ts';
import { needsPosix } from '../../support/needs.ts';

/** A loaded machine must not run into the time limit of a command. */
const patient = { ETCDCTL_COMMAND_TIMEOUT: '60s' };
const labHint =
  "To reach the lab's etcd, leave out --endpoints, --cacert, --cert and --key. This etcdctl knows the lab's address and certificates.";

/** A lab's folder with its etcd, and a terminal for it. */
async function openLab(...members: Parameters<typeof serveEtcd>) {
  const etcd = await serveEtcd(...members);
  const { folder } = etcd;
  writeFileSync(path.join(folder, 'lock'), String(process.pid));
  const env = { ...patient, DRYDOCK_LAB: folder };
  const run = async (line: string, variables = {}) => {
    let output = '';
    const print = (text: string) => (output += text) !== undefined;
    const exitCode = await ours({ args: line.split(' '), cwd: folder, env: { ...env, ...variables }, print });
    return `${output}[exit ${exitCode}]`;
  };
  return { ...etcd, env, run };
}

describe('our etcdctl on our etcd', () => {
  it.each(transcripts)('prints what the real one prints on a real etcd: $name', async ({ exchanges }) => {
    const { folder, env } = await openLab();
    const printed = formatTranscript('', await play(ours, exchanges, { cwd: folder, env }));
    expect(printed.replaceAll('etcd-1', 'default')).toBe(formatTranscript('', exchanges));
  });

  it('refuses an object whose number the API server would round', async () => {
    const { run } = await openLab();
    const value = '{"id":9007199254740993}';
    expect(await run(`put /registry/a ${value}`)).toMatch(/would round the number 9007199254740993, .*\[exit 3]$/s);
    expect(await run('get /registry/a')).toBe('[exit 0]');
    expect(await run(`put a ${value}`)).toBe('OK\n[exit 0]');
    expect(await run('put /registry/a no-json-9007199254740993')).toBe('OK\n[exit 0]');
  });

  it('reads a transaction however it was saved, and names pasted characters', async () => {
    const { folder, env, run } = await openLab();
    const txn = async (input: Uint8Array) => {
      const machine = machineWith({ '-': input });
      const { files, connect, clock } = createNodeMachine();
      await runEtcdctl({ ...machine, files, connect, clock, environment: env, workingFolder: folder }, ['txn']);
      return machine.printed.output + machine.printed.errors;
    };
    for (const save of Object.values(savedForms))
      expect(await txn(save('\nput a 가게\u00a01\nget a\n\n\n'))).toBe('SUCCESS\n\nOK\n\na\n가게\u00a01\n');
    expect(await txn(asCp949('\nput a 가게\n\n\n'))).toMatch(/^Error: the input: line 2: This is not UTF-8 text/);
    expect(await txn(Buffer.from('\nput\u00a0a 1\n\n\n'))).toMatch(
      /^Error: invalid txn request: put\\u00a0a 1\nhint: line 2 of the input has a no-break space.*\n$/,
    );
    expect(await run('get a b \u2013prefix --nothing')).toMatch(
      /\nhint: the argument "–prefix" has a long dash.*\n\[exit 1]$/,
    );
  });

  it('draws tables and sizes as the real one does', () => {
    expect(rowsOf(['HASH', 'REVISION', 'TOOK'], [['a2186855', 9, '12.206768ms']]).table).toEqual([
      '+----------+----------+-------------+',
      '|   HASH   | REVISION |    TOOK     |',
      '+----------+----------+-------------+',
      '| a2186855 |        9 | 12.206768ms |',
      '+----------+----------+-------------+',
    ]);
    expect([9, 999, 20_480, 1_462_272].map(sizeText)).toEqual(['9 B', '999 B', '20 kB', '1.5 MB']);
  });

  it('goes on with another member when one stops, and a watch loses nothing', async () => {
    const members = await openMembers({ count: 3, clock: realClock, random: realRandom });
    const { folder, env, run, tellChange } = await openLab(members);
    await eventually(async () => expect(await run('put k 0')).toBe('OK\n[exit 0]'));
    const trouble = async (name: string, wish: Parameters<typeof members.setTrouble>[1]) => {
      await members.setTrouble(name, wish);
      tellChange();
    };
    let watched = '';
    const watch = (print: Start['print']) => ours({ args: ['watch', 'k', '--rev=1'], cwd: folder, env, print });
    const watching = watch((text) => !(watched += text).includes('DELETE'));
    await eventually(() => expect(watched).not.toBe(''));
    // Each of them stops once, so the watch has to move.
    for (const name of ['etcd-1', 'etcd-2', 'etcd-3']) {
      await trouble(name, { state: 'Stopped' });
      await eventually(async () => expect(await run(`put k ${name}`)).toBe('OK\n[exit 0]'));
      await trouble(name, {});
    }
    await eventually(async () => expect(await run('del k')).toBe('0\n[exit 0]'));
    await watching;
    // A put that has failed may have been done too, so a value may come twice. Only the history knows.
    let history = '';
    await watch((text) => !(history += text).includes('DELETE'));
    expect(watched).toBe(history);
    expect(watched).toContain('etcd-3');
  }, 120_000);

  it('says that the lab is not running', async () => {
    const { folder, run } = await openLab();
    expect(await run('get a', { DRYDOCK_LAB: path.join(folder, 'other') })).toBe(
      `Error: The lab is not running: no process uses ${path.join(folder, 'other')}.\nStart it with "Drydock: Start Cluster" in the editor. Without the editor, run: drydock up\nIf it runs in another folder, set DRYDOCK_LAB to that folder.\n[exit 1]`,
    );
  });

  it("helps with a command from a tutorial, and gives the lab's certificates to its own members", async () => {
    const { run, variables } = await openLab();
    expect(await run('--endpoints=https://127.0.0.1:2379 --cacert=/none/kubernetes/ca.crt get a')).toBe(
      `Error: open /none/kubernetes/ca.crt: no such file or directory\n${labHint}\n[exit 128]`,
    );
    expect(await run(`put a 1 --endpoints ${variables().ETCDCTL_ENDPOINTS}`)).toBe('OK\n[exit 0]');
    expect(await run('get a --endpoints=127.0.0.1:1 --command-timeout=1ms')).toMatch(
      /^Error: context deadline exceeded\n/,
    );
  });

  it("takes a command's own flags before its name, and unique beginnings of names", async () => {
    const { run, variables } = await openLab();
    await run('snapshot save s.db');
    for (const line of ['--data-dir d1 snapshot restore s.db', 'snapshot --data-dir d2 restore s.db'])
      expect(await run(line)).toMatch(/ d\d\n\[exit 0\]$/);
    const bracketed = variables().ETCDCTL_ENDPOINTS.replace('127.0.0.1', '[127.0.0.1]');
    expect(await run(`put a 1 --endpoints=${bracketed}`)).toBe('OK\n[exit 0]');
    expect(await run('compact 2')).toBe('compacted revision 2\n[exit 0]');
    expect(await run('endpoint --cluster stat')).toMatch(/^https:.*, true, false, /);
    expect(await run('m list')).toMatch(/^Error: unknown command "m"/);
  });

  it('says that the lab has started a new member itself', async () => {
    const { run } = await openLab(await openMembers({ count: 3, clock: realClock, random: realRandom }));
    await eventually(async () => expect(await run('put k 0')).toBe('OK\n[exit 0]'));
    expect(await run('member add new --learner --peer-urls=https://10.0.0.4:2380')).toContain(
      'The lab has started this member itself, as etcd-4.',
    );
  });

  it('takes a flag before its variable', async () => {
    const { run } = await openLab();
    expect(await run('alarm list', { ETCDCTL_WRITE_OUT: 'json' })).toBe('{}\n[exit 0]');
    expect(await run('alarm list -w simple', { ETCDCTL_WRITE_OUT: 'json' })).toBe('[exit 0]');
  });

  it('names what it lacks, and what was mistyped', async () => {
    const { run } = await openLab();
    const firstLines = ['check perf', 'get a --user=root', 'get a -w fields', 'gte a', 'get --prefx', 'help lease'].map(
      async (line) => (await run(line)).split('\n').filter(Boolean).slice(0, 2).join(' ').slice(0, 70),
    );
    expect(await Promise.all(firstLines)).toEqual([
      "Error: Drydock's built-in etcdctl does not have 'etcdctl check' Instal",
      "Error: Drydock's built-in etcdctl does not have --user Install the rea",
      "Error: Drydock's built-in etcdctl does not have -w fields, only simple",
      'Error: unknown command "gte" for "etcdctl" Did you mean this?',
      "Error: unknown flag: --prefx Run 'etcdctl get --help' for usage.",
      "NAME:   lease - Drydock's built-in client for etcd. Without --endpoint",
    ]);
  });

  it('unpacks a snapshot, says that the lab is not restored by this, and refuses a damaged one', async () => {
    const { folder, run } = await openLab();
    await run('snapshot save s.db');
    const snapshot = readFileSync(path.join(folder, 's.db'));
    expect(await run('snapshot restore s.db --data-dir new')).toMatch(
      /\nThe running lab has not changed\..* new\n\[exit 0\]$/,
    );
    expect(readFileSync(path.join(folder, 'new/member/snap/db')).equals(snapshot.subarray(0, -32))).toBe(true);
    expect(await run('snapshot restore s.db --name a --data-dir a --initial-cluster b=http://b:2380')).toMatch(
      /--initial-cluster .*own members.*\n.*--name .*own members/,
    );
    writeFileSync(path.join(folder, 's.db'), snapshot.fill(7, 9000, 9001));
    expect(await run('snapshot restore s.db')).toMatch(
      /^Error: expected sha256 \[[\d ]+\], got \[[\d ]+\]\n\[exit 1\]$/,
    );
  });

  it('gives an installed one only the variables whose flags are missing', needsPosix, async () => {
    const { folder, run, variables } = await openLab();
    const program = path.join(folder, 'installed');
    writeFileSync(program, `#!/bin/sh\necho "$* $ETCDCTL_ENDPOINTS $ETCDCTL_KEY" >> '${folder}/seen'\nexit 3`);
    chmodSync(program, 0o755);
    const { ETCDCTL_ENDPOINTS: endpoint, ETCDCTL_KEY: key } = variables();
    for (const line of ['get a', `get --endpoints ${endpoint}`, 'get --endpoints=other:1'])
      expect(await run(line, { DRYDOCK_ETCDCTL: program })).toBe('[exit 3]');
    expect(readFileSync(path.join(folder, 'seen'), 'utf8')).toBe(
      `get a ${endpoint} ${key}\nget --endpoints ${endpoint}  ${key}\nget --endpoints=other:1  \n`,
    );

    // Without the lab, it would ask whatever listens on etcd's usual port.
    const runsWithoutLab = async (line: string) =>
      (await run(line, { DRYDOCK_ETCDCTL: program, DRYDOCK_LAB: path.join(folder, 'none') })) === '[exit 3]';
    for (const line of ['version', '-w json snapshot status s.db', 'put --help', 'help put'])
      expect([line, await runsWithoutLab(line)]).toEqual([line, true]);
    for (const line of ['put version 2', 'del help', 'put -- a -h', 'put snapshot status'])
      expect([line, await runsWithoutLab(line)]).toEqual([line, false]);
  });
});
