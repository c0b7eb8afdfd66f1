import { existsSync } from 'node:fs';
import { readdir, readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import {
  type ClusterProcess,
  startClusterProcess,
} from '../../../../../src/editor/extension/runtime/cluster-process.ts';
import { type OpenLab, openLab } from '../../../../../src/editor/extension/cluster/lab/open-lab.ts';
import { openOrSalvageLab } from '../../../../../src/editor/extension/cluster/lab/salvage-lab.ts';
import { tempVariables } from '../../../../support/portable.ts';
import { buildProgram, type Program } from '../../../../support/program.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

describe('the windows of one lab', { timeout: 60_000 }, () => {
  let program: Program;
  const folder = temporaryFolder();
  const opened: OpenLab[] = [];
  const started: ClusterProcess[] = [];
  let onWaiting: ((holderPid: number) => void) | undefined;

  beforeAll(async () => {
    program = await buildProgram();
    for (const [name, value] of Object.entries(tempVariables(folder))) vi.stubEnv(name, value);
  }, 60_000);
  afterEach(async () => {
    for (const { session } of opened.splice(0)) session.dispose();
    await Promise.all(started.splice(0).map((child) => child.stop()));
  });
  afterAll(() => vi.unstubAllEnvs());

  const optionsOf = (name: string) => ({
    cliPath: program.cliPath,
    dataDir: path.join(folder, name),
    kubeconfigPath: path.join(folder, name, 'kubeconfig'),
    nodes: 1,
    unknownImages: 'error' as const,
    onLog: () => undefined,
  });
  const open = async (name: string): Promise<OpenLab> => {
    const lab = await openLab(optionsOf(name), (child) => {
      started.push(child);
      child.onWaiting((pid) => onWaiting?.(pid));
    });
    opened.push(lab);
    return lab;
  };

  it('share one cluster, also when they open at the same moment', async () => {
    const labs = await Promise.all([open('twins'), open('twins'), open('twins')]);
    const owners = labs.filter(({ owned }) => owned !== undefined);
    expect(owners).toHaveLength(1);
    expect(new Set(labs.map(({ pid }) => pid))).toEqual(new Set([owners[0]?.owned?.pid]));
    expect(new Set(labs.map(({ session }) => session.credentials.server)).size).toBe(1);
  });

  it('wait for a cluster that takes long to start', async () => {
    const [cliPath, resume] = [path.join(folder, 'slow.cjs'), path.join(folder, 'resume')];
    // It stands still from when it has the lock until the file `resume` exists.
    await writeFile(
      cliPath,
      `const { existsSync, statSync } = require('fs');
      setInterval(() => {
        if (statSync(${JSON.stringify(path.join(folder, 'slow', 'lock'))}, { throwIfNoEntry: false })?.size)
          while (!existsSync(${JSON.stringify(resume)})) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20);
      }, 1).unref();
      require(${JSON.stringify(program.cliPath)});`,
    );
    const first = startClusterProcess({ ...optionsOf('slow'), cliPath });
    started.push(first);
    await expect.poll(() => existsSync(path.join(folder, 'slow', 'lock')), { interval: 5 }).toBe(true);
    const second = open('slow');
    await new Promise((resolve) => (onWaiting = resolve));
    await writeFile(resume, '');
    expect(await second).toMatchObject({ pid: first.pid, owned: undefined });
  });

  it('go on with it when the window that ran it closes, and a cluster that ends leaves nothing behind', async () => {
    const first = await open('passed-on');
    const ending = first.owned?.stop();
    const second = await open('passed-on');
    await ending;
    await expect(first.owned?.exited).resolves.toBe('code 0');
    expect(second.owned?.pid).not.toBe(first.pid);
    expect(second.session.credentials.server).toBe(first.session.credentials.server);
    await second.owned?.stop();
    expect(await readdir(path.join(folder, 'passed-on'))).not.toContain('lock');
    expect((await readdir(folder)).filter((name) => name.startsWith('drydock-run-'))).toEqual([]);
  });

  it('are told in the words of the cluster host why it cannot start', async () => {
    const opening = openLab({ ...optionsOf('refused'), nodes: 0 }, (child) => started.push(child));
    await expect(opening).rejects.toThrow('--nodes takes a number from 1 to 5000, not "0"');
  });

  it('open damaged data with what can be read, once the user wants it', async () => {
    await (await open('damaged')).owned?.stop();
    const store = path.join(folder, 'damaged', 'etcd');
    const [name] = (await readdir(store)) as [string];
    const bytes = await readFile(path.join(store, name));
    const middle = bytes.length >> 1;
    bytes.writeUInt8(bytes.readUInt8(middle) ^ 1, middle);
    await writeFile(path.join(store, name), bytes);

    const questions: string[] = [];
    const salvage = (answer: boolean) =>
      openOrSalvageLab(
        optionsOf('damaged'),
        (child) => started.push(child),
        async (damage) => {
          questions.push(damage.report);
          expect(damage.lost).not.toBe('');
          return answer;
        },
      );
    await expect(salvage(false)).rejects.toThrow("The cluster's data is damaged: etcd/");
    const lab = await salvage(true);
    opened.push(lab);
    expect(lab.owned).toBeDefined();
    const question = expect.stringMatching(
      /^etcd\/log-\d+\.v2 is damaged at byte \d+: 1 write is lost \(.+\)$/,
    ) as string;
    expect(questions).toEqual([question, question]);
  });
});
