import type { CreateRequest } from '../run-config.ts';
import type { MountSpec } from './container-mounts.ts';

/** What is kept on disk of a container. Times are milliseconds since 1970, or 0. */
export interface ContainerRecord {
  readonly id: string;
  name: string;
  readonly createdMs: number;
  readonly imageId: string;
  /** The program for which the image is only a placeholder. */
  placeholder?: string | undefined;
  readonly config: Omit<CreateRequest, 'HostConfig' | 'NetworkingConfig' | 'DrydockValueChanges'>;
  /** The values that its client has not passed on as they are written. */
  readonly changes?: CreateRequest['DrydockValueChanges'];
  readonly host: CreateRequest['HostConfig'];
  readonly mounts: readonly MountSpec[];
  /** Missing if a release before 0.10 has created it. It may then rely on what its original image refuses. */
  readonly isStrict?: true;
  /** Its aliases, by the name of each network. */
  networks: Readonly<Record<string, readonly string[]>>;
  state: 'created' | 'running' | 'restarting' | 'exited';
  startedMs: number;
  finishedMs: number;
  exitCode: number;
  isOutOfMemory: boolean;
  restartCount: number;
  /** True if the user has stopped it. It then does not start again by itself. */
  isStopped: boolean;
  /** True from its start until it ends for another reason than the lab's end. It then starts again with the lab. */
  startsWithLab?: boolean;
  /** True once its own layer is on disk. */
  hasFile?: boolean;
}
