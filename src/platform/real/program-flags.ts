import type { Confinement } from '../world.ts';

/**
 * The Node.js flags that keep a program inside its folder: no other files, programs, threads, native addons or
 * debugger, and no databases (node:sqlite does not check permissions). Only flags that this version of Node.js knows
 * are used, because it refuses others. Returns no flags if it was built without permissions: then the program runs
 * unconfined, which the preload notices.
 */
export function confiningFlags(
  knows: { has(flag: string): boolean },
  entryPath: string,
  folder: string,
  codeFolder?: string,
  confinement: Confinement = 'full',
): readonly string[] {
  if (confinement === 'none') return [];
  const isStable = knows.has('--permission');
  if (!isStable && !knows.has('--experimental-permission')) return [];
  // pods use the machine's loopback as their network
  const known = ['--allow-net', '--no-experimental-sqlite', '--disable-sigusr1'].filter((flag) => knows.has(flag));
  const warns = !isStable || known.includes('--allow-net');
  return [
    isStable ? '--permission' : '--experimental-permission',
    `--allow-fs-read=${entryPath}`,
    `--allow-fs-read=${folder}`,
    `--allow-fs-write=${folder}`,
    ...(codeFolder === undefined ? [] : [`--allow-fs-read=${codeFolder}`]),
    ...known,
    ...(confinement === 'allow-addons' ? ['--allow-addons', '--disable-warning=SecurityWarning'] : []),
    ...(warns ? [knows.has('--disable-warning') ? '--disable-warning=ExperimentalWarning' : '--no-warnings'] : []),
  ];
}

/** The flags with which the V8 of this process has WebAssembly stack switching. It refuses flags that it does not know. */
export function stackSwitchingFlags(): readonly string[] {
  const [major = 0, minor = 0] = process.versions.v8.split('.').map(Number);
  if ('Suspending' in Reflect.get(globalThis, 'WebAssembly') || major >= 14) return [];
  return [major * 100 + minor >= 1204 ? '--experimental-wasm-jspi' : '--experimental-wasm-stack-switching'];
}
