// Differences from the original, beyond those in the manual:
// - Like BuildKit, `COPY` accepts a pattern without matches. It refuses to copy several files to a name that is no
//   folder, where BuildKit keeps only the last one.
// - A cache mount begins empty each time. `--secret` needs the built-in docker, and takes 8 KiB in all.
// - A bind mount follows its path: if you replace a mounted file or folder, the container sees the new one. It can't
//   use a named pipe, a socket or a device, and fsync does not wait for the computer's disk.
// - Root in a container can't read a file or enter a folder that you can't.
// - An `--internal` network publishes no ports, but does not stop the lab's package downloads. Every image is
//   linux/amd64.
// - The last 256 KiB of a container's log survive a restart of the lab.
import type { Engine } from './engine.ts';
import type { EngineOptions } from './engine-options.ts';

export type { Engine, EngineOptions };
export { type DockerDoor, openDoor } from './http/docker-door.ts';
export { storedRowsOf } from './migrations/table-rows.ts';

/** Opens the engine. Its code is loaded only now. */
export const loadEngine = async (options: EngineOptions): Promise<Engine> =>
  (await import('./engine.ts')).openEngine(options);
