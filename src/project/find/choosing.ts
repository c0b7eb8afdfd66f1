import type { RunEvent, RunQuestion, RunRequest } from '../../formats/messages/index.ts';
import type { Client } from '../../kubernetes/client/index.ts';
import type { Files, Machine } from '../../tools/shared/index.ts';
import type { ProjectFiles } from '../files/project-files.ts';
import type { RunMemory } from '../clusters/run-memory.ts';

/** What choosing needs of the computer and the lab. */
export interface SourcesHost {
  readonly machine: Pick<Machine, 'files' | 'environment' | 'homeFolder' | 'workingFolder'>;
  readonly client: Client;
  readonly memory: RunMemory;
  /** True if no file of the project may be written. */
  readonly isReadOnly?: boolean;
  /** What the last run has listed. */
  readonly earlier?: ProjectFiles['files'];
}

/** How choosing talks to the user. `ask` resolves with undefined for cancel. */
export interface SourcesDialog {
  ask(question: RunQuestion): Promise<unknown>;
  onEvent(event: RunEvent): void;
}

/** All that the steps of one choice share. */
export interface Choosing extends SourcesHost, SourcesDialog {
  readonly files: Files;
  readonly request: RunRequest;
  /** The files below the request's root. */
  readonly listed: ProjectFiles;
}
