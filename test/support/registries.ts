/** Needs of tests that download. Each makes one small download, so that a computer without a network skips at once. */
import { spawnSync } from 'node:child_process';
import { fetchWheels } from '../../scripts/python/fetch-wheels.ts';
import wheels from '../../scripts/python/wheels.json' with { type: 'json' };
import { type Need, needs } from './needs.ts';
import { isWindows } from './portable.ts';
import { temporaryFolder } from './temporary-folder.ts';

const answerMsMax = 60_000;

/** With an empty cache, because npm answers from its cache when the registry does not. */
export function needsNpmRegistry(): Need {
  const env = { ...process.env, npm_config_cache: temporaryFolder(), npm_config_fetch_retries: '0' };
  return needs(succeeds('npm view ms name', env), 'npm and its registry');
}

export function needsGoProxy(module: string): Need {
  return needs(succeeds(`go list -m ${module}@latest`), 'Go and its module proxy');
}

/** The download itself gives up on a silent index. */
export async function needsPythonIndex(): Promise<Need> {
  const oneWheel = Object.fromEntries(Object.entries(wheels).filter(([name]) => name.startsWith('blinker-')));
  const fetched = await fetchWheels(temporaryFolder(), process.env, oneWheel).catch(() => []);
  return needs(fetched.length > 0, 'a Python package index');
}

function succeeds(line: string, env = process.env): boolean {
  const [program = '', ...args] = line.split(' ');
  const options = { env, stdio: 'ignore', timeout: answerMsMax, killSignal: 'SIGKILL' } as const;
  return (isWindows ? spawnSync(line, { ...options, shell: true }) : spawnSync(program, args, options)).status === 0;
}
