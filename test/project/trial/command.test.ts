// @module-tag also-long
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { toDisposable } from '../../../src/base/index.ts';
import { encodeStoredAnswers, runAnswersFile } from '../../../src/formats/messages/index.ts';
import { trialCommand } from '../../../src/project/trial/index.ts';
import { readLabAnswers } from '../../../src/project/clusters/lab/lab-answers.ts';
import { comparablePath } from '../../../src/project/files/paths.ts';
import { itIfLong } from '../../support/gate-sample.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { chart, configMap, deployment, documents, image, startRunLab } from '../run/run-fixture.ts';

// These trials end before their scenarios, so they can share a lab.
const createProject = await startRunLab();

interface Setting {
  /** Presses Ctrl-C once this is printed. */
  readonly interruptAt?: string;
  readonly variables?: Readonly<Record<string, string>>;
}

/** Runs `drydock trial` without a terminal. `labs` tells what has happened to its lab. */
async function trial({ machine }: ReturnType<typeof createProject>, args: string, setting: Setting = {}) {
  const printed = { output: '', errors: '' };
  const labs: string[] = [];
  let interrupt = (): void => undefined;
  const streamOf = (name: keyof typeof printed) => ({
    ...machine[name],
    isTerminal: false,
    async write(data: string | Uint8Array) {
      printed[name] += data;
      if (setting.interruptAt !== undefined && printed[name].includes(setting.interruptAt)) interrupt();
    },
  });
  const own = {
    ...machine,
    environment: { ...machine.environment, ...setting.variables },
    input: { ...machine.input, isTerminal: false },
    output: streamOf('output'),
    errors: streamOf('errors'),
    onInterrupt(run: () => void) {
      interrupt = run;
      return toDisposable(() => undefined);
    },
  };
  const exitCode = await trialCommand(own, args.split(' ').filter(Boolean), async () => {
    labs.push('started');
    return { machine, stop: async () => void labs.push('stopped') };
  });
  return { ...printed, exitCode, labs };
}

const web = createProject('trial-web', { 'k8s/web.yaml': deployment('web') });

it.each([
  ['--url shop/cart', '“shop/cart” is no HTTP URL.'],
  ['--url ftp://shop', '“ftp://shop” is no HTTP URL.'],
  ['--url http://shop:99999', '“http://shop:99999” is no HTTP URL.'],
  ['--scenario rollout', 'The forms are: rollout/WORKLOAD, outage/WORKLOAD, data/WORKLOAD, drain'],
  ['--workload=', '--workload needs NAME'],
  ['--write-manifests', 'unknown flag: --write-manifests'],
  ['--choose', 'it needs a terminal'],
  ['nowhere', 'nowhere does not exist.'],
])('refuses %s before it starts a lab, also in JSON', async (args, reason) => {
  const plain = await trial(web, args);
  expect(plain).toEqual({ output: '', errors: expect.stringContaining(reason), exitCode: 2, labs: [] });
  const { output, exitCode } = await trial(web, `${args} --json`);
  expect([exitCode, JSON.parse(output)]).toEqual([
    2,
    {
      version: 1,
      verdict: 'untried',
      problem: { reason: expect.stringContaining(reason), place: null },
      urls: [],
      scenarios: [],
      notes: [],
    },
  ]);
});

it('is off during an exam', async () => {
  const variables = { DRYDOCK_HIDDEN_NAMESPACES: '*,*exam' };
  expect(await trial(web, 'k8s', { variables })).toMatchObject({ exitCode: 2, labs: [] });
});

it('refuses too many workloads and unknown names before a build', async () => {
  const names = Array.from({ length: 20 }, (_, at) => `w${at}`);
  const project = createProject('trial-many', {
    ...image,
    'k8s/all.yaml': documents(...names.map((name) => deployment(name, 'shop-api'))),
    ...chart('extra', deployment('w20')),
  });
  const unknown = await trial(project, 'k8s --scenario outage/web');
  expect(unknown.errors).toContain('The project has no workload web. Its workloads are: w0, w1, w2,');
  const { errors, exitCode, labs } = await trial(project, 'k8s extra');
  expect([exitCode, labs]).toEqual([2, ['started', 'stopped']]);
  expect(errors).toBe(`Starting a temporary lab
error: A trial disturbs at most 20 workloads, and this one has 21. Choose some with drydock trial --workload NAME,NAME: ${names.join(', ')}, w20
`);
  expect((await trial(project, 'k8s extra --scenario drain', { interruptAt: 'Building' })).errors).toBe(errors);
  expect((await trial(project, 'k8s extra --workload deploy/w1,sts/w2')).errors).toContain('has no workload sts/w2');
});

it('writes no manifests for a lone Dockerfile', async () => {
  const project = createProject('trial-lone', { Dockerfile: 'FROM nginx\nEXPOSE 80\n' });
  const { errors, exitCode } = await trial(project, '');
  expect(errors).toContain('No manifest runs Dockerfile yet, and a trial writes no files. Use Run first');
  expect([exitCode, readdirSync(project.root)]).toEqual([2, ['.git', 'Dockerfile']]);
});

it('can’t try a kind that the project does not define, and blames the project for a mistyped one', async () => {
  const widget = 'apiVersion: example.com/v1\nkind: Widget\nmetadata: { name: blue }\n';
  const project = createProject('trial-kinds', {
    'k8s/all.yaml': documents(deployment('web'), widget),
    'typo/all.yaml': deployment('web').replace('apps/v1', 'aps/v1'),
    ...chart('widgets', widget),
  });
  for (const [source, place] of [
    ['k8s', 'k8s/all.yaml:16'],
    ['widgets', 'widgets/templates/all.yaml:1'],
  ] as const) {
    const { errors, exitCode } = await trial(project, source);
    expect(errors).toContain(
      'Widget blue · Neither the cluster nor the project has a CustomResourceDefinition for example.com/v1.',
    );
    expect([exitCode, errors.split('\n').at(-2)]).toEqual([2, `Location: ${place}`]);
  }
  expect(await trial(project, 'typo/all.yaml')).toMatchObject({ exitCode: 1 });
});

it('fails an app that does not become ready, with the cause and its line', async () => {
  const project = createProject('trial-typo', { 'k8s/web.yaml': deployment('web', 'nginx', 'command: [ngnix]') });
  const { output, errors, exitCode } = await trial(project, 'k8s -n trial-typo --json');
  expect([exitCode, JSON.parse(output)]).toMatchObject([
    1,
    {
      verdict: 'failed',
      problem: {
        reason: expect.stringMatching(/^Deployment web has not become ready\.\n.*ngnix/s),
        place: { file: 'k8s/web.yaml', line: 15 },
      },
    },
  ]);
  expect(errors).toContain('Creating Namespace trial-typo\nApplying k8s\nWaiting for Deployment web\n');
});

it('does not blame an app that fails to start beside a placeholder', async () => {
  const files = {
    'k8s/web.yaml': deployment('web', 'nginx', 'command: [ngnix]'),
    'k8s/db.yaml': deployment('db', 'mongo'),
  };
  const { output, exitCode } = await trial(createProject('trial-mongo', files), 'k8s -n trial-mongo --json');
  expect([exitCode, JSON.parse(output).notes[0]]).toEqual([
    2,
    'The app may need what the lab has only as a placeholder: mongo.',
  ]);
});

const volumeClaim = (spec: string): string => `apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: data }
spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } }, ${spec} }
`;
const cloudDisk = `apiVersion: v1
kind: PersistentVolume
metadata: { name: trial-disk }
spec: { accessModes: [ReadWriteOnce], capacity: { storage: 1Gi }, gcePersistentDisk: { pdName: disk } }
`;

it('does not blame an app while a limit of the lab keeps a part of it from starting', async () => {
  const project = createProject('trial-gap', { 'k8s/web.yaml': deployment('web', 'nginx', 'command: [perl]') });
  const { errors, exitCode } = await trial(project, 'k8s -n trial-gap');
  expect([exitCode, errors]).toEqual([2, expect.stringContaining('A limit of the lab keeps Deployment web from')]);
});

itIfLong('does not blame an app for a disk of a cloud', async () => {
  const mounting = deployment('db', 'nginx', 'volumeMounts: [{ name: data, mountPath: /data }]').replace(
    '      containers:',
    '      volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }]\n$&',
  );
  const project = createProject('trial-disk', {
    'k8s/all.yaml': documents(cloudDisk, volumeClaim('storageClassName: "", volumeName: trial-disk'), mounting),
  });
  const { errors, exitCode } = await trial(project, 'k8s -n trial-disk');
  expect(errors).toContain('This cluster has no storage of the kind gcePersistentDisk.');
  expect(errors).toContain('A limit of the lab keeps Deployment db from starting. That is no weakness of the app.');
  expect(exitCode).toBe(2);
});

it('shows the output of a failed build', async () => {
  const project = createProject('trial-build', {
    'api/Dockerfile': 'FROM alpine\nRUN echo no $((6 * 7)) && false\n',
    'k8s/api.yaml': deployment('api', 'shop-api'),
  });
  const { errors, exitCode } = await trial(project, 'k8s');
  expect([exitCode, errors]).toEqual([1, expect.stringMatching(/no 42.*Location: api\/Dockerfile:2\n$/s)]);
  expect(errors).not.toMatch(/drydock run|\$ docker/);
});

it('ends at Ctrl-C as drydock run does, and stops its lab', async () => {
  const project = createProject('trial-stop', { 'k8s/web.yaml': deployment('web').replace('"true"', '"false"') });
  const { output, exitCode, labs } = await trial(project, 'k8s -n trial-stop --json', { interruptAt: 'Waiting for' });
  expect([exitCode, JSON.parse(output).verdict, labs]).toEqual([130, 'cancelled', ['started', 'stopped']]);
});

it('uses the sources that Run has remembered, and names them if there are none', async () => {
  const overlay = (name: string) => ({
    [`k8s/${name}/kustomization.yaml`]: 'resources: [all.yaml]\n',
    [`k8s/${name}/all.yaml`]: documents(deployment(name), configMap(name)),
  });
  const project = createProject('trial-memory', { ...overlay('red'), ...overlay('green') });
  const labFolder = temporaryFolder();
  const variables = { DRYDOCK_LAB: labFolder };
  const asked = await trial(project, '--json', { variables });
  expect(asked.errors).toContain('  drydock trial k8s/green\n  drydock trial k8s/red\n');
  expect([asked.exitCode, JSON.parse(asked.output).problem.reason, readdirSync(labFolder)]).toEqual([
    2,
    'A question has no answer: Which sources make up the app?',
    [],
  ]);

  const folder = comparablePath(project.root);
  const stored = encodeStoredAnswers([
    { folder, topic: 'sources', value: [{ type: 'kustomization', folder: 'k8s/green' }] },
    { folder, topic: 'jobs', value: ['migrate'] },
  ]);
  writeFileSync(path.join(labFolder, runAnswersFile), stored);
  expect((await trial(project, '--workload none', { variables })).errors).toMatch(/Its workloads are: green\n$/);

  // A Job that has run in the user's lab must run in the trial's too.
  const answers = await readLabAnswers({ ...project.machine, environment: variables });
  expect(answers.map(({ topic }) => topic)).toEqual(['sources']);
  expect(new Uint8Array(readFileSync(path.join(labFolder, runAnswersFile)))).toEqual(stored);
});

it('completes its flags', async () => {
  expect((await trial(web, '__complete --sc')).output).toBe('--scenario\n');
});
