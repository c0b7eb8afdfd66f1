/** What the parts of a run share. */
import type { TarEntry } from '../../../base/index.ts';
import type { EngineClient } from '../../docker/index.ts';
import type { JobContainer } from '../container/job-container.ts';
import type { PublishedPorts } from '../container/published-ports.ts';
import type { Lab } from '../container/step-docker.ts';
import type { Job, Workflow } from '../file/workflow.ts';
import type { Repository } from '../git/repository.ts';
import type { StepGit } from '../git/step-git.ts';
import type { PartLog, RunLog } from './run-log.ts';

export type Texts = Readonly<Record<string, string>>;

/** The context `github`. Each of its texts is also a variable: `ref_name` is GITHUB_REF_NAME. */
export interface GitHubContext extends Readonly<Record<string, unknown>> {
  readonly repository: string;
  readonly workspace: string;
  readonly sha: string;
  readonly ref_name: string;
  readonly run_id: string;
}

/** One run of a workflow. */
export interface Run extends Lab {
  readonly workflow: Workflow;
  readonly engine: EngineClient;
  /** An error says why there is none. A workflow without actions/checkout needs none. */
  readonly repository: Repository | Error;
  readonly contexts: {
    readonly github: GitHubContext;
    readonly secrets: Texts;
    readonly vars: Texts;
    readonly inputs: object;
  };
  /** The files of actions/upload-artifact, with relative names. */
  readonly artifacts: Map<string, readonly TarEntry[]>;
  readonly log: RunLog;
  /** Aborts when the user cancels the run. */
  readonly signal: AbortSignal;
}

/** A job while its container runs. */
export interface RunningJob {
  readonly run: Run;
  readonly job: Job;
  readonly container: JobContainer;
  readonly ports: PublishedPorts;
  readonly git: StepGit;
  /** The context `env`, which steps extend. */
  readonly env: Record<string, string>;
  /** The PATH of steps. They add to its beginning. */
  readonly path: string[];
  /** The signal of the step that runs now, for the docker commands in it. */
  readonly current: { signal: AbortSignal };
}

/** A step while it runs. */
export interface RunningStep extends RunningJob {
  readonly log: PartLog;
  /** All its variables. */
  readonly environment: Texts;
  /** Aborts when the step has to stop. */
  readonly signal: AbortSignal;
}
