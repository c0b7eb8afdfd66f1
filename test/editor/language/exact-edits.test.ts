// @module-tag also-long
// @module-tag cpu-bound
/** The law of all edits, on random projects. SEED runs one case, and SEEDS sets their number. */
import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { formatFile } from '../../../src/editor/language/format/format-file.ts';
import { readManifestDocuments } from '../../../src/formats/index.ts';
import { deployment, edited, ingress, object, openProject, type Project, policy, service } from './project.ts';
import { type Pick, rightObjects, withMistake, writeProject } from './random-projects.ts';
import { fileSlips, goodFiles, lineSlips } from './slips.ts';
import { seedsOf } from '../../support/gate-sample.ts';

const { SEED } = process.env;
const seeds = SEED ? [Number(SEED)] : seedsOf(40, 5000);

interface Difference {
  readonly path: string;
  readonly from: unknown;
  readonly to: unknown;
}

const isTree = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null;

function differences(from: unknown, to: unknown, path = ''): readonly Difference[] {
  if (!isTree(from) || !isTree(to) || Array.isArray(from) !== Array.isArray(to))
    return from === to ? [] : [{ path, from, to }];
  return Object.keys({ ...from, ...to }).flatMap((key) => differences(from[key], to[key], `${path}.${key}`));
}

/** Throws if a file does not parse. */
const valuesOf = (project: Project): readonly unknown[] =>
  Object.values(project).flatMap((text) => [...readManifestDocuments(text)]);

function problemsOf(project: Project) {
  const workspace = openProject(project);
  return Object.keys(project).flatMap((file) =>
    workspace
      .problems(file)
      .map((problem, _, all) => ({ ...problem, file, fixes: () => workspace.fixes(file, problem, all) })),
  );
}

/** True if the title of a fix announces one of its differences. */
function announces(title: string, { path, from, to }: Difference, all: readonly Difference[]): boolean {
  const isMoved = all.some((other) => isDeepStrictEqual([other.from, other.to], [to, from]));
  const written = `${path}${JSON.stringify(to)}`.replace(/\W/g, '');
  if (title.startsWith('Change to ')) return isMoved || title.replaceAll('"', '').endsWith(` ${to}`);
  if (title === 'Add a dash') return isDeepStrictEqual([from], to);
  if (title.startsWith('Add ')) return !from && written.endsWith(title.slice(4).replace(/\W/g, ''));
  if (title.startsWith('Request CPU')) return !from && written.endsWith('resourcesrequestscpu100m');
  if (title.startsWith('Give the pods')) return written.includes('templatemetadatalabels') && to !== undefined;
  if (title.startsWith('Give the selector')) return written.includes('selectormatchLabels') && to !== undefined;
  return isMoved || String(from) === String(to);
}

function expectSameLayout(before: Project, after: Project): void {
  const layoutOf = (text: string) => [text.match(/# note/g)?.length, /(?<!\r)\n/.test(text), /\r(?!\n)/.test(text)];
  expect(Object.values(after).map(layoutOf), 'comments and line ends').toEqual(Object.values(before).map(layoutOf));
}

function checkFixes(project: Project, done: Set<string>): void {
  const problems = problemsOf(project);
  for (const { fixes, file, message } of problems)
    for (const fix of fixes()) {
      const after = edited(project, file, fix.edits);
      const about = `${fix.title} (${message.split('\n')[0]})`;
      const isNewService = (object: any) => object?.spec?.clusterIP === 'None';
      const changed = differences(
        valuesOf(project),
        valuesOf(after).filter((object) => !isNewService(object)),
      );
      expect(
        changed.filter((one) => !announces(fix.title, one, changed)),
        about,
      ).toEqual([]);
      if (!/^(Give|Request)/.test(fix.title))
        expect(changed.filter(({ to }) => to !== undefined).length, about).toBeLessThanOrEqual(problems.length);
      expectSameLayout(project, after);

      const left = problemsOf(after);
      const count = (list: typeof problems) => list.filter((other) => other.message === message).length;
      expect(count(left), about).toBeLessThan(count(problems));
      const added = left.filter(
        (one) => one.severity === 'error' && !problems.some((old) => old.message === one.message),
      );
      // A later step of the checks may find that more is missing.
      expect(
        added.filter((one) => !one.message.includes('Required value')).map((one) => one.message),
        about,
      ).toEqual([]);
      done.add(fix.title.split(' ')[0] ?? '');
    }
}

function checkFixAll(project: Project): void {
  const workspace = openProject(project);
  for (const [file, text] of Object.entries(project)) {
    const isOffered = workspace
      .problems(file)
      .some(
        (problem, _, all) =>
          problem.severity === 'error' &&
          workspace.fixes(file, problem, all).some((fix) => fix === problem.fix && !fix.isManual),
      );
    const fixed = workspace.fixAll(file, text);
    expect(fixed !== text, `Fix all in ${file}`).toBe(isOffered);
    expect(valuesOf({ fixed }).length).toBe(valuesOf({ text }).length);
  }
}

function checkFormat(project: Project): void {
  for (const text of Object.values(project)) {
    const formatted = formatFile(text, false);
    expect(valuesOf({ formatted }), 'Format').toEqual(valuesOf({ text }));
    if (/ two$/.test(text)) expect(formatted, 'a last block scalar').toMatch(/ two$/);
    expectSameLayout({ text }, { formatted });
  }
}

/** How often the app has each name or label. */
const words = [
  { pattern: /kind: \W*Service[^]*?(?=store)/, from: 'store', count: 3 },
  { pattern: /kind: \W*Deployment[^]*?(?=store)/, from: 'store', count: 2 },
  { pattern: /(?=settings)/, from: 'settings', count: 2 },
  { pattern: /version: [^]*?(?=\b1)/, from: '1', count: 4 },
];

function checkRename(pick: Pick, done: Set<string>): void {
  const other = writeProject('week1', rightObjects, pick);
  const project = { ...other, ...writeProject('week2', rightObjects, pick) };
  const { pattern, from, count } = pick(words);
  const to = pick(count === 3 ? ['front', 'no'] : ['front', 'no', '2', '1.10', 'null']);
  const found = pattern.exec(project['week2/a.yaml'] ?? '');
  if (found === null) return;
  const result = openProject(project).rename('week2/a.yaml', found.index + found[0].length, to);
  const after = edited(project, '', 'edits' in result ? result.edits : expect.fail(result.refusal));
  expect(after).toMatchObject(other);
  expect(differences(valuesOf(project), valuesOf(after)), 'Rename').toMatchObject(Array(count).fill({ from, to }));
  expect(problemsOf(after), 'Rename').toEqual([]);
  expectSameLayout(project, after);
  done.add('Rename');
}

/** One copy of an app, in two namespaces and several folders. */
function writeWeek(week: string, pick: Pick): Project {
  const files = ['dev', 'prod'].flatMap((namespace) => {
    const named = (name: string): string => `${name}\n  namespace: ${namespace}`;
    const scope = pick([
      '',
      ', namespaceSelector: {}',
      ', namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: prod}}',
    ]);
    return [
      deployment(named('web'), 'app: web', 'envFrom: [{configMapRef: {name: web}}]'),
      deployment(named(pick(['canary', week])), pick(['app: web', 'app: web, tier: b', 'app: db'])),
      service(named('web'), 80, pick(['app: web', 'app: web, tier: b'])),
      object('v1', 'ConfigMap', named('web')),
      ingress('web').replace('entry', named('entry')),
      policy(named('allow'), `podSelector: {matchLabels: {app: web}}${scope}`),
    ].map((text, index) => [`${week}/${pick(['', 'a/', 'a/b/', 'c/'])}${namespace}${index}.yaml`, text]);
  });
  return Object.fromEntries(files);
}

/** True if a cluster resolves a selector or a reference of one object to the other. */
function refersTo({ spec, metadata }: any, to: any): boolean {
  const peer = spec?.ingress?.[0].from[0];
  const namespace = peer?.namespaceSelector
    ? peer.namespaceSelector.matchLabels?.['kubernetes.io/metadata.name']
    : metadata.namespace;
  if (namespace !== undefined && namespace !== to.metadata.namespace) return false;
  if (to.kind === 'Service') return spec?.defaultBackend?.service.name === to.metadata.name;
  if (to.kind === 'ConfigMap')
    return spec?.template?.spec.containers[0].envFrom?.[0].configMapRef.name === to.metadata.name;
  // A Deployment manages only its own pods.
  const selector = peer?.podSelector.matchLabels ?? (spec === to.spec ? spec.selector?.matchLabels : spec?.selector);
  const labels = to.spec.template?.metadata.labels;
  return selector !== undefined && Object.entries(selector).every(([key, value]) => labels?.[key] === value);
}

function linksOf(project: Project): readonly string[] {
  const [files, objects] = [Object.keys(project), valuesOf(project)];
  return files.map((file, from) => `${file}: ${files.filter((_, to) => refersTo(objects[from], objects[to]))}`);
}

/** Each selector and reference resolves to the same objects before and after a rename. */
function checkLinks(pick: Pick): void {
  const [own, other] = [writeWeek('week1', pick), writeWeek('week2', pick)];
  const workspace = openProject({ ...own, ...other });
  for (const [file, text] of Object.entries(own)) {
    const offsets = [...text.matchAll(/web/g)].map(({ index }) => index);
    if (offsets.length === 0) continue;
    const result = workspace.rename(file, pick(offsets), 'shop');
    const edits = 'edits' in result ? result.edits : expect.fail(result.refusal);
    expect(edited(own, file, edits)[file], `Rename in ${file}`).toContain('shop');
    expect(edited(other, file, edits), `Rename in ${file}`).toEqual(other);
    expect(linksOf(edited(own, file, edits)), `Rename in ${file}`).toEqual(linksOf(own));
  }
}

/** A text that does not parse has no values to keep, so those from before the slip count. */
function checkSyntaxFixes(pick: Pick): void {
  const good = pick(goodFiles);
  const lines = good.trimEnd().split('\n');
  const slip = pick([...lineSlips, ...fileSlips].filter(({ isUndone }) => isUndone));
  const text = `${slip.make(lines, pick([...lines.keys()])).join('\n')}\n`;
  const fixed = openProject({ text }).fixAll('text', text);
  expect(valuesOf({ fixed }).filter(isTree), slip.name).toEqual(valuesOf({ good }));
}

/** Fix all must give the right app again after a removed apiVersion, or a line that is there twice. */
function checkRewrites(pick: Pick): void {
  const [deployment, , ingress] = structuredClone(rightObjects) as any[];
  deployment.apiVersion = ingress.apiVersion = 'extensions/v1beta1';
  delete deployment.spec.selector;
  const path = pick([{}, { path: '/' }]);
  ingress.spec.rules[0].http.paths = [{ ...path, backend: { serviceName: 'store', servicePort: 81 } }];
  const objects = pick([rightObjects, rightObjects.with(0, deployment).with(2, ingress)]);
  const written = writeProject('app', objects, pick)['app/a.yaml'] ?? '';
  const line = pick(['', ...(written.match(/^ +(?:image|replicas|port|app): [\w:.]+\r?\n(?! *[}\]])/gm) ?? [])]);
  const text = written.replace(`\n${line}`, `\n${line}${line}`);
  const fixed = openProject({ text }).fixAll('text', text);
  expect(valuesOf({ fixed }), 'Fix all').toEqual(rightObjects.slice(0, valuesOf({ written }).length));
  expectSameLayout({ text }, { fixed });
}

it('every fix, rename and format changes only what it says', { timeout: seeds.length * 20_000 }, async () => {
  const done = new Set<string>();
  const failures: string[] = [];
  for (const seed of seeds) {
    const numbers = await fc.sample(fc.noBias(fc.nat()), { seed, numRuns: 2000 });
    let used = 0;
    const pick: Pick = (items) => items[(numbers[used++ % numbers.length] ?? 0) % items.length] as never;
    const project = writeProject('app', withMistake(pick), pick);
    if (seeds.length === 1) console.log(Object.values(project).join('\n=====\n'));
    try {
      checkFixes(project, done);
      checkFixAll(seed % 2 === 0 ? project : { ...project, 'app/kustomization.yaml': 'patches: [{path: a.yaml}]' });
      checkFormat(project);
      if (seed % 4 === 0) checkRename(pick, done);
      if (seed % 2 === 1) checkLinks(pick);
      if (seed % 4 === 1) checkSyntaxFixes(pick);
      if (seed % 4 === 2) checkRewrites(pick);
    } catch (error: any) {
      failures.push(`SEED=${seed} ${error.message} ${JSON.stringify(error.actual)}`);
    }
  }
  expect(failures).toEqual([]);
  if (seeds.length > 1)
    expect([...done]).toEqual(expect.arrayContaining(['Add', 'Change', 'Give', 'Rename', 'Request']));
});
