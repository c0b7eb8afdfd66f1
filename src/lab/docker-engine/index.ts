import type { Engine } from './engine.ts';
import type { EngineOptions } from './engine-options.ts';

export type { Engine, EngineOptions };
export { type DockerDoor, openDoor } from './http/docker-door.ts';
export { wholeRowsOf } from './kept-map.ts';

/** Opens the engine. Its code is loaded only now. */
export const loadEngine = async (options: EngineOptions): Promise<Engine> =>
  (await import('./engine.ts')).openEngine(options);
