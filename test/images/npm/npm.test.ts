import { existsSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { ContainerConfig } from '../../../src/nodes/containers/index.ts';
import { hoist } from '../../../src/images/npm/hoist.ts';
import { readPnpmLock } from '../../../src/images/npm/pnpm-lock.ts';
import { readYarnLock } from '../../../src/images/npm/yarn-lock.ts';
import type { Work } from '../../../src/linux/lib/cpu-and-memory.ts';
import { checkPackage, safeLock, safeManifest } from '../../../src/images/npm/registry-only.ts';
import { createPackages } from '../../../src/platform/real/index.ts';
import { type Lab, createLab, filesMount, logHas } from '../../nodes/containers/lab.ts';
import { lockFiles, lockedProject } from './lock-files.ts';
import { buildPreload } from '../nodejs/node-lab.ts';
import { startRegistry } from './npm-registry.ts';

let preload: Awaited<ReturnType<typeof buildPreload>>;
let registry: Awaited<ReturnType<typeof startRegistry>>;
let withNpm: Lab;
let withoutNpm: Lab;
let mark: string;
beforeAll(async () => {
  preload = await buildPreload();
  const home = path.dirname(preload.rootFolder);
  mark = path.join(home, 'mark');
  registry = await startRegistry([
    {
      manifest: {
        name: 'greet',
        version: '1.0.0',
        bin: 'cli.js',
        dependencies: { word: '1' },
        scripts: { postinstall: `echo > "${mark}"` },
      },
      files: { 'cli.js': "#!/usr/bin/env node\nconsole.log(require('word'), process.argv[2]);" },
    },
    {
      manifest: { name: 'word', version: '1.2.0' },
      files: { 'index.js': "module.exports = 'hello';", say: '#!/bin/sh\necho hi' },
    },
    ...['1.0.0', '1.1.0'].map((version) => ({ manifest: { name: 'word', version } })),
    { manifest: { name: 'tool', version: '1.0.0', dependencies: { word: '1' } } },
    ...['6.0.3', '7.0.0'].map((version) => ({ manifest: { name: 'typescript', version } })),
    { manifest: { name: 'thief', version: '1.0.0', dependencies: { loot: `file:${home}` } } },
  ]);
  const labWith = (PATH: string | undefined) => {
    const environment = { PATH, HOME: home, npm_config_registry: registry.url };
    const packages = createPackages({ cacheFolder: home, scratchFolder: home, downloads: true, environment });
    return createLab({ processFiles: { ...preload, packages } });
  };
  [withNpm, withoutNpm] = [labWith(process.env['PATH']), labWith('')];
});
afterAll(() => registry.close());

const start = (lab: Lab, manifest: object, script: string, more: Partial<ContainerConfig> = {}) =>
  lab.run({
    image: 'node:alpine',
    args: ['sh', '-c', `cp /source/* .; ${script}`],
    workingDir: '/app',
    mounts: [filesMount('/source', { 'package.json': JSON.stringify({ name: 'app', version: '1.0.0', ...manifest }) })],
    ...more,
  });

async function run(...args: Parameters<typeof start>): Promise<string> {
  const { id } = await start(...args);
  const code = await args[0].exit(id);
  return `${await args[0].log(id)}[${code}]`;
}

describe('npm in a container', () => {
  it('runs a script with its pre script, arguments and exit code', async () => {
    const scripts = { pretest: 'echo $npm_package_name $PWD', test: 'exit', posttest: 'echo never' };
    expect(await run(withoutNpm, { scripts }, 'mkdir a; cd a; npm test -- 3')).toBe(
      '\n> app@1.0.0 pretest\n> echo $npm_package_name $PWD\n\napp /app\n\n> app@1.0.0 test\n> exit 3\n\n[3]',
    );
    expect(await run(withoutNpm, { scripts: { say: 'echo' } }, 'yarn -s say --a "b  c"; npm start')).toBe(
      '--a b  c\nnpm error Missing script: "start"\nnpm error\nnpm error To see a list of scripts, run:\nnpm error   npm run\n[1]',
    );
  });

  // Recorded from npm 6.14.18 and 10.8.2.
  it('accepts a bare npm build only up to npm 6, where it runs no script', async () => {
    const manifest = { scripts: { build: 'echo built' } };
    expect(await run(withoutNpm, manifest, 'npm build', { image: 'node:14' })).toBe(
      'npm WARN build `npm build` called with no arguments. Did you mean to `npm run-script build`?\n[0]',
    );
    expect(await run(withoutNpm, {}, 'npm build && rm * && npm build', { image: 'node:14' })).toBe('[0]');
    expect(await run(withoutNpm, manifest, 'npm build')).toMatch(/^Unknown command: "build"\n.*\[1\]$/s);
  });

  it.each([
    ['A=1 node a.js', 0, 'up\nbye\n'],
    [
      'echo up && sleep 9',
      1,
      'up\nnpm error path /app\nnpm error command failed\nnpm error signal SIGTERM\nnpm error command sh -c echo up && sleep 9\n',
    ],
  ])('passes SIGTERM on to %s', async (line, code, log) => {
    const app =
      "process.on('SIGTERM', () => process.exit(console.log('bye'))); console.log('up'); setInterval(Date, 999)";
    const { id } = await start(withoutNpm, { scripts: { start: line } }, `echo "${app}" > a.js; exec npm -s start`);
    await logHas(withoutNpm, id, 'up');
    await withoutNpm.runtime.stopContainer(id, 5000);
    expect([await withoutNpm.exit(id), await withoutNpm.log(id)]).toEqual([code, log]);
  });

  it("can't pass SIGTERM through Debian's sh", async () => {
    const app = "process.on('SIGTERM', () => console.log('bye')); console.log('up'); setInterval(Date, 999)";
    const script = `echo "${app}" > a.js; exec npm -s start`;
    const { id } = await start(withoutNpm, { scripts: { start: 'node a.js' } }, script, { image: 'node:slim' });
    await logHas(withoutNpm, id, 'up');
    await withoutNpm.runtime.stopContainer(id, 5000);
    expect([await withoutNpm.exit(id), await withoutNpm.log(id)]).toEqual([
      1,
      'up\nnpm error path /app\nnpm error command failed\nnpm error signal SIGTERM\nnpm error command sh -c node a.js\n',
    ]);
  });

  it.each(['node:alpine', 'node:slim'])('in %s, reports that a script ran out of memory', async (image) => {
    const scripts = { start: 'node a.js' };
    const script =
      'echo "const all = []; setInterval(() => all.push(Buffer.alloc(2e7, 1)), 20)" > a.js; exec npm start';
    const { id } = await start(withoutNpm, { scripts }, script, { image, memoryLimitBytes: 100 * 1024 ** 2 });
    expect([await withoutNpm.exit(id), withoutNpm.runtime.containerStatus(id)?.reason]).toEqual([137, 'OOMKilled']);
  });

  it("needs the machine's npm only for packages, and says so", async () => {
    const output = await run(
      withoutNpm,
      {},
      'rm *; npm init -y > /dev/null && npm i && npm ci && npm i word 2>&1 | head -1',
    );
    expect(output).toBe(
      '\nup to date\n\nup to date\nnpm error This lab installs packages with the npm of your machine, and found none.\n[0]',
    );
  });

  it("installs packages with their commands, but without their scripts and the project's settings", async () => {
    const script = `echo registry=http://127.0.0.1:1 > .npmrc; npm i -s -D greet && npx greet you
      grep -rl 127.0.0.1 .; npm ci -s --only=production; ls node_modules; grep greet package.json`;
    expect(await run(withNpm, { dependencies: { word: '^1' }, scripts: { postinstall: 'echo own' } }, script)).toBe(
      `npm warn greet has an install script, which this lab does not run. Most packages work without it; native addons don't.
hello you\n./.npmrc\nown\nword\n    "greet": "^1.0.0"\n[0]`,
    );
    expect(existsSync(mark)).toBe(false);
  });

  it('installs the last JavaScript release of a native tool, and locks the version that was asked for', async () => {
    const script = 'npm i -s; grep -ho "[67].0.[03]" node_modules/typescript/package.json package-lock.json';
    expect(await run(withNpm, { devDependencies: { typescript: '7' } }, script)).toBe(
      "npm warn typescript 7.0.0 needs native code, which this lab can't run. Version 6.0.3 is installed instead, so newer options don't work.\n6.0.3\n7.0.0\n[0]",
    );
  });

  it('lets a package run its scripts that are not in bin', async () => {
    const script = 'npm i -s word; cd node_modules/word; test ! -x index.js && ./say';
    expect(await run(withNpm, {}, script)).toBe('hi\n[0]');
  });

  it("prunes without the machine's npm, and keeps what the dependencies need", async () => {
    const script = `corepack enable; mkdir node_modules; cd node_modules; mkdir -p .bin a/node_modules/b b c @types/a
      echo '{"dependencies":{"b":"1"}}' > a/package.json; echo '{"peerDependencies":{"c":"1"}}' > a/node_modules/b/package.json
      ln -s ../b .bin/b; ln -s ../c .bin/c; pnpm prune --prod; echo * .bin/*`;
    expect(await run(withoutNpm, { dependencies: { a: '1' } }, script)).toBe('\nremoved 2 packages\na c .bin/c\n[0]');
  });

  it('stops `next build` with the cause, but runs `next start`', async () => {
    const script = `mkdir -p node_modules/next/dist/bin; cd node_modules/next; echo '{"version":"16.0.0"}' > package.json
      echo 'console.log(1)' > dist/bin/next; node dist/bin/next start; node dist/bin/next build`;
    expect(await run(withoutNpm, {}, script)).toMatch(/^1\nNext.js compiles with native code.*standalone.*\[1\]$/s);
  });

  it("refuses a package that depends on the machine's files", async () => {
    expect(await run(withNpm, {}, 'npm i thief > /dev/null 2>&1 || ls')).toBe('package.json\n[0]');
  });

  it.each([
    'file:/etc',
    '..',
    ' ../a',
    '~/a',
    'C:\\a',
    'a.tgz',
    'ann/repo',
    'git+ssh://a',
    'http://a/b',
    'npm:a@file:.',
  ])("keeps %s away from the machine's npm", (place) => {
    for (const check of [
      () => checkPackage(place),
      () => checkPackage(`a@${place}`),
      () => safeManifest({ devDependencies: { a: place } }),
      () => safeManifest({ dependencies: [place] }),
      () => safeManifest({ overrides: { a: { b: place } } }),
      () => safeLock({ packages: { [place]: {} } }),
      () => safeLock({ packages: { 'node_modules/a': { resolved: place } } }),
      () => safeLock({ packages: { 'node_modules/a': { dependencies: { b: place } } } }),
      () => safeLock({ dependencies: { a: { dependencies: { b: { version: place } } } } }),
    ])
      expect(check).toThrow(/only from the npm registry/);
  });
});

describe('yarn and pnpm', () => {
  type Format = keyof typeof lockFiles;
  const versions = 'grep -ro "1\\.[0-9]\\.0" node_modules/* | sort';

  function runLocked(lab: Lab, format: Format, script: string): Promise<string> {
    const [manager, text] = lockFiles[format];
    const files = {
      'package.json': JSON.stringify(lockedProject),
      [manager === 'yarn' ? 'yarn.lock' : 'pnpm-lock.yaml']: text,
    };
    return run(lab, {}, `corepack enable; ${script}`, { mounts: [filesMount('/source', files)] });
  }

  function finish<T>(work: Work<T>): T {
    for (let step = work.next(); ; step = work.next()) if (step.done) return step.value;
  }

  function layOut(manager: string, text: string, manifest: object, peers: Record<string, string[]> = {}): string[] {
    const lock = finish((manager === 'yarn' ? readYarnLock : readPnpmLock)(text, { ...manifest }));
    const tree = finish(hoist(lock, ({ name }) => peers[name] ?? [])) as Record<string, { version: string }>;
    return Object.entries(tree)
      .map(([folder, { version }]) => `${folder.replaceAll('node_modules/', '')} ${version}`)
      .sort();
  }

  const entry = (id: string, ...needs: string[]) =>
    `${id}:\n  version ${id.at(-1)}\n  dependencies:\n${needs.map((need) => `    ${need}\n`).join('')}`;

  it.each(Object.entries(lockFiles))('read the lock file of %s', (_, [manager, text]) => {
    expect(layOut(manager, text, lockedProject)).toEqual([
      'other 1.1.0',
      'tool 1.0.0',
      'tool/word 1.1.0',
      'word 1.0.0',
    ]);
  });

  it('keep a plugin beside the version of its peer that its user has', () => {
    const text = entry('user@1', 'plugin 1', 'host 2') + entry('plugin@1') + entry('host@1') + entry('host@2');
    expect(layOut('yarn', text, { dependencies: { host: '1', user: '1' } }, { plugin: ['host'] })).toEqual([
      'host 1',
      'user 1',
      'user/host 2',
      'user/plugin 1',
    ]);
  });

  it.each([
    ['yarn', 'levels', entry('a@1', 'b 1') + entry('b@1', 'a 2') + entry('a@2', 'b 2') + entry('b@2', 'a 1')],
    ['yarn', 'no entry for b@1', entry('a@1', 'b 1')],
    ['yarn', 'only from the npm registry', entry('a@1', 'b file:../1') + entry('b@file:../1')],
    ['yarn', 'yarn.lock is broken: line 1', '<<<<<<< HEAD'],
    ['pnpm', 'pnpm-lock.yaml is broken', 'a: ['],
    ['pnpm', 'no workspaces', 'lockfileVersion: 9\nimporters: {.: {}, web: {}}'],
  ])('refuse a bad lock file of %s: %s', (manager, message, text) => {
    expect(() => layOut(manager, text, { dependencies: { a: '1' } })).toThrow(message);
  });

  it('install the locked versions, and prune to them', async () => {
    const script = `NODE_ENV=production pnpm i -s --frozen-lockfile; ${versions}; pnpm prune -s --prod; ${versions}`;
    expect(await runLocked(withNpm, 'pnpm 12', script)).toBe(`node_modules/other/package.json:1.1.0
node_modules/tool/node_modules/word/package.json:1.1.0
node_modules/tool/package.json:1.0.0
node_modules/word/package.json:1.0.0
node_modules/other/package.json:1.1.0
node_modules/word/package.json:1.0.0
[0]`);
  });

  it('keep the other versions and ranges when a package is added', async () => {
    const script = `yarn add -s new@npm:word; yarn -s --frozen-lockfile --production 2> /dev/null && ${versions}; grep word package.json`;
    expect(
      await runLocked(withNpm, 'Yarn 1', script),
    ).toBe(`warning This lab does not write yarn.lock. npm chose the versions that are not locked.
node_modules/new/package.json:1.2.0
node_modules/other/package.json:1.1.0
node_modules/word/package.json:1.0.0
    "new": "npm:word@^1.2.0",
    "other": "npm:word@1",
    "word": "^1.0.0"
[0]`);
  });

  it.each([
    [`sed -i 's/, word@1//' yarn.lock`, 'The lock file is broken'],
    ['head -c 2200000 /dev/zero >> yarn.lock', 'yarn.lock is larger'],
  ])('after `%s`, fail only if the install is frozen', async (damage, cause) => {
    expect(await runLocked(withoutNpm, 'Yarn 1', `${damage}; yarn --frozen-lockfile; yarn`)).toMatch(
      new RegExp(`^error ${cause}.*\nwarning Ignoring yarn.lock: ${cause}.*\nerror This lab installs packages`),
    );
  });

  const both = { tool: '1', word: '1.1.0' };
  it.each([
    ['yarn -s', { dependencies: { tool: '1' }, resolutions: { '**/word': '1.0.0' } }, '1.0.0'],
    ['yarn -s', { dependencies: both, resolutions: { word: '1.0.0' } }, '1.0.0 1.1.0'],
    ['pnpm i -s', { dependencies: both, pnpm: { overrides: { word: '1.0.0' } } }, '1.0.0'],
    ['pnpm i -s', { dependencies: both, pnpm: { overrides: { 'tool@1>word': '1.0.0' } } }, '1.0.0 1.1.0'],
  ])('with `%s` and %j, install %s', async (command, manifest, expected) => {
    const words = 'find . -path "*/word/package.json" | xargs grep -ho "1\\.[0-9]\\.0" | sort | xargs';
    expect(await run(withNpm, manifest, `corepack enable; ${command} 2> /dev/null; ${words}`)).toBe(`${expected}\n[0]`);
  });

  it('apply a resolution that the lock file does not have yet', async () => {
    const script = `sed -i 's/^{/{"resolutions":{"tool\\/word":"1.2.0"},/' package.json; yarn -s; ${versions}`;
    expect(await runLocked(withNpm, 'Yarn 1', script)).toContain('tool/node_modules/word/package.json:1.2.0');
  });

  it.each([
    ['yarn', { resolutions: { 'a/b/word': '1' } }, 'can\'t apply {"a/b/word":"1"}'],
    ['yarn', { resolutions: { word: 'file:../word' } }, 'only from the npm registry'],
    ['pnpm i', { pnpm: { overrides: { word: '-' } } }, 'can\'t apply {"word":"-"}'],
    ['echo "overrides: {word: \'-\'}" > pnpm-workspace.yaml; pnpm i', {}, 'can\'t apply {"word":"-"}'],
  ])('with `%s`, refuse %j', async (command, manifest, message) => {
    const output = await run(withoutNpm, { dependencies: { tool: '1' }, ...manifest }, `corepack enable; ${command}`);
    expect([output, output.slice(-3)]).toEqual([expect.stringContaining(message), '[1]']);
  });

  it("give options to a script that has the name of the other's command", async () => {
    expect(await run(withoutNpm, { scripts: { fetch: 'echo' } }, 'yarn -s fetch --all')).toBe('--all\n[0]');
  });

  const changed = 'sed -i s/1.0.0/1.1.0/ package.json';
  const removed = 'sed -i s/devDependencies/unused/ package.json';
  // An install that passes the check goes on to look for the machine's npm.
  const passes = 'This lab installs packages';
  it.each<[Format, string, string]>([
    ['Yarn 1', `${changed}; yarn --frozen-lockfile`, 'Your lockfile needs to be updated'],
    ['Yarn 1', `${removed}; yarn --frozen-lockfile`, passes],
    ['Yarn 1', `echo 'unused@file:a:' >> yarn.lock; yarn --frozen-lockfile`, passes],
    ['Yarn 1', 'rm yarn.lock; yarn --frozen-lockfile', passes],
    ['Yarn 1', 'yarn --modules-folder a', '--modules-folder is not supported'],
    ['Yarn 4', 'yarn install --immutable', passes],
    ['Yarn 4', 'yarn workspaces focus --all --production', passes],
    ['Yarn 4', `${removed}; yarn install --immutable`, 'YN0028'],
    ['pnpm 12', `${removed}; pnpm i --frozen-lockfile`, 'ERR_PNPM_OUTDATED_LOCKFILE'],
    ['pnpm 12', `${changed}; CI=true pnpm i`, 'ERR_PNPM_OUTDATED_LOCKFILE'],
    ['pnpm 12', `${changed}; CI=true pnpm i --no-frozen-lockfile`, passes],
    ['pnpm 12', 'cd /; pnpm --dir app i --store-dir /store --frozen-lockfile', passes],
    ['pnpm 12', 'echo "overrides: {word: 1.0.0}" > pnpm-workspace.yaml; pnpm ci', 'ERR_PNPM_LOCKFILE_CONFIG_MISMATCH'],
    ['pnpm 12', 'rm pnpm-lock.yaml; pnpm i --frozen-lockfile', 'ERR_PNPM_NO_LOCKFILE'],
  ])('with %s, `%s` says: %s', async (format, script, message) => {
    expect(await runLocked(withoutNpm, format, script)).toMatch(new RegExp(`^error ${message}.*\\[1\\]$`, 's'));
  });
});

it('the node image gives options to node', async () => {
  expect(await run(withoutNpm, {}, '', { args: ['-p', 'process.pid'] })).toBe('1\n[0]');
});

it("Node.js writes to the container's log through /proc/1/fd", async () => {
  const { id } = await start(withoutNpm, {}, 'exec sleep 99');
  const result = await withoutNpm.exec(id, ['node', '-e', "fs.writeFileSync('/proc/1/fd/1', 'hello\\n')"]);
  await withoutNpm.runtime.stopContainer(id, 0);
  expect([result, await withoutNpm.log(id)]).toEqual([{ stdout: '', stderr: '', code: 0 }, 'hello\n']);
});

it('node --watch starts a program again when its file changes', async () => {
  const write = (text: string) =>
    `echo "require('net').createServer().listen(80, () => console.log('${text}'))" > a.js`;
  const { id } = await start(withoutNpm, {}, `${write('first')}; exec node --watch a.js`);
  await logHas(withoutNpm, id, 'first');
  await withoutNpm.exec(id, ['sh', '-c', write('second')]);
  await logHas(withoutNpm, id, 'second');
  await withoutNpm.runtime.stopContainer(id, 5000);
  expect(await withoutNpm.exit(id)).toBe(143);
});

it.each([
  ['node:alpine', 'addgroup -g 1001 -S team && adduser -S app -u 1002 -G team'],
  ['node', 'groupadd --gid 1001 team && useradd -m -u 1002 -g team app'],
])('%s can add a user for an app', async (image, line) => {
  expect(await run(withoutNpm, {}, `${line}; tail -1 /etc/passwd; stat -c %u /home/app; adduser app`, { image })).toBe(
    "app:x:1002:1001::/home/app:/bin/sh\n1002\nadduser: user 'app' in use\n[1]",
  );
});
