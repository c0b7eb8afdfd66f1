import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { createRealWorld } from '../../src/platform/real/index.ts';
import { createProcesses } from '../../src/platform/real/processes.ts';
import { system } from '../../src/platform/real/systems/index.ts';
import { createLab, filesMount } from '../nodes/containers/lab.ts';
import { buildPreload } from '../images/nodejs/node-lab.ts';
import { needsPosix } from '../support/needs.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { type StandInOptions, writeStandIn } from './stand-in.ts';

describe('Node.js programs on the stand-in for Electron', needsPosix, () => {
  let preload: Awaited<ReturnType<typeof buildPreload>>;
  let folder: string;
  beforeAll(async () => {
    preload = await buildPreload();
    folder = temporaryFolder();
  });

  const labOn = async (options: StandInOptions = {}) => {
    const electron = await writeStandIn(path.join(folder, options.permissionModel ?? 'code'), options);
    const world = { ...createRealWorld('/nonexistent'), processes: createProcesses(system, electron) };
    const notes = new Set<string>();
    const processFiles = {
      ...preload,
      onUnconfined: () => notes.add('unconfined'),
      onAddonsAllowed: () => notes.add('addons allowed'),
    };
    return { lab: createLab({ world, processFiles }), notes };
  };

  it('start with --allow-addons, stay confined, and see nothing of Electron', async () => {
    const { lab, notes } = await labOn();
    const script = `
      if (process.send) process.send('forked', () => process.disconnect());
      else {
        console.log(process.versions.electron, process.versions.chrome, process.resourcesPath);
        console.log(process.permission.has('fs.read', '/'), process.permission.has('child'));
        try { process.dlopen({}, 'a.node'); } catch (error) { console.log(error.code); }
        require('child_process').fork(__filename).on('message', (message) => console.log(message));
      }`;
    const mounts = [filesMount('/app', { 'app.js': script })];
    const run = await lab.run({ image: 'node:24', command: ['node', '/app/app.js'], mounts });
    const code = await lab.exit(run.id);
    expect(await lab.log(run.id)).toBe('undefined undefined undefined\nfalse false\nERR_DLOPEN_FAILED\nforked\n');
    expect([code, ...notes]).toEqual([0, 'addons allowed']);
  });

  it.each(['crashes', 'ignored'] as const)('run unconfined where the permission model %s', async (permissionModel) => {
    const { lab, notes } = await labOn({ permissionModel });
    const run = await lab.run({ image: 'node:24', command: ['node', '-p', '6 * 7'] });
    expect([await lab.exit(run.id), await lab.log(run.id), ...notes]).toEqual([0, '42\n', 'unconfined']);
  });

  it('do not lose their confinement because a probe was killed, and the next one tries again', async () => {
    const electron = await writeStandIn(path.join(folder, 'killed'));
    await writeFile(electron, '#!/bin/sh\nkill -KILL $$\n');
    const processes = createProcesses(system, electron);
    await expect(processes.confinement()).rejects.toThrow('Node.js did not start in time');
    await writeStandIn(path.dirname(electron));
    expect(await processes.confinement()).toBe('allow-addons');
  });
});
