// @module-tag mocks-vscode
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { symlinkSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it, onTestFinished, vi } from 'vitest';
import { root } from '../../../../../scripts/root.ts';
import { isLocked } from '../../../../../src/editor/extension/cluster/lab/lab-folder.ts';
import { createWindowLabs } from '../../../../../src/editor/extension/cluster/lab/window-labs.ts';
import { resourceRefs } from '../../../../../src/kubernetes/api/index.ts';
import { checkComputerPort, readOpenPorts, realSockets } from '../../../../../src/platform/real/index.ts';
import { screen } from '../../../../support/fake-vscode.ts';
import { buildProgram } from '../../../../support/program.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

vi.mock('vscode', () => import('../../../../support/fake-vscode.ts'));
screen.settings.set('autoStart', 'never');

const labId = 'lesson-labs/pods';
const home = temporaryFolder();
symlinkSync(path.dirname((await buildProgram()).cliPath), path.join(home, 'dist'), 'junction');

function openWindow() {
  const workspaceState = { get: () => undefined, update: () => undefined };
  const context = { extensionPath: home, globalStorageUri: { fsPath: home }, workspaceState };
  const labs = createWindowLabs(context as never, { info() {}, error() {}, warn() {} } as never);
  onTestFinished(() => labs.shutDown());
  return labs;
}

/** A process that only has the mark of a window. */
async function showInOtherProcess(dataDir: string) {
  const lock = JSON.stringify(pathToFileURL(path.join(root, 'src/platform/real/lock.ts')));
  const script = `await (await import(${lock})).lockFolder(process.argv[1]); console.log(); process.stdin.resume()`;
  const child = spawn(process.execPath, ['--input-type=module', '-e', script, path.join(`${dataDir}.shown`, 'other')]);
  onTestFinished(() => void child.kill());
  await once(child.stdout, 'data');
  return child;
}

it('a lesson’s lab has the computer’s ports only while a window shows it', { timeout: 180_000 }, async () => {
  const [first, second] = [openWindow(), openWindow()];
  const folder = first.folderOf(labId);
  const free = await realSockets.listen(0, () => undefined);
  const { port } = free;
  free.dispose();
  const hasPort = (expected: boolean) =>
    expect.poll(async () => (await readOpenPorts(folder)).includes(port), { timeout: 30_000 }).toBe(expected);

  first.use(labId, false, 'Pods');
  const spec = { type: 'LoadBalancer', ports: [{ port }] };
  const services = (await first.start()).client.resource(resourceRefs.Service);
  await services.create({ metadata: { namespace: 'default', name: 'web' }, spec } as never);
  await hasPort(true);
  expect(await checkComputerPort(port)).toEqual({ port, cause: 'Lab', lab: 'Lesson lab (Pods)' });
  const { pid = 0 } = first;

  first.linger();
  await hasPort(false);
  expect(await checkComputerPort(port)).toBeUndefined();
  second.use(labId);
  await second.start();
  await hasPort(true);
  second.linger();
  await hasPort(false);

  const crashing = await showInOtherProcess(folder);
  await hasPort(true);
  crashing.kill('SIGKILL');
  await hasPort(false);

  first.use(labId);
  await hasPort(true);
  expect(first.pid).toBe(pid);

  first.linger();
  process.kill(pid, 'SIGKILL');
  await expect.poll(() => isLocked(folder)).toBe(false);
  await expect.poll(() => first.removeIfIdle(labId)).toBe(true);
});
