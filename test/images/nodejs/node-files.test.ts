import { execFileSync } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { encodeText } from '../../../src/base/index.ts';
import type { ContainerConfig } from '../../../src/nodes/containers/index.ts';
import { fsTour } from './fs-tour.ts';
import { type Lab, containerConfig, createLab, filesMount, logHas } from '../../nodes/containers/lab.ts';
import { buildPreload } from './node-lab.ts';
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
