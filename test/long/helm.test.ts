import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { findProgram } from '../../src/editor/extension/views/terminal/find-program.ts';
import { playRepositories, repositoryScript, serveRepository } from '../tools/helm/commands/chart-server.ts';
import { copyCharts, play, testdata, withoutExtras } from '../tools/helm/commands/play.ts';
import { firstTurns, releasesIn, saveLine, starterObjects } from '../tools/helm/commands/stored.ts';
import { needs } from '../support/needs.ts';
import { spawnLab } from '../support/spawned-lab.ts';
import { runCommand } from '../tools/kubectl/transcript.ts';
import { buildProgram } from '../support/program.ts';

// Uses Helm 4 from the PATH, and Helm 3 from the path in HELM3.
const helm4 = await findProgram('helm', process.env['PATH'] ?? '');
const helm3 = process.env['HELM3'];
const ours = '';
const records = process.env['UPDATE'] === '1';
const program = await buildProgram();

/** A new lab, in which the helms take turns: each command of helm is run by the next one, as in Drydock's terminals. */
async function openLab(...helms: readonly (string | undefined)[]) {
  const folder = copyCharts();
  const cluster = await spawnLab(program, folder, ['--memory', '--nodes', '1']);
  onTestFinished(async () => void (await cluster.stop()));
  const env = { HOME: folder, TZ: 'UTC', DRYDOCK_KUBECONFIG: cluster.kubeconfig, HELM_KUBECONTEXT: 'production' };
  let turn = 0;
  const runWithHints = (line: string) => {
    const helm = line.startsWith('helm') ? helms[turn++ % helms.length] : ours;
    const command = `'${process.execPath}' '${program.cliPath}' ${line}`;
    return runCommand(command, { cwd: folder, env: { ...env, DRYDOCK_HELM: helm } });
  };
  return { folder, runWithHints, run: (line: string) => runWithHints(line).then(withoutExtras) };
}

function compareOrRecord<T>(name: string, text: string, read: (text: string) => T): void {
  if (records) writeFileSync(path.join(testdata, name), text);
  expect(read(text)).toEqual(read(readFileSync(path.join(testdata, name), 'utf8')));
}

describe('with the real Helm 4 from the PATH', needs(helm4 !== undefined, 'Helm 4'), () => {
  describe.each(readdirSync(testdata).filter((name) => name.endsWith('.txt')))('%s', (name) => {
    const script = () => readFileSync(path.join(testdata, name), 'utf8');
    const playBy = async (...helms: readonly (string | undefined)[]) => {
      const { folder, run } = await openLab(...helms);
      return play(script(), folder, run);
    };
    it('is what the real one prints; UPDATE=1 records it', async () =>
      compareOrRecord(name, await playBy(helm4), String));
    it('is the same in turns, ours first', async () => expect(await playBy(ours, helm4)).toBe(script()));
    it('is the same in turns, ours second', async () => expect(await playBy(helm4, ours)).toBe(script()));
  });

  it('prints the recorded output for repositories; UPDATE=1 records it', async () => {
    const { folder, run } = await openLab(helm4);
    const played = await playRepositories(folder, run);
    if (records) writeFileSync(repositoryScript, played);
    expect(played).toBe(readFileSync(repositoryScript, 'utf8'));
  });

  it.each([
    ['first', [ours, helm4]],
    ['second', [helm4, ours]],
  ])('shares repositories, indexes and Chart.lock in turns, ours %s', async (_, helms) => {
    const { folder, run } = await openLab(...helms);
    expect(await playRepositories(folder, run)).toBe(readFileSync(repositoryScript, 'utf8'));
  });

  it('has the recorded starter chart; UPDATE=1 records it', async () => {
    const objects = await starterObjects((await openLab(helm4)).run);
    compareOrRecord('starter.json', `${JSON.stringify(objects)}\n`, JSON.parse);
  });

  it.each([
    ['ours pushes, the real one installs', [ours, ours, ours, helm4, helm4]],
    ['the real one pushes, ours installs', [helm4, helm4, helm4, ours, helm4]],
  ])('shares the registry: %s', async (_, helms) => {
    const { folder, run } = await openLab(...helms);
    const repository = 'oci://localhost:5000/charts';
    expect(await run('helm registry login localhost:5000 -u me -p secret')).toBe('Login Succeeded\n');
    await run('helm package web');
    expect(await run(`helm push web-0.1.0.tgz ${repository} --plain-http`)).toMatch(/^Pushed: .*charts\/web:0.1.0$/m);
    expect(await run(`helm install shop ${repository}/web --wait`)).toContain('STATUS: deployed');
    const file = path.join(folder, 'parent', 'Chart.yaml');
    writeFileSync(file, readFileSync(file, 'utf8').replace('file://../web', repository));
    await run('helm dependency update parent');
    expect(readdirSync(path.join(folder, 'parent', 'charts'))).toEqual(['web-0.1.0.tgz', 'words-0.1.0.tgz']);
  });
});

describe.each([
  ['the built-in helm', ours],
  ['the real helm', helm4],
])('in a lab, %s', (_, helm) => {
  it('warns once of an add-on that the lab cannot run', needs(helm !== undefined, 'Helm 4'), async () => {
    const { runWithHints } = await openLab(helm);
    const output = await runWithHints('helm install door ./front-door');
    expect(output.match(/This lab can\S+ run \w+/g)).toEqual(['This lab cannot run Traefik']);
  });

  it('names the images that the lab lacks, and installs', needs(helm !== undefined, 'Helm 4'), async () => {
    const { run, runWithHints } = await openLab(helm);
    const upgrade = (image: string) => runWithHints(`helm upgrade -i door ./front-door --set image=${image}`);
    expect(await upgrade('me/app:1')).toMatch(
      /^WARNING: This lab can't run these images.*\n {2}me\/app:1\n[^]*STATUS: deployed/m,
    );
    expect(await upgrade('nginx:1.27')).not.toContain('WARNING');
    for (const line of ['login -u me -p secret', 'pull nginx', 'tag nginx me/app:1', 'push me/app:1'])
      await run(`docker ${line}`);
    expect(await upgrade('me/app:1')).not.toContain('WARNING');
  });
});

it("installs and upgrades from a repository in the lab's terminal", async () => {
  const { run } = await openLab(ours);
  const script = `helm repo add a ${await serveRepository()}/charts && helm install shop a/web --version "~0.1" --wait`;
  expect(await run(`shell -c '${script}'`)).toContain('STATUS: deployed');
  expect(await run(`shell -c 'helm upgrade shop a/web && helm list'`)).toMatch(/deployed\tweb-0.10.1/);
});

describe.each([
  ['helm4', helm4],
  ['helm3', helm3],
])('%s', (name, helm) => {
  it('stores the recorded release; UPDATE=1 records it', needs(helm !== undefined, 'Helm 4'), async () => {
    const { run } = await openLab(helm);
    for (const line of firstTurns) await run(line);
    compareOrRecord(`${name}.json`, await run(saveLine), releasesIn);
  });
});

it.each([
  ['Helm 3', [helm3, ours]],
  ['ours', [ours, helm3]],
])(
  'takes turns with the Helm 3 that HELM3 names, %s first',
  needs(helm3 !== undefined, 'the path of Helm 3 in HELM3'),
  async (_, helms) => {
    const { run } = await openLab(...helms);
    const state = () =>
      run('kubectl get deployments,configmaps -o "jsonpath={..workingDir} {..colour} {..spec.replicas}"');
    for (const line of firstTurns) expect(await run(line)).toContain('STATUS: deployed');
    expect(await run('helm upgrade shop ./web --reuse-values --set directory=/ --wait')).toContain('REVISION: 3');
    expect(await state()).toBe('/ blue 0\n');
    expect(await run('helm test shop')).toMatch(/Phase: +Succeeded/);
    await run('helm rollback shop 1');
    expect(await state()).toBe('  0\n');
    expect((await run('helm history shop')).match(/superseded|deployed/g)).toEqual([
      ...Array(3).fill('superseded'),
      'deployed',
    ]);
    await run('helm uninstall shop');
    expect(await run('kubectl get deployments,secrets -o name')).toBe('secret/shop\n');
  },
);
