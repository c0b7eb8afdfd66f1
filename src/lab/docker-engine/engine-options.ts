import { type ByteDuplex, serverText } from '../../base/index.ts';
import type { FailedBuild } from '../../kubernetes/api/index.ts';
import type { RuntimeOptions } from '../../nodes/containers/index.ts';
import type { ComputerPorts, FileCache, MachineFolder, World } from '../../platform/index.ts';
import { refuse } from './docker-error.ts';

/** What the engine needs from the lab. */
export interface EngineOptions {
  /** Its disk is the engine's own folder. */
  readonly world: World;
  readonly runtime: RuntimeOptions;
  /** The ports that Docker shares with the cluster. Default: its own. */
  readonly computerPorts?: ComputerPorts;
  /** Keeps the layers of RUN instructions for other labs. Default: they are not shared. */
  readonly buildCache?: FileCache | undefined;
  /** If files are damaged, goes on with what can be read, and logs it. */
  readonly salvage?: boolean | undefined;
  /** The lab's folder on this machine, for messages. */
  readonly labFolder?: string | undefined;
  /** Opens a folder or file of the user for `-v`. */
  openFolder(path: string): Promise<MachineFolder>;
  /** Connects to the API server, for a container that has `--add-host kubernetes.default.svc:IP`. */
  connectToApi?(): Promise<ByteDuplex>;
  /** Waits in the cluster's time, which can run faster. */
  sleep(delayMs: number): Promise<void>;
  /** Called when the report of a container may have changed without an event. */
  onObservation?(): void;
  /** Called when a build has failed, and with undefined when that is over. */
  onFailedBuild?(build: FailedBuild | undefined): void;
  /** Called with the long name of a build of *Run in the Lab* that the nodes must forget. */
  onBuildRemoved?(name: string): void;
  /** Called when the user has loaded an image into the nodes. */
  onImageLoaded?(): void;
  log(line: string): void;
}

/** What all parts of the engine share. */
export interface Surroundings extends EngineOptions {
  readonly pause: Pause;
  readonly computerPorts: ComputerPorts;
  /** Reports a change to `docker events` and to the lab's API. */
  tell(type: string, action: string, id: string, attributes?: Readonly<Record<string, string>>): void;
}

/** The command that starts this lab with what can be read. VS Code's lab is not in the default folder. */
export const salvageCommand = ({ labFolder }: Pick<EngineOptions, 'labFolder'>): string =>
  `drydock up --salvage${labFolder === undefined ? '' : ` --data-dir "${labFolder}"`}`;

/** Await this in every long loop. It lets the cluster work, and throws DockerError if memory is short. */
export type Pause = () => Promise<void> | undefined;

const turnMs = 4;
const memoryShareMax = 0.5;

/** Makes the pause that all work of the engine shares. */
export function createPause({ clock, processes }: World): Pause {
  let sinceMs = 0;
  let pausing: Promise<void> | undefined;
  return () => {
    if (pausing !== undefined || clock.elapsedMs() - sinceMs < turnMs) return pausing;
    const { usedBytes, bytesMax } = processes.ownMemory();
    if (usedBytes > bytesMax * memoryShareMax)
      refuse(507, serverText("the lab's memory is full: remove containers and volumes"));
    return (pausing = clock.sleep(0).then(() => {
      sinceMs = clock.elapsedMs();
      pausing = undefined;
    }));
  };
}
