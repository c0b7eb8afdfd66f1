import { beforeAll, describe, expect, it } from 'vitest';
import { build } from 'esbuild';
import { browserOptions } from '../../../scripts/site/browser-build.ts';
import { desktopOnlyText } from '../../../src/base/index.ts';
import { createTabProcesses } from '../../../src/editor/web/processes/tab-processes.ts';
import type { WebWorker } from '../../../src/platform/browser/bundles.ts';
import { createRealWorld } from '../../../src/platform/real/index.ts';
import { buildPreload } from '../../images/nodejs/node-lab.ts';
import { createLab, filesMount, type Lab, logHas } from '../../nodes/containers/lab.ts';

/** Which cases run. */
interface Sample {
  isSampled(name: string, sample: readonly string[]): boolean;
  itIfLong(title: string, run: () => Promise<void>): void;
}

const allCases: Sample = { isSampled: () => true, itIfLong: it };

/** The Worker's script, as the site's build makes it. */
export async function buildNodeWorker(): Promise<string> {
  const entryPoints = { 'node-worker': 'src/editor/web/node-worker/main.ts' };
  const options = browserOptions({ entryPoints, outdir: 'unwritten' });
  const { outputFiles } = await build({ ...options, splitting: false, write: false });
  return outputFiles[0]?.text ?? '';
}

const files = {
  'main.js': `#!/usr/bin/env node
    const lib = require('./lib');
    console.log(lib, require('./data.json'), require.main === module, process.argv.slice(2), require('./lib') === lib);`,
  'lib.js': 'exports.isMain = require.main === module;',
  'data.json': '{"a": [1]}',
  'throws.js': 'const a = 1;\nfunction f() {\n  missing(a);\n}\nsetTimeout(f, 1);\n',
  'broken.js': 'const a = 1;\nconst b = ;\n',
  'modern.js': "import os from 'os';\n",
};
const script = (code: string) => ['node', '-e', code];

/** Each must print the same, and end in the same way, as on the desktop. */
const programs: Readonly<Record<string, readonly string[]>> = {
  modules: ['node', '/app/main.js', 'x', '--y'],
  'a server and its client': script(`const server = http.createServer((request, response) => request.pipe(response));
    server.listen(8080, () => http.request({ port: 8080, method: 'POST' }, async (response) => {
      let length = 0;
      for await (const chunk of response) length += chunk.length;
      console.log(response.statusCode, length, server.address());
      server.close();
    }).end('x'.repeat(1e6)))`),
  'failed connections': script(`net.connect(81).on('error', (error) => {
      console.log(error.message);
      net.connect(80, 'no-such-name').on('error', (error) => console.log(error.code));
    })`),
  'a taken port': script(
    "net.createServer().listen(80).unref(); net.createServer().listen(80).on('error', (error) => console.log(error.message))",
  ),
  'the end of the work': script(`setInterval(() => {}, 1000).unref();
    process.once('beforeExit', () => setTimeout(() => console.log('more'), 20));
    process.on('exit', (code) => console.log('exit', code));
    process.exitCode = 3;
    require('crypto').pbkdf2('a', 'b', 50000, 4, 'sha512', (_, key) => console.log(key))`),
  'process.exit': script("try { console.error('%d', 1); process.exit(260) } finally { console.log('too late') }"),
  'standard input': script(
    "readline.createInterface({ input: process.stdin }).on('line', (line) => console.log([line]))",
  ),
  'a script on standard input': ['sh', '-c', "echo 'console.log(os.hostname(), process.env.HOME)' | node"],
  'a printed value': ['node', '-p', '({ a: new Map([[1, 2]]), typo: http.createServr })'],
  'handled errors': script(`process.on('uncaughtException', (error) => console.log(error.message));
    Promise.reject(new Error('first'));
    setTimeout(() => { throw new Error('second') }, 50)`),
};

/** Each with the lines that Why? and the learner need. Stack frames differ. */
const failures: readonly (readonly [command: readonly string[], wanted: RegExp])[] = [
  [['node', '/app/mai.js'], /^Error: Cannot find module '\/app\/mai\.js'$/m],
  [
    ['node', '/app/throws.js'],
    /^\/app\/throws\.js:3\n {2}missing\(a\);\n {2}\^\n\nReferenceError: missing is not defined\n/,
  ],
  [script("(async () => { throw new TypeError('late') })()"), /^TypeError: late$/m],
  [script('net.createServer().lisen(80)'), /^TypeError: .*lisen is not a function/m],
  [script('if (true) {'), /^SyntaxError: Unexpected end of input$/m],
];

const refusals: readonly (readonly [command: readonly string[], name: string])[] = [
  [script("try { require('fs') } catch { console.log('my fault') }"), 'node:fs'],
  [script('os.cpus()'), 'os.cpus'],
  [script("fetch('http://localhost')"), 'fetch'],
  [script("try { require('crypto').createHash('md5').copy() } catch { console.log('my fault') }"), 'Hash.copy'],
  [script("require('crypto').createHash('sha3-256')"), 'The hash sha3-256'],
  [script("require('crypto').createCipheriv('aes-128-ctr', 'k'.repeat(16), 'n'.repeat(16))"), 'The cipher aes-128-ctr'],
  [script('util.types.isDate(0)'), 'util.types.isDate'],
  [script('stream.Readable.toWeb(process.stdin)'), 'Readable.toWeb'],
  [script("readline.createInterface(process.stdin).question('?')"), 'readline.question'],
  [
    script('http.createServer((_, it) => it.setHeaders(new Map()).end()).listen(81, () => http.get({ port: 81 }))'),
    'OutgoingMessage.setHeaders',
  ],
  [['node', '/app/modern.js'], 'import/export'],
  [['npm', 'install'], 'npm'],
];

async function startContainer(lab: Lab) {
  const { id } = await lab.run(
    { image: 'node', command: ['sleep', '1000'], mounts: [filesMount('/app', files)] },
    { hostname: 'a' },
  );
  return (command: readonly string[]) => lab.exec(id, command, 'one\ntwo');
}

/** The tests of `node` in a Worker. The lab runs in this process. Only a browser tells the place of a syntax error. */
export function describeNodeWorker(
  startWorker: () => WebWorker,
  kind: 'browser' | 'thread',
  { isSampled, itIfLong } = allCases,
): void {
  const createTabLab = () =>
    createLab({
      world: { ...createRealWorld('/nonexistent'), processes: createTabProcesses(startWorker) },
      processFiles: { preloadPath: '/dist/pod-preload.js', rootFolder: '/pods' },
    });

  describe(`node in a ${kind}'s Worker`, () => {
    let inTab: Awaited<ReturnType<typeof startContainer>>;
    let onDesktop: typeof inTab;
    beforeAll(async () => {
      inTab = await startContainer(createTabLab());
      onDesktop = await startContainer(createLab({ processFiles: await buildPreload() }));
    });

    const sampled = Object.entries(programs).filter(([name]) => isSampled(name, ['a server and its client']));
    it.each(sampled)('does the same as Node.js: %s', async (_name, command) => {
      const wanted = await onDesktop(command);
      expect(wanted.stdout + wanted.stderr).not.toBe('');
      expect(await inTab(command)).toEqual(wanted);
    });

    it('refuses an option that Node.js does not know, and skips the value of a known one', async () => {
      for (const run of [inTab, onDesktop]) {
        const refused = { code: 9, stdout: '', stderr: 'node: bad option: --greeting\n' };
        expect(await run(['node', '--greeting', 'welcome'])).toEqual(refused);
        expect(await run(['node', '--title', 'web', '-p', '1'])).toEqual({ code: 0, stdout: '1\n', stderr: '' });
      }
    });

    const syntaxError = [
      ['node', '/app/broken.js'],
      /^\/app\/broken\.js:2\nconst b = ;\n {10}\^\n\nSyntaxError: /,
    ] as const;
    for (const [command, wanted] of kind === 'browser' ? [...failures, syntaxError] : failures)
      itIfLong(`reports an uncaught error as Node.js does: ${command.at(-1)}`, async () => {
        const failure = { code: 1, stdout: '', stderr: expect.stringMatching(wanted) };
        expect([await inTab(command), await onDesktop(command)]).toEqual([failure, failure]);
      });

    it.each(refusals.filter(([, name]) => isSampled(name, ['node:fs', 'Hash.copy', 'npm'])))(
      'names the desktop for %j',
      async (command, name) => {
        expect(await inTab(command)).toEqual({ code: 126, stdout: '', stderr: `${desktopOnlyText(name)}\n` });
      },
    );

    itIfLong('gives SIGTERM to a handler, and otherwise ends even an endless loop', async () => {
      const lab = createTabLab();
      const stop = async (code: string) => {
        const { id } = await lab.run({ image: 'node', command: script(code) });
        await logHas(lab, id, 'ready');
        await lab.runtime.stopContainer(id, 60_000);
        return lab.exit(id);
      };
      const handling = "process.on('SIGTERM', () => process.exit(5)); setInterval(() => console.log('ready'), 50)";
      expect([await stop(handling), await stop("for (;;) console.log('ready')")]).toEqual([5, 143]);
    });

    itIfLong('kills a program for the buffers that it keeps, and not for its garbage', async () => {
      const lab = createTabLab();
      const run = async (keeps: boolean) => {
        const code = `let parts = [], count = 0; setInterval(() => {
          if (!${keeps}) parts = [];
          if (++count <= 15) parts.push(Buffer.alloc(10e6));
          else if (!${keeps}) process.exit();
        }, 100)`;
        const { id } = await lab.run({ image: 'node', command: script(code), memoryLimitBytes: 40e6 });
        await lab.exit(id);
        return lab.runtime.containerStatus(id)?.reason;
      };
      expect(await Promise.all([run(true), run(false)])).toEqual(['OOMKilled', 'Completed']);
    });

    itIfLong('serves another pod, and knows its address', async () => {
      const lab = createTabLab();
      const kubia = await lab.run({ image: 'luksa/kubia' }, { hostname: 'kubia' });
      const client = await lab.run({ image: 'curlimages/curl', command: ['sleep', '1000'] });
      const visit = async () => (await lab.exec(client.id, ['curl', '-s', `${kubia.sandbox.ip}:8080`])).stdout;
      await expect.poll(visit, { timeout: 20_000 }).toBe("You've hit kubia\n");
      await logHas(lab, kubia.id, `Received request from ::ffff:${client.sandbox.ip}`);
      await lab.runtime.stopContainer(kubia.id, 0);
    });

    itIfLong("runs kubectl in the lab's thread", async () => {
      const lab = createTabLab();
      const { id } = await lab.run({ image: 'bitnami/kubectl', command: ['sleep', '1000'] });
      const { code, stdout } = await lab.exec(id, ['kubectl', 'version', '--client']);
      expect([code, stdout]).toEqual([0, expect.stringContaining('Client Version')]);
    });
  });
}
