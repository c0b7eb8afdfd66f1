import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import manifest from '../../package.json' with { type: 'json' };
import { root } from '../../scripts/root.ts';
import { drydockVersion } from '../../src/base/index.ts';
import { needsPosix } from '../support/needs.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

interface Job {
  readonly permissions: unknown;
  readonly steps: readonly { readonly name?: string; readonly run?: string }[];
}

const read = (file: string): string => readFileSync(path.resolve(root, file), 'utf8');
const workflow: { permissions: unknown; jobs: Record<string, Job> } = parse(read('.github/workflows/release.yml'));
const steps = Object.values(workflow.jobs).flatMap((job) => job.steps);

/** Runs a step for a tag, in a package of version 1.2.3. Its `gh` records its arguments, and fails for `failingVerb`. */
function runStep(name: string, tag: string, failingVerb = '') {
  const folder = temporaryFolder();
  writeFileSync(path.join(folder, 'package.json'), '{"version":"1.2.3"}');
  const gh = `gh() { echo "$*" >> calls; [ "$2" != "${failingVerb}" ]; }`;
  const script = steps.find((step) => step.name === name)?.run ?? 'exit 99';
  const env = {
    PATH: process.env['PATH'],
    GITHUB_REF_NAME: tag,
    GITHUB_REF_TYPE: tag === 'main' ? 'branch' : 'tag',
    GITHUB_SERVER_URL: 'https://example.test',
    GITHUB_REPOSITORY: 'team/drydock',
    GITHUB_ENV: path.join(folder, 'variables'),
    RUNNER_TEMP: folder,
  };
  const { status, stdout } = spawnSync('bash', ['-eo', 'pipefail', '-c', `${gh}\n${script}`], {
    cwd: folder,
    env,
    encoding: 'utf8',
  });
  const linesOf = (file: string): string[] =>
    existsSync(path.join(folder, file)) ? read(path.join(folder, file)).trimEnd().split('\n') : [];
  return { status, stdout, variables: linesOf('variables'), calls: linesOf('calls') };
}

it('declares one version, which has a section in the changelog', () => {
  const { version } = manifest;
  const lock = JSON.parse(read('package-lock.json'));
  expect([lock.version, lock.packages[''].version, drydockVersion]).toEqual([version, version, version]);
  expect(read('CHANGELOG.md')).toContain(`\n## ${version}\n`);
});

it('lets only the job that publishes write', () => {
  expect(workflow.permissions).toEqual({});
  expect(Object.entries(workflow.jobs).map(([name, job]) => [name, job.permissions])).toEqual([
    ['build', { contents: 'read' }],
    ['publish', { contents: 'write' }],
    ['marketplace', { contents: 'read', 'id-token': 'write' }],
  ]);
});

it('puts no expression into shell code', () => {
  const scripts = steps.flatMap(({ run }) => run ?? []);
  expect(scripts).not.toEqual([]);
  expect(scripts.filter((script) => script.includes('${{'))).toEqual([]);
});

// The workflow runs only on Linux, and Windows may have no bash.
describe("the release's commands", needsPosix, () => {
  const files = 'drydock-1.2.3.vsix drydock-1.2.3.tgz drydock-site-1.2.3.zip --repo https://example.test/team/drydock';
  const create = `release create v1.2.3 ${files} --verify-tag --title Drydock 1.2.3 --notes-file notes.md`;

  it("accept the tag of the package's version", () => {
    expect(runStep('Check the tag', 'v1.2.3')).toMatchObject({ status: 0, variables: ['VERSION=1.2.3'] });
  });

  it.each(['v1.2.4', 'v1.2', '1.2.3', 'v1.2.3-rc.1', 'v1.2.3$(true)', 'v*'])('refuse the tag %s', (tag) => {
    expect(runStep('Check the tag', tag)).toMatchObject({
      status: 1,
      stdout: '::error::package.json has the version 1.2.3, so the tag must be v1.2.3\n',
      variables: [],
    });
  });

  it('create a release with the three files', () => {
    expect(runStep('Attach the files', 'v1.2.3')).toMatchObject({ status: 0, calls: [create] });
  });

  it("fetch a tag's extension for the Marketplace, and refuse a branch", () => {
    const step = "Fetch the release's extension";
    const download = expect.stringMatching(/^release download v1\.2\.3 --pattern \*\.vsix /);
    expect(runStep(step, 'v1.2.3')).toMatchObject({ status: 0, calls: [download] });
    expect(runStep(step, 'main')).toMatchObject({ status: 1, calls: [] });
  });

  it('add the files to a release that exists', () => {
    expect(runStep('Attach the files', 'v1.2.3', 'create')).toMatchObject({
      status: 0,
      calls: [create, `release upload v1.2.3 ${files}`],
    });
  });
});
