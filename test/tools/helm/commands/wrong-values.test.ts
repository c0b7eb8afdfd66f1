// @module-tag also-long
import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { toYaml } from '../../../../src/formats/index.ts';
import { runHelm } from '../../../../src/tools/helm/commands/run-helm.ts';
import { ownItems } from '../../../../src/tools/helm/release/objects.ts';
import type { Cluster, Release } from '../../../../src/tools/helm/release/release.ts';
import { machineWith } from '../../docker/machine-with.ts';
import { javaScriptError, mutantsOf, realVerdicts } from '../../../wrong-values.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { copyCharts, openHelmShell } from './play.ts';

type Documents = Readonly<Record<string, unknown>>;

const labels = { app: 'web' };
const configMap = {
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name: 'web', namespace: 'default', labels, annotations: { note: 'a' }, finalizers: [] },
  data: { a: 'b' },
};
const dependency = { name: 'db', version: '1.0.0', repository: 'file://../db' };
const chart: Documents = {
  'web/Chart.yaml': {
    apiVersion: 'v2',
    name: 'web',
    version: '1.0.0',
    appVersion: 'one',
    type: 'application',
    kubeVersion: '>=1.0.0',
    keywords: ['a'],
    sources: ['https://example.com'],
    icon: 'https://example.com/a.png',
    maintainers: [{ name: 'Kim', email: 'kim@example.com', url: 'https://example.com' }],
    annotations: { a: 'b' },
    dependencies: [
      { ...dependency, condition: 'db.enabled', tags: ['back'], 'import-values': [{ child: 'c', parent: 'p' }] },
    ],
  },
  'web/values.yaml': { global: { a: 1 }, tags: { back: true }, db: { enabled: true, c: { a: 1 } }, p: { b: 1 } },
  'web/values.schema.json': {
    type: 'object',
    required: ['db'],
    properties: { p: { additionalProperties: { enum: [1], minimum: 0 }, allOf: [{ $ref: '#/$defs/any' }] } },
    $defs: { any: { pattern: 'a', items: {} } },
  },
  'web/Chart.lock': { dependencies: [dependency], digest: 'sha256:0', generated: '2026-01-01T00:00:00Z' },
  'web/templates/a.yaml': configMap,
  'web/charts/db/Chart.yaml': { apiVersion: 'v2', name: 'db', version: '1.0.0' },
  'db/Chart.yaml': { apiVersion: 'v2', name: 'db', version: '1.0.0' },
};

const textsOf = (documents: Documents) =>
  Object.fromEntries(
    Object.entries(documents).map(([name, value]) => [
      name,
      name.endsWith('.json') ? JSON.stringify(value) : toYaml(value),
    ]),
  );

function writeAll(folder: string, documents: Documents): void {
  for (const [name, text] of Object.entries(textsOf(documents))) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), text);
  }
}

// UPDATE=1 REAL_HELM=<path> records the verdicts again. Those of `install` also need REAL_KUBECONFIG, of a new lab.
const real = process.env['UPDATE'] && process.env['REAL_HELM'];
const verdictsFile = (name: string) => path.join(import.meta.dirname, 'verdicts', `${name.replace(' ', '-')}.txt`);

function askReal(documents: Documents, ...lines: readonly string[]): boolean {
  const cwd = temporaryFolder();
  writeAll(cwd, documents);
  const env = { HOME: cwd, KUBECONFIG: process.env['REAL_KUBECONFIG'] ?? path.join(cwd, 'none') };
  const [first] = lines.map((line) => spawnSync(real as string, line.split(' '), { cwd, env }));
  return first?.status === 0;
}

it.each([
  ['template', ['Chart.yaml', 'values.yaml', 'values.schema.json', 'Chart.lock', 'templates/a.yaml']],
  ['lint', ['Chart.yaml', 'values.yaml', 'templates/a.yaml']],
  ['package', ['Chart.yaml']],
  ['dependency update', ['Chart.yaml']],
  ['dependency build', ['Chart.lock']],
])('%s refuses the same wrong values as the real Helm', { timeout: 600_000 }, async (command, names) => {
  const mutants = names.flatMap((name) => [
    ...mutantsOf(chart[`web/${name}`], name, (inner) => ({ ...chart, [`web/${name}`]: inner })),
  ]);
  const ask = (documents: unknown) => askReal(documents as Documents, `${command} web`);
  const isAccepted = realVerdicts(verdictsFile(command), mutants, real ? ask : undefined);
  const differences: string[] = [];
  for (const mutant of mutants) {
    const machine = machineWith(textsOf(mutant.document as Documents));
    const exitCode = await runHelm(machine, [...command.split(' '), 'web']);
    const printed = machine.printed.errors + machine.printed.output;
    // The real lint overlooks these, but its install refuses them.
    const isStricter =
      command === 'lint' && exitCode !== 0 && /values\.yaml\.db$|metadata\.annotations/.test(mutant.path);
    if (((exitCode === 0) !== isAccepted(mutant) && !isStricter) || javaScriptError.test(printed))
      differences.push(`${mutant.path} as ${mutant.kind}: ${exitCode === 0 ? 'accepted' : printed}`);
  }
  expect(differences).toEqual([]);
});

it('installs and upgrades no manifest that the real Helm refuses', { timeout: 600_000 }, async () => {
  const hook = { ...configMap, metadata: { name: 'hook', annotations: { 'helm.sh/hook': 'pre-install,pre-upgrade' } } };
  const valid = {
    'one/Chart.yaml': chart['db/Chart.yaml'],
    'one/templates/a.yaml': configMap,
    'one/templates/list.yaml': {
      apiVersion: 'v1',
      kind: 'List',
      items: [{ ...configMap, metadata: { name: 'item' } }],
    },
    'one/templates/hook.yaml': hook,
  };
  const mutants = (['a', 'list', 'hook'] as const).flatMap((name) => {
    const file = `one/templates/${name}.yaml` as const;
    return [...mutantsOf(valid[file], name, (inner) => ({ ...valid, [file]: inner }))];
  });
  const ask = (documents: unknown) => askReal(documents as Documents, 'install x one', 'uninstall x');
  const isAccepted = realVerdicts(verdictsFile('install'), mutants, real ? ask : undefined);
  const folder = copyCharts();
  const shell = await openHelmShell(folder);
  const differences: string[] = [];
  // An install is slow. So SEED chooses a part of them, and LONG=1 all. Helm's own code reads the values of `ownCode`.
  const ownCode = /^(a\.(apiVersion number|metadata\.(namespace map|labels string))|list\.(apiVersion|items\.0) null)$/;
  const chosen = mutants
    .filter(
      ({ path: place, kind }, index) =>
        process.env['LONG'] === '1' ||
        ownCode.test(`${place} ${kind}`) ||
        index % 16 === Number(process.env['SEED'] ?? 1) % 16,
    )
    // The real one refuses a null only inside a List, which it checks by itself.
    .filter(({ path: place, kind }) => place !== 'list.items.0.data.a' || kind !== 'null');
  for (const [index, mutant] of chosen.entries()) {
    // Every second one is an upgrade.
    writeAll(folder, valid);
    if (index % 2 === 1) await shell.run('helm install x one');
    writeAll(folder, mutant.document as Documents);
    const printed = await shell.run('helm upgrade --install x one');
    const removal = await shell.run('helm uninstall x --ignore-not-found');
    if (printed.includes('[exit') === isAccepted(mutant) || javaScriptError.test(printed) || removal.includes('[exit'))
      differences.push(`${mutant.path} as ${mutant.kind}: ${printed}${removal}`);
  }
  expect(differences).toEqual([]);
});

it('still opens a stored manifest that it would not install today', async () => {
  const cluster = { namespace: 'default', mapper: { ofKind: async () => ({ namespaced: true }) } };
  const manifest = 'kind: List\r\nitems:\r\n- {apiVersion: v1, kind: ConfigMap, metadata: {name: a, labels: [b]}}\r\n';
  const items = await ownItems(cluster as unknown as Cluster, { name: 'x', manifest } as Release, 'release');
  expect(items.map(({ name }) => name)).toEqual(['a']);
});
