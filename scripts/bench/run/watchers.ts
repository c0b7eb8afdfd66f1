import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, openSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { root } from '../../root.ts';
import { type Project, registryUser, savedFileOf } from './project.ts';

/** A tool that runs a project, and runs it again after each save. */
export interface Watcher {
  /** Makes a change ready, and returns the function that saves it. */
  edit(source: string): Promise<() => Promise<void>>;
  stop(): Promise<void>;
}

const cli = path.join(root, 'dist', 'cli.js');
const tilt = process.env['TILT'] ?? 'tilt';

/** True if TILT names Tilt, or the PATH has it. */
export const hasTilt = (home: string): boolean =>
  spawnSync(tilt, ['version'], { env: { ...environmentOf(home), ...offlineTilt } }).status === 0;

/** Starts `drydock run --watch`. */
export function startCommandLine(project: Project, lab: string): Watcher {
  return startProgram(project, process.execPath, [cli, 'run', 'k8s', '--watch'], labEnvironmentOf(project, lab));
}

/** Tilt has no setting that stops its request for news. With an address that is none, it sends nothing. */
const offlineTilt = { TILT_DISABLE_ANALYTICS: '1', TILT_CLOUD_ADDRESS: 'off:off' };

/** Starts `tilt up` with an ordinary Tiltfile, and without its web page. */
export function startTilt(project: Project, lab: string): Watcher {
  const env = labEnvironmentOf(project, lab);
  const drydock = (...args: string[]) =>
    execFileSync(process.execPath, [cli, ...args], { env, input: 'password', encoding: 'utf8', stdio: 'pipe' });
  const docker: NodeJS.ProcessEnv = JSON.parse(drydock('docker-env', '--shell', 'json'));
  drydock('docker', 'login', '--username', registryUser, '--password-stdin');
  const lines = [
    "allow_k8s_contexts('drydock')",
    'version_settings(check_updates=False)',
    ...project.apps.flatMap((app) => [
      `docker_build('${registryUser}/${app}', '${app}')`,
      `k8s_yaml('k8s/${app}.yaml')`,
    ]),
  ];
  writeFileSync(path.join(project.folder, 'Tiltfile'), `${lines.join('\n')}\n`);
  const args = ['up', '--stream', '--host', '127.0.0.1', '--port', '0'];
  return startProgram(project, tilt, args, { ...env, ...docker, ...offlineTilt });
}

/** Its output goes into a file beside the project's folder. */
function startProgram(project: Project, program: string, args: readonly string[], env: NodeJS.ProcessEnv): Watcher {
  const log = openSync(`${project.folder}.log`, 'w');
  const child = spawn(program, args, { cwd: project.folder, env, stdio: ['ignore', log, log] });
  const exited = once(child, 'exit');
  return {
    edit: async (source) => async () => writeFileSync(savedFileOf(project), source),
    async stop() {
      child.kill();
      await exited;
    },
  };
}

function labEnvironmentOf({ folder }: Project, lab: string): NodeJS.ProcessEnv {
  const kubeconfig = path.join(lab, 'kubeconfig');
  return {
    ...environmentOf(`${folder}-home`),
    DRYDOCK_LAB: lab,
    DRYDOCK_KUBECONFIG: kubeconfig,
    KUBECONFIG: kubeconfig,
  };
}

function environmentOf(home: string): NodeJS.ProcessEnv {
  mkdirSync(home, { recursive: true });
  return { PATH: process.env['PATH'], HOME: home, USERPROFILE: home };
}
