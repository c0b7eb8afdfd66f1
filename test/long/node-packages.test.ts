/** Real versions of Node.js and real packages. These tests need the npm registry. */
import path from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { root } from '../../scripts/root.ts';
import { createPackages } from '../../src/platform/real/index.ts';
import { type Lab, createLab, filesMount } from '../nodes/containers/lab.ts';
import { buildPreload } from '../images/nodejs/node-lab.ts';
import { needsNpmRegistry } from '../support/registries.ts';
import { sampleOf } from './sample.ts';

const needsRegistry = needsNpmRegistry();
let preload: Awaited<ReturnType<typeof buildPreload>>;
let lab: Lab;
beforeAll(async () => {
  preload = await buildPreload();
  const cacheFolder = path.join(root, '.vscode-test', 'cache', 'drydock', 'packages');
  const packages = createPackages({
    cacheFolder,
    scratchFolder: preload.rootFolder,
    downloads: true,
    environment: process.env,
  });
  lab = createLab({ processFiles: { ...preload, packages } });
});

async function run(image: string, files: Readonly<Record<string, string>>, script: string): Promise<string> {
  const args = ['sh', '-ec', `cp -r /source /app; cd /app; ${script}`];
  const { id } = await lab.run({ image, args, mounts: [filesMount('/source', files)] });
  await lab.exit(id);
  return lab.log(id);
}

const app = `
fs.promises.writeFile('public/version', process.version.split('.')[0]).then(() =>
  express().use(express.static('public')).listen(3000, () =>
    http.get('http://localhost:3000/version', (answer) => answer.on('data', (text) => process.exit(console.log(String(text)))))));`;

it.each(sampleOf('versions', [14, 16, 18, 20, 22, 24, 26], 1))(
  'node:%i runs express in that version, as CommonJS and as a module',
  needsRegistry,
  async (major) => {
    const files = {
      'app.js': `const express = require('express'), fs = require('fs'), http = require('http'); ${app}`,
      'app.mjs': `import express from 'express'; import fs from 'fs'; import http from 'http'; ${app}`,
    };
    expect(await run(`node:${major}`, files, 'mkdir public; npm i -s express@4; node app; node app.mjs')).toBe(
      `v${major}\nv${major}\n`,
    );
  },
);

it('builds with a global TypeScript, and tests with mocha', needsRegistry, async () => {
  const files = {
    'package.json': JSON.stringify({
      scripts: { build: 'tsc --outDir dist sum.ts', test: 'mocha -R json' },
      devDependencies: { mocha: '10' },
    }),
    'sum.ts': 'export const sum = (a: number, b: number) => a + b;',
    'test/sum.js': "it('adds', () => require('assert').equal(require('../dist/sum').sum(1, 2), 3));",
  };
  const script = `npm i -s -g typescript@5; npm i -s; npm run -s build; npm -s test | grep '"passes": 1'`;
  expect(await run('node:24-alpine', files, script)).toBe('    "passes": 1,\n');
});

it("runs the app of express's generator", needsRegistry, async () => {
  const script = `npx express-generator@4 --view=ejs -f > /dev/null; npm i -s; npm start > /dev/null &
    for i in $(seq 100); do curl -s localhost:3000 > page && break; sleep 0.2; done; grep Welcome page`;
  expect(await run('node:24', {}, script)).toBe(
    'npm warn exec The following package was not found and will be installed: express-generator@4\n    <p>Welcome to Express</p>\n',
  );
});

it.each(sampleOf('versions with threads', [14, 18, 24], 1))(
  'node:%i has children, forks and threads',
  needsRegistry,
  async (major) => {
    const main = `
    const { execSync, fork } = require('child_process'), threads = require('worker_threads');
    if (!threads.isMainThread) threads.parentPort.postMessage('thread');
    else if (process.send) new threads.Worker(__filename).on('message', (text) => process.send(text + execSync('echo ", shell"')));
    else fork(__filename).on('message', (text) => process.stdout.write('fork, ' + text));`;
    expect(await run(`node:${major}`, { 'main.js': main }, 'node main.js')).toBe('fork, thread, shell\n');
  },
);

it('has stand-ins for sqlite3 and bcrypt', needsRegistry, async () => {
  const main = `
    const db = new (require('sqlite3').verbose().Database)('users.db'), bcrypt = require('bcrypt');
    db.serialize(() => {
      db.run('create table if not exists users (id integer primary key, name unique, hash)');
      db.run('insert into users (name, hash) values (?, ?)', ['kim', bcrypt.hashSync('secret', 4)], function (error) {
        console.log(error ? error.code : this.lastID);
      });
      db.get('select * from users where name = $name', { $name: 'kim' }, (_, row) => console.log(bcrypt.compareSync('secret', row.hash)));
    });`;
  const script = 'corepack enable; pnpm add sqlite3@5 bcrypt@6 >/dev/null 2>&1; node main.js; node main.js';
  expect(await run('node:18', { 'main.js': main }, script)).toBe('1\ntrue\nSQLITE_CONSTRAINT\ntrue\n');
});

it('builds with Vite', needsRegistry, async () => {
  const files = {
    'package.json': '{"type":"module"}',
    'vite.config.js':
      "import { defineConfig } from 'vite'; export default defineConfig({ build: { outDir: 'site' } });",
    'index.html': '<script type="module" src="/main.ts"></script>',
    'main.ts': 'const answer: number = 42; console.log(answer);',
  };
  const script = "npm i -s vite@5 2>/dev/null; npx vite build -l error; grep -ho '42' site/assets/*.js";
  expect(await run('node:20', files, script)).toBe('42\n');
});
