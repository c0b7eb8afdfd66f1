import { once } from 'node:events';
import fs from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { afterAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { TerminalProcess } from '../../../scripts/bench/terminal-process.ts';
import { spawnLab } from '../../support/spawned-lab.ts';
import { buildProgram, sharedCacheFolder } from '../../support/program.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

let requests: string[] = [];
const production = createServer((request, response) => {
  requests.push(`${request.method} ${request.url}`);
  response.end('{}');
}).listen(0, '127.0.0.1');
await once(production, 'listening');
const server = `http://127.0.0.1:${(production.address() as AddressInfo).port}`;

const program = await buildProgram();
const folder = temporaryFolder();
const labFolder = path.join(folder, 'lab');
const cluster = await spawnLab(program, folder, ['--data-dir', labFolder, '--nodes', '1']);
const place = { workspaceFolders: [folder], kubeconfig: cluster.kubeconfig };
const openTerminal = () =>
  new TerminalProcess(
    program.cliPath,
    { settings: { labFolder, ownFolder: path.join(folder, 'own'), language: 'en' }, place, isTrusted: true },
    { PATH: '', HOME: folder, XDG_CACHE_HOME: sharedCacheFolder },
  );
const terminal = openTerminal();
await terminal.next('prompt');
await terminal.run(
  `kubectl config set-cluster prod --server=${server}; kubectl config set-context prod --cluster=prod; kubectl config use-context prod`,
);
const switched = fs.readFileSync(cluster.kubeconfig);

beforeEach(() => {
  requests = [];
  fs.writeFileSync(cluster.kubeconfig, switched);
});
afterAll(async () => {
  await Promise.all([terminal.close(), cluster.stop()]);
  production.close();
});

const remove = 'kubectl delete --raw /a';

/** Types a command, and answers each question. Resolves with the number of questions. */
async function type(command: string, answer = '\r'): Promise<number> {
  let questions = 0;
  const onOutput = ({ text }: { text: string }) => text.includes('[y/N]') && ++questions && terminal.type(answer);
  terminal.on('output', onOutput).type(`${command}\r`);
  await terminal.next('ended');
  terminal.off('output', onOutput);
  return questions;
}

/** Starts `kubectl proxy` in a second terminal, as a lesson does. */
async function startProxy(context: string) {
  const other = openTerminal();
  onTestFinished(() => other.close());
  other.type(`kubectl proxy --port 0 --context ${context}\r`);
  await other.shows('Starting to serve');
  return { other, port: Number(/127\.0\.0\.1:(\d+)/.exec(other.output())?.[1]) };
}

describe('outside lessons', () => {
  it.each([
    [remove, '\r', 1, []],
    [remove, '\x03', 1, []],
    [remove, '네\r', 1, ['DELETE /a']],
    [remove, 'ㅇ\r', 1, []],
    [`${remove}; ${remove}`, 'y\r', 1, ['DELETE /a', 'DELETE /a']],
    ['echo y | kubectl create --raw /a -f - &> /dev/null', 'n\r', 1, []],
    ['echo /a /b | xargs -n1 -P2 kubectl delete --raw', 'n\r', 1, []],
    [`(${remove})`, 'n\r', 1, []],
    [`${remove} & wait`, '', 0, []],
    ['kubectl get --raw /a', '', 0, ['GET /a']],
    [`${remove} --context prod`, '', 0, ['DELETE /a']],
    [`${remove} --kubeconfig ~/.kube/config`, '', 0, ['DELETE /a']],
  ])('%s, answered with %j', async (command, answer, questions, sent) => {
    expect([await type(command, answer), requests]).toEqual([questions, sent]);
  });

  it.each(['', '#!/bin/sh', '#!/usr/bin/env bash'])('a script that starts with "%s" does not ask', async (line) => {
    fs.writeFileSync(path.join(folder, 'a.sh'), `${line}\n${remove}\n`, { mode: 0o755 });
    expect([await type('./a.sh'), requests]).toEqual([0, ['DELETE /a']]);
  });

  it.each(['bash -lc', 'sh -e -c', 'bash -eo pipefail -c', 'bash -l <<<', 'bash -s a <<<'])(
    '%s is no script, and asks',
    async (shell) => {
      expect([await type(`${shell} '${remove}'`), requests]).toEqual([1, []]);
    },
  );

  it('takes no line that was typed ahead as the answer', async () => {
    let commands = 0;
    terminal.on('ended', () => commands++).type(`${remove}\ry\r`);
    await expect.poll(() => commands).toBe(2);
    expect(requests).toEqual([]);
  });

  it('ssh and restore use the lab', async () => {
    expect(await terminal.run('ssh node-1 hostname')).toBe('node-1\n');
    await type('drydock restore --revision 2 --dry-run');
    expect(requests).toEqual([]);
  });

  it('knows the lab by its CA under any name, and shows only another cluster in the prompt', async () => {
    const renamed = switched.toString().replaceAll(': drydock', ': mine').replaceAll(': prod', ': drydock');
    fs.writeFileSync(cluster.kubeconfig, renamed);
    expect(await type(remove)).toBe(1);
    await terminal.shows('[not the lab: drydock]');
    expect(await type(`kubectl config use-context mine; ${remove}`)).toBe(0);
    expect(await terminal.run('echo "$DRYDOCK_CLUSTER"')).toBe('\n');
  });
});

describe('in a lesson', () => {
  beforeEach(() => terminal.send({ type: 'enter', place: { ...place, lesson: { id: 'a', folder } } }));

  it.each([remove, 'kubectl get pods --context prod', 'helm uninstall a'])('Run sends nothing: %s', async (command) => {
    expect(await terminal.run(command)).toContain("A lesson's commands run only in the lab");
    expect(requests).toEqual([]);
  });

  it.each(['Ctrl-C', 'a crash'])("Run goes through the lab's kubectl proxy, until %s ends it", async (end) => {
    const { other, port } = await startProxy('drydock');
    const get = (host: string) => terminal.run(`kubectl get nodes -o name --server http://${host}:${port}`);
    expect([await get('127.0.0.1'), await get('localhost')]).toEqual(['node/node-1\n', 'node/node-1\n']);
    if (end === 'Ctrl-C') other.type('\x03');
    else other.child.kill('SIGKILL');
    await (end === 'Ctrl-C' ? other.next('ended') : once(other.child, 'close'));
    const successor = createServer((...exchange) => production.emit('request', ...exchange));
    onTestFinished(() => void successor.close());
    await once(successor.listen(port, '127.0.0.1'), 'listening');
    expect([await get('127.0.0.1'), requests]).toEqual([expect.stringContaining('run only in the lab'), []]);
  });

  it("Run does not go through another cluster's kubectl proxy", async () => {
    const url = `http://127.0.0.1:${(await startProxy('prod')).port}`;
    expect([await terminal.run(`${remove} --server ${url}`), requests]).toEqual([
      expect.stringContaining(`${url} is neither the lab nor`),
      [],
    ]);
  });

  it('Run reads a backslash as bash does, and the same line is corrected when it is typed', async () => {
    await terminal.run('mkdir dir; echo bash > dirfile');
    expect(await terminal.run('cat dir\\file')).toBe('bash\n');
    await type('cat dir\\file');
    expect(terminal.output()).toContain('Try this instead: cat dir/file\n');
  });

  it('a script asks', async () => {
    expect([await type(`echo '${remove}' > b.sh; bash b.sh`), requests]).toEqual([1, []]);
  });

  it('Run keeps a KUBECONFIG for the lab, and reaches the lab without its CA', async () => {
    await type('kubectl config use-context drydock; cp $KUBECONFIG /tmp/alice; old=$KUBECONFIG; KUBECONFIG=/tmp/alice');
    const said = await terminal.run('echo $KUBECONFIG; kubectl get nodes -o name --insecure-skip-tls-verify');
    await type('KUBECONFIG=$old');
    expect(said).toBe('/tmp/alice\nnode/node-1\n');
  });

  it('Run takes back an exported KUBECONFIG', async () => {
    await type('cp $KUBECONFIG /tmp/prod; kubectl config use-context drydock; export KUBECONFIG=/tmp/prod');
    expect(await terminal.run('kubectl get nodes -o name')).toBe('node/node-1\n');
  });
});

it('runs a project in the lab, whatever the context and KUBECONFIG say', async () => {
  fs.mkdirSync(path.join(folder, 'app'));
  fs.writeFileSync(
    path.join(folder, 'app', 'words.yaml'),
    'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: words }\n',
  );
  expect(await terminal.run('KUBECONFIG=/tmp/none drydock run app/words.yaml')).toContain('configmap/words created');
  expect(await terminal.run('drydock __complete run --pr')).toContain('--prune');
  expect(requests).toEqual([]);
});
