import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, expect, it, onTestFinished, vi } from 'vitest';
import { Emitter, inEnglish } from '../../../src/base/index.ts';
import { runCommand } from '../../../src/project/run/index.ts';
import { createNodeMachine, type Machine } from '../../../src/tools/shared/index.ts';
import { startLabInProcess } from '../../support/in-process-lab.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

vi.setConfig({ testTimeout: 60_000, hookTimeout: 90_000 });
const home = temporaryFolder();
const lab = await startLabInProcess(path.join(home, 'lab'));
afterAll(() => lab.stop());
await lab.ready;
const kubeconfig = path.join(home, 'kubeconfig');
writeFileSync(kubeconfig, lab.kubeconfig);

/** It prints its word, and is ready after a delay. */
const app = (name: string, word: string, delaySeconds = 0) => `apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec:
      terminationGracePeriodSeconds: 0
      containers:
      - name: main
        image: busybox
        command: [sh, -c, 'echo says ${word}; sleep 1000']
        readinessProbe: {exec: {command: ['true']}, periodSeconds: 1, initialDelaySeconds: ${delaySeconds}}
`;

/**
 * Starts `drydock run --watch` in a new folder with these files, and in a namespace of that name. With `user`, it is
 * typed without a path at a terminal in that subfolder.
 */
function watch(
  name: string,
  texts: Readonly<Record<string, string>>,
  onOutput = (_: string): void => undefined,
  user?: { readonly subfolder: string; readonly types: string },
) {
  const folder = path.join(home, name);
  const write = (file: string, text: string) => {
    mkdirSync(path.dirname(path.join(folder, file)), { recursive: true });
    writeFileSync(path.join(folder, file), text);
  };
  for (const [file, text] of Object.entries(texts)) write(file, text);

  let printed = '';
  const interrupts = new Emitter<void>();
  const real = createNodeMachine(path.join(folder, user?.subfolder ?? ''));
  const output = {
    isTerminal: user !== undefined,
    columns: 80,
    rows: 24,
    t: inEnglish,
    onResize: new Emitter<void>().event,
    async write(text: string | Uint8Array) {
      printed += text;
      onOutput(String(text));
    },
  };
  const environment = { HOME: home, DRYDOCK_KUBECONFIG: kubeconfig };
  const network = { isDown: false };
  const connect: Machine['connect'] = (server) => {
    const client = real.connect(server);
    return {
      ...client,
      send: (request) => (network.isDown ? Promise.reject(new Error('down')) : client.send(request)),
    };
  };
  const machine = {
    ...real,
    connect,
    environment,
    homeFolder: home,
    output,
    errors: output,
    onInterrupt: interrupts.event,
  };
  async function* chunks(): AsyncIterable<Uint8Array> {
    yield Buffer.from(user?.types ?? '');
  }
  const input = { ...real.input, isTerminal: user !== undefined, chunks };
  const first = user === undefined ? 'k8s' : '--create-namespace';
  const ended = runCommand({ ...machine, input }, [first, '-n', name, '--timeout=0', '--watch']);
  const stop = () => {
    interrupts.fire();
    return ended;
  };
  onTestFinished(async () => void (await stop()));
  return {
    folder,
    network,
    write,
    ended,
    stop,
    count: (text: string) => printed.split(text).length - 1,
    shows: (pattern: RegExp) => expect.poll(() => printed, { timeout: 50_000, interval: 10 }).toMatch(pattern),
  };
}

it('goes on after a failed run, takes a new file, prints the logs, and ends at Ctrl-C', async () => {
  const { write, shows, stop } = watch('failing', { 'k8s/web.yaml': `${app('web', 'one')}  oops: [` });
  await shows(/error: [\s\S]*Watching for changes/);
  write('k8s/web.yaml', app('web', 'two'));
  await shows(/k8s\/web.yaml has changed[\s\S]*^web-\S+ says two$/m);
  write('k8s/worker.yaml', app('worker', 'three'));
  await shows(/^worker-\S+ says three$/m);
  expect(await stop()).toBe(130);
});

it('keeps the overlay that was chosen in the folder of another', async () => {
  const overlay = 'resources: [../base]\n';
  const texts = {
    '.git/HEAD': '',
    'k8s/base/kustomization.yaml': 'resources: [web.yaml]\n',
    'k8s/base/web.yaml': app('web', 'one'),
    'k8s/dev/kustomization.yaml': overlay,
    'k8s/prod/kustomization.yaml': overlay,
  };
  const { write, shows, count } = watch('overlays', texts, undefined, { subfolder: 'k8s/prod', types: '1\n' });
  await shows(/apply -k \.\.\/dev[\s\S]*says one/);
  write('k8s/base/web.yaml', app('web', 'two'));
  await shows(/says two/);
  expect(count('Which sources')).toBe(1);
});

it('does not let the wait for a broken app hold back its fix, also in the first run', async () => {
  const { write, shows, count } = watch('waiting', { 'k8s/web.yaml': app('web', 'broken', 3600) });
  await shows(/says broken/);
  write('k8s/web.yaml', app('web', 'fixed'));
  await shows(/The app is ready/);
  expect([count('says fixed'), count('The run has stopped')]).toEqual([1, 0]);
});

it('makes one more run for all saves during a run', async () => {
  let hasSaved = false;
  const { write, shows, count } = watch('busy', { 'k8s/web.yaml': app('web', 'first') }, (text) => {
    if (hasSaved || !text.includes('has changed')) return;
    hasSaved = true;
    for (const word of ['third', 'fourth', 'last']) write('k8s/web.yaml', app('web', word));
  });
  await shows(/Watching for changes/);
  write('k8s/web.yaml', app('web', 'second'));
  await shows(/has changed[\s\S]*has changed[\s\S]*Watching for changes/);
  await shows(/says last/);
  expect(count('web.yaml has changed')).toBe(2);
});

it('runs a save that was made while the lab was down, once it is back', async () => {
  const { write, shows, count, network } = watch('down', { 'k8s/web.yaml': app('web', 'one') });
  await shows(/Watching for changes/);
  network.isDown = true;
  write('k8s/web.yaml', app('web', 'two'));
  await shows(/error: [\s\S]*Watching for changes/);
  network.isDown = false;
  await shows(/says two/);
  expect(count('error: ')).toBe(1);
});

it('ends with code 2 at a question that it can’t ask, or without anything to watch', async () => {
  const texts = { 'k8s/web.yaml': app('web', 'one'), 'k8s/old.yaml': app('old', 'one') };
  const { folder, shows, ended } = watch('asking', texts);
  await shows(/Watching for changes/);
  rmSync(path.join(folder, 'k8s/old.yaml'));
  expect(await ended).toBe(2);
  await shows(/--prune/);
  expect(await watch('empty', { 'k8s/README.md': '' }).ended).toBe(2);
});
