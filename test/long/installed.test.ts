// The three ways to install, each outside the checkout, and the examples of docs/in-tests.md.
import { execFile, spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { beforeAll, expect, it } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };
import { downloadLimit } from '../../scripts/download-limit.ts';
import { packageVsix } from '../../scripts/package.ts';
import { root } from '../../scripts/root.ts';
import { needsGoProxy, needsNpmRegistry, needsPythonIndex } from '../support/registries.ts';
import { needs, needsPrograms } from '../support/needs.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { filesOfApp, soundApps } from '../project/trial/sample-apps.ts';
import { inTurns } from './sample.ts';

const scratch = temporaryFolder();
const tarball = path.join(scratch, `drydock-${manifest.version}.tgz`);
const page = readFileSync(path.join(root, 'docs', 'in-tests.md'), 'utf8');
const example = (language: string, start = '') =>
  new RegExp(`\`\`\`${language}\n(${start}[^\`]*)`).exec(page)?.[1] ?? '';
const needsRegistry = needsNpmRegistry();
const needsIndex = await needsPythonIndex();
const needsVenv = needs(spawnSync('python3', ['-m', 'venv', '-h']).status === 0, 'Python with venv');
const turn = inTurns(['git', 'the VSIX', 'vitest', 'pytest', 'envtest', 'the CI job']);

/** Makes a project. Returns a function that runs a script in it, with the project's commands on the PATH. */
function project(name: string, files: Readonly<Record<string, string>> = {}) {
  const cwd = path.join(scratch, name);
  for (const [file, text] of Object.entries({ 'package.json': '{"type":"module"}', ...files })) {
    mkdirSync(path.dirname(path.join(cwd, file)), { recursive: true });
    writeFileSync(path.join(cwd, file), text);
  }
  const own = Object.entries(process.env).filter(([variable]) => !/^(?:npm_|VITEST)/.test(variable));
  const env = { ...Object.fromEntries(own), PATH: `${cwd}/node_modules/.bin:${process.env['PATH']}`, NO_COLOR: '1' };
  return async (script: string) =>
    (await promisify(execFile)('sh', ['-ec', script], { ...downloadLimit, cwd, env })).stdout;
}

const kubia = (drydock: string) => `export DRYDOCK_LAB=$PWD/lab DRYDOCK_KUBECONFIG=$PWD/lab/kubeconfig
${drydock} up --data-dir lab > ready.json 2> log & pid=$!; trap "kill $pid" EXIT
until [ -s ready.json ]; do kill -0 $pid; sleep 0.1; done
${drydock} kubectl run kubia --image=luksa/kubia --port=8080 --expose > /dev/null
for try in $(seq 60); do ${drydock} kubectl exec kubia -- curl -sf kubia:8080 && break; sleep 1; done
${drydock} docker run --rm python:3.14 python -c 'print(6 * 7)'
${drydock} shell -c 'echo [1] | jq length; helm list -q; etcdctl get /registry/pods/default/kubia --keys-only'`;
const answers = "You've hit kubia\n42\n1\n/registry/pods/default/kubia\n\n";

beforeAll(async () => {
  await promisify(execFile)('npm', ['pack', '--pack-destination', scratch], { ...downloadLimit, cwd: root });
}, 600_000);

it('the tarball gives the command, and holds only what runs', async () => {
  const sh = project('tarball');
  await sh(`npm install ${tarball}`);
  expect(await sh(kubia('drydock'))).toBe(answers);
  const installed = path.join(scratch, 'tarball', 'node_modules', 'drydock');
  expect(readdirSync(installed).sort()).toEqual(['LICENSE', 'README.ko.md', 'README.md', 'dist', 'package.json']);
  expect(readdirSync(path.join(installed, 'dist'))).toContain('dashboard-site.js'); // the Grafana pod serves it
  expect(
    readdirSync(path.join(installed, 'dist')).filter((name) => /^extension|language|webview|lessons/.test(name)),
  ).toEqual([]);
});

it('the last commit of the repository gives the command, with pip and Flask, on a computer without Python', {
  ...needsIndex,
  ...needsRegistry,
  ...turn('git'),
}, async () => {
  const sh = project('git');
  await sh(`git clone -q ${root} clone
mkdir bin; for name in node npm git sh sed basename uname; do ln -s "$(command -v $name)" bin; done # git needs the last four
PATH=$PWD/bin npm install git+${pathToFileURL(path.join(scratch, 'git', 'clone'))}`);
  expect(await sh('drydock doctor --language en --data-dir lab | grep Python')).toBe(
    '[ok] Python: pip and Flask are bundled\n',
  );
  expect(await sh(kubia('drydock'))).toBe(answers);
});

it("the VSIX runs, and its page links to the repository's address", {
  ...needsPrograms('unzip'),
  ...turn('the VSIX'),
}, async () => {
  const sh = project('vsix');
  await sh(
    `unzip -q ${await packageVsix({ repository: 'https://git.example.com/team/drydock', isRelease: true }, scratch)}`,
  );
  expect(await sh(kubia('node -- extension/dist/cli.js'))).toBe(answers);
  const targets = [...(await sh('cat extension/readme.md')).matchAll(/\]\(([^)]+)\)/g)].map(([, target]) => target);
  expect(targets).toContain('https://git.example.com/team/drydock/raw/HEAD/media/readme/apply.png');
  expect(targets.filter((target) => !/^(?:https:\/\/|#)/.test(target ?? ''))).toEqual([]); // # stays on the page
  const { bugs } = JSON.parse(await sh('cat extension/package.json'));
  expect(bugs).toEqual({ url: 'https://git.example.com/team/drydock/issues' });
});

it('the example for vitest passes, and the library has types', { ...needsRegistry, ...turn('vitest') }, async () => {
  const types =
    "import { startCluster } from 'drydock'; export const file: number = (await startCluster()).kubeconfig;";
  const sh = project('vitest', { 'a.test.js': example('js'), 'types.ts': types });
  const pinned = (name: keyof typeof manifest.devDependencies) => `${name}@${manifest.devDependencies[name]}`;
  await sh(`npm install ${tarball} ${pinned('vitest')} ${pinned('@kubernetes/client-node')} ${pinned('typescript')}`);
  expect(await sh('vitest run')).toMatch(/Tests {2}1 passed/);
  expect(await sh('tsc --noEmit --module nodenext types.ts || true')).toMatch(
    /^[^\n]*'string' is not assignable to type 'number'.\n$/,
  );
});

it('the example for pytest passes', { ...needsIndex, ...needsVenv, ...turn('pytest') }, async () => {
  const sh = project('pytest', { 'test_a.py': example('python') });
  await sh(`npm install ${tarball}; python3 -m venv venv; venv/bin/pip install -q pytest kubernetes`);
  expect(await sh('venv/bin/pytest -q')).toMatch(/1 passed/);
});

const goTest = `package a

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
)

func TestNodes(t *testing.T) {
	config, err := (&envtest.Environment{}).Start()
	if err != nil {
		t.Fatal(err)
	}
	api, _ := client.New(config, client.Options{})
	var nodes corev1.NodeList
	if err := api.List(t.Context(), &nodes); err != nil || len(nodes.Items) != 3 {
		t.Fatal(err, len(nodes.Items))
	}
}
`;

it('the example for envtest passes', {
  ...needsGoProxy('sigs.k8s.io/controller-runtime'),
  ...turn('envtest'),
}, async () => {
  const sh = project('envtest', { 'a_test.go': goTest });
  await sh(`npm install ${tarball}; go mod init a; go get sigs.k8s.io/controller-runtime@v0.22.4; go mod tidy`);
  expect(await sh(example('sh', 'rm -f ready.json'))).toMatch(/^ok\s+a\s/);
});

it('the CI job of docs/trial.md passes a sound app', turn('the CI job'), async () => {
  const steps = readFileSync(path.join(root, 'docs', 'trial.md'), 'utf8').match(/(?<=- run: ).*/g) ?? [];
  const sh = project('trial', filesOfApp(soundApps.plain));
  await sh(`cp ${tarball} .; npm install --save-dev ./${path.basename(tarball)}; rm -r node_modules`);
  expect(await sh(steps.join('\n'))).toContain('The app has passed.');
});
