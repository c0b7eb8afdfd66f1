import { execFileSync } from 'node:child_process';
import { appendFileSync, mkdirSync, mkdtempSync, readFileSync, realpathSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { encodeText } from '../../../src/base/index.ts';
import type { ContainerConfig } from '../../../src/nodes/containers/index.ts';
import { fsTour } from './fs-tour.ts';
import { type Lab, containerConfig, createLab, filesMount, logHas } from '../../nodes/containers/lab.ts';
import { createBinder } from '../../lab/docker-engine/bound-folder.ts';
import { buildPreload } from './node-lab.ts';
import { pathTourFiles, pathTourScript } from './path-tour.ts';
import { needsLinux } from '../../support/needs.ts';

let preload: Awaited<ReturnType<typeof buildPreload>>;
let lab: Lab;
beforeAll(async () => {
  preload = await buildPreload();
  lab = createLab({ processFiles: preload });
});

const start = (script: string, more: Partial<ContainerConfig> = {}) =>
  lab.run({ image: 'node', command: ['node', '-e', script], ...more });

async function output(script: string, more: Partial<ContainerConfig> = {}): Promise<string> {
  const { id } = await start(script, more);
  await lab.exit(id);
  return lab.log(id);
}

describe('the files of a Node.js program', () => {
  // Other systems have other errors and rights than a container.
  it('behave as real files do', needsLinux, async () => {
    const cwd = mkdtempSync(`${preload.rootFolder}-real`);
    const real = execFileSync(process.execPath, ['-e', fsTour], { cwd, encoding: 'utf8' });
    expect(await output(fsTour, { workingDir: '/work' })).toBe(real);
    const mounts = [await (await createBinder())(`${cwd}-bound`, '/work')];
    expect(await output(fsTour, { workingDir: '/work', mounts })).toBe(real);
  });

  it("on a bind mount report only the user's changes, and stay open when the user renames them", async () => {
    const folder = mkdtempSync(`${preload.rootFolder}-bound`);
    for (const name of ['log', 'still.js']) writeFileSync(`${folder}/${name}`, '');
    const script = `const log = fs.openSync('/m/log', 'a+');
      fs.watch('/m', (_, name) => {
        if (name === 'still.js') process.exit(1);
        fs.writeSync(log, 'program');
        process.exit(0);
      });
      console.log('watching');`;
    const { id } = await start(script, { mounts: [await (await createBinder())(folder, '/m')] });
    await logHas(lab, id, 'watching');
    appendFileSync(`${folder}/log`, 'user ');
    renameSync(`${folder}/log`, `${folder}/a.log`);
    expect([await lab.exit(id), readFileSync(`${folder}/a.log`, 'utf8')]).toEqual([0, 'user program']);
  });

  it("have the container's paths, as in the real Node.js", needsLinux, async () => {
    const cwd = realpathSync(mkdtempSync(`${preload.rootFolder}-real`));
    for (const [name, text] of Object.entries(pathTourFiles)) {
      mkdirSync(dirname(join(cwd, name)), { recursive: true });
      writeFileSync(join(cwd, name), text);
    }
    const env = { PATH: `${dirname(process.execPath)}:/usr/bin:/bin` };
    const real = execFileSync('sh', ['-c', pathTourScript], { cwd, env, encoding: 'utf8' });
    const mounts = [filesMount('/app', pathTourFiles)];
    expect(await output('', { command: ['sh', '-c', pathTourScript], workingDir: '/app', mounts })).toBe(
      real.replaceAll(cwd, '/app').replaceAll(cwd.replaceAll('/', '|'), '|app'),
    );
  });

  it("fail with the user's line, and without the lab's code", async () => {
    const mounts = [filesMount('/app', { 'a.js': "\nrequire('fs').readFileSync('/app');" })];
    const log = await output('', { command: ['node', '/app/a.js'], mounts });
    expect(log).toMatch(/^Error: EISDIR: .*\n {4}at Object.<anonymous> \(\/app\/a.js:2:15\)\n/);
    expect(log).not.toContain('drydock');
  });

  it('are hidden by a folder without x, but not from a relative path', async () => {
    const app = `mkdir -p /root/app/node_modules/p; cd /root/app; echo 1 > a.js; echo 1 > b.mjs; echo 1 > node_modules/p/index.js`;
    const tries = `const code = (work) => { try { return String(work()).trim(); } catch (error) { return error.code; } };
      console.log(process.cwd(), ...[() => fs.readFileSync("a.js"), () => fs.readFileSync("/root/app/a.js"), () => require("./a.js"),
        () => require("p"), () => child_process.execSync("cat a.js"), () => process.chdir("/root")].map(code));
      import("./b.mjs").catch((error) => console.log(error.code));`;
    const command = ['sh', '-c', `${app}; su node -c 'node -e "$TRIES"'`];
    expect(await output('', { command, environment: { TRIES: tries } })).toBe(
      '/root/app 1 EACCES MODULE_NOT_FOUND MODULE_NOT_FOUND 1 EACCES\nERR_MODULE_NOT_FOUND\n',
    );
  });

  it('include standard input, of which the program takes only what it reads', async () => {
    const script = `printf 'a\\nbcdef\\n' | {
        node -e 'process.stdin.resume().pause()'; read line; echo $line
        node -e 'const b = Buffer.alloc(2); fs.readSync(0, b); console.log(String(b)); fs.read(0, b, 0, 1, null, () => console.log(String(b)))'
        cat; }
      seq 30000 | node -e '(async () => { let n = 0; for await (const chunk of process.stdin) n += chunk.length; console.log(n); })()'
      echo whole | node -p 'fs.readFileSync("/dev/stdin", "utf8")'`;
    expect(await output('', { command: ['sh', '-c', script] })).toBe('a\nbc\ndc\nef\n168894\nwhole\n\n');
  });

  it('refuse a link whose target is too long, and work afterwards', async () => {
    const link = "try { fs.symlinkSync('x'.repeat(n), '/l'); console.log('made') } catch (e) { console.log(e.code) }";
    expect(await output(`for (const n of [500000, 4096, 4095]) ${link}`)).toBe('ENAMETOOLONG\nENAMETOOLONG\nmade\n');
  });

  it('keep every write of two busy programs on one volume, also after SIGKILL', async () => {
    const mounts = [{ containerPath: '/data', readOnly: false, sharedFolder: 'data' }];
    const append = "for (let i = 0; i < 100; i++) fs.appendFileSync('/data/log', 'x\\n');";
    const first = await start(`${append} console.log('done'); for (;;);`, { mounts });
    const second = await lab.runtime.createContainer(
      first.sandbox.id,
      containerConfig({ image: 'node', command: ['sleep', '100'], mounts }),
    );
    await lab.runtime.startContainer(second);
    await Promise.all([
      lab.exec(second, ['node', '-e', append]),
      logHas(lab, first.id, 'done').then(() => lab.runtime.stopContainer(first.id, 0)),
    ]);
    expect((await lab.exec(second, ['grep', '-c', 'x', '/data/log'])).stdout).toBe('200\n');
    await lab.runtime.stopPodSandbox(first.sandbox.id);
  });

  it('show what exec writes and what changes in a ConfigMap', async () => {
    const files = new Map([['color', encodeText('red')]]);
    const { id } = await start(
      `fs.watch('/config', (event, name) => {
        fs.writeFileSync('/dev/termination-log', [event, fs.readFileSync('/config/' + name), fs.readFileSync('/a')].join());
        process.exit();
      }); console.log('up')`,
      { mounts: [{ containerPath: '/config', readOnly: true, files }] },
    );
    await logHas(lab, id, 'up');
    await lab.exec(id, ['sh', '-c', 'printf hello > /a']);
    files.set('color', encodeText('tan'));
    await lab.exit(id);
    expect(lab.runtime.containerStatus(id)?.message).toBe('change,tan,hello');
  });

  it('have rights and limits', async () => {
    const script = `for (const step of [
      () => fs.writeFileSync('/etc/a', ''),
      () => fs.writeFileSync('/config/a', ''),
      () => fs.ftruncateSync(fs.openSync('/tmp/a', 'w'), 2 ** 40),
      () => fs.ftruncateSync(fs.openSync('/tmp/a', 'w'), -5),
      () => { fs.writeSync(4, Buffer.alloc(8, 255)); try { fs.statSync('/'); } catch { throw { code: 'closed' }; } },
    ]) try { step(); } catch (error) { console.log(error.code); }`;
    const more = { runAs: { uid: 1000, groups: [] }, mounts: [filesMount('/config', {})] };
    expect(await output(script, more)).toBe('EACCES\nEROFS\nENOSPC\nEINVAL\nclosed\n');
  });

  it('can be ES modules, and a changed module is loaded at the next start', async () => {
    const source = filesMount('/source', {
      'package.json': '{"type": "module"}',
      'main.js': `import { readFile } from 'node:fs/promises'; import old from 'old'; import { n } from './n.js';
        console.log(old, n, (await import('/app/n.js')).n, await readFile(new URL('a.txt', import.meta.url), 'utf8'));`,
      'n.js': 'export const n = 1;',
      'a.txt': 'text',
      'node_modules/old/index.js': "module.exports = require('/app/package.json').type;",
    });
    const command = ['sh', '-c', 'cp -r /source /app; cd /app; node main.js; sed -i s/1/2/ n.js; node main'];
    expect(await output('', { command, mounts: [source] })).toBe('module 1 1 text\nmodule 2 2 text\n');
  });
});
