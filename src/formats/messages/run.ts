import type { Message } from '../../base/index.ts';
import type { SourcePlace } from '../index.ts';
import type { AppliedObject } from './applied-sources.ts';
import type { ProjectSource } from './project-source.ts';

/** What a run is started for. Like all types here it is plain JSON, and its paths are absolute. */
export interface RunRequest {
  /** The project's folder. Dockerfiles are searched below it, and printed commands are relative to it. */
  readonly root: string;
  /** Printed commands are relative to this folder instead, if it is set. */
  readonly workingFolder?: string | undefined;
  /** A context of the user's kubeconfig, whose cluster is on this computer. Undefined: the lab. */
  readonly context?: string | undefined;
  /** The objects to leave out, each as KIND/NAME. */
  readonly skipped?: readonly string[] | undefined;
  /** A saved file has started the run, and not the user. */
  readonly isAfterSave?: boolean | undefined;
  /** How long to wait for the app. 0: no limit. Default: five minutes. */
  readonly timeoutMs?: number | undefined;
  /** In the order in which they are applied. Undefined: those that are remembered for the folder, or else a question. */
  readonly sources?: readonly ProjectSource[] | undefined;
  /** The file or folder at which the user has started the run. */
  readonly start?: string | undefined;
  /** Asks for the sources and images again, although an answer is remembered. */
  readonly choosesAgain?: boolean | undefined;
  /** It repeats a run from this start, so the answer holds even if it lacks the source at `start`. */
  readonly isRepeat?: boolean | undefined;
  /** The targets that the user has chosen in the editor. The question about the sources preselects them. */
  readonly targets?: readonly ProjectSource[] | undefined;
  /** What a command line says about the sources. With it, a folder that has only one source needs no question. */
  readonly given?: GivenSources | undefined;
  /** What a command line says about images. It takes the place of remembered answers. */
  readonly images?: readonly ImageChoice[] | undefined;
  /** The same for build contexts. */
  readonly contexts?: readonly ContextChoice[] | undefined;
}

/** `[[RELEASE=]PATH…] [-n NAMESPACE] [--values FILE]…` */
export interface GivenSources {
  readonly paths: readonly { readonly path: string; readonly release?: string | undefined }[];
  readonly namespace?: string | undefined;
  readonly valuesFiles: readonly string[];
  /** The answers to the questions about a Dockerfile without manifests. */
  readonly writesManifests?: boolean | undefined;
  readonly port?: number | undefined;
}

/** Where an image comes from, as the user has said it. */
export interface ImageChoice {
  /** Without a tag it stands for all tags. */
  readonly image: string;
  /** Undefined: the image is pulled. */
  readonly dockerfile?: string | undefined;
  /** The Compose service whose `build` counts, if several use that Dockerfile. */
  readonly service?: string | undefined;
}

/** The folder that a build of an image gets, as the user has said it. */
export interface ContextChoice {
  /** Without a tag it stands for all tags. */
  readonly image: string;
  readonly context: string;
}

/** What a run tells while it works. */
export type RunEvent =
  /** A step begins. `command` is what the user could have typed for it. */
  | { readonly type: 'step'; readonly title: Message; readonly command?: readonly string[] | undefined }
  /** What that command would print. It may come from the user's program. */
  | { readonly type: 'output'; readonly text: string }
  | { readonly type: 'note'; readonly text: Message };

/** What a run can't decide. All questions come before its first write. */
export type RunQuestion =
  /** The answer is a list of sources. `chosen` has the indexes of those that are certain or remembered. */
  | { readonly type: 'sources'; readonly found: readonly ProjectSource[]; readonly chosen: readonly number[] }
  /** The answer is a number from 1 to 65535. `flag` is that of `drydock run` which gives it. */
  | { readonly type: 'port'; readonly text: Message; readonly suggested?: number | undefined; readonly flag: string }
  /** The answer is the index of a choice. */
  | {
      readonly type: 'choice';
      readonly text: Message;
      readonly details: readonly Message[];
      readonly choices: readonly RunChoice[];
      /** The choices come from the project, and may be too many for buttons. Such a question has no details. */
      readonly isList?: true;
    };

/** One answer to a question. */
export interface RunChoice {
  readonly title: Message;
  /** The flag of `drydock run` that gives this answer. */
  readonly flag: string;
  /** The flag does not count here, because the user has to read the question. */
  readonly needsPerson?: true;
}

/** How a run has ended. */
export type RunOutcome =
  /** `applied`: no problem was found, but the `warnings` tell what was not seen to work. */
  | {
      readonly type: 'ready' | 'applied';
      readonly hasChanged: boolean;
      readonly addresses: readonly AppAddress[];
      readonly warnings?: readonly Message[] | undefined;
    }
  /** A build, a rendering or the plan has failed, and the cluster is as it was. */
  | {
      readonly type: 'failed';
      readonly reason: Message;
      readonly place?: SourcePlace | undefined;
      /** The project is not to blame, as when the lab has stopped. That may happen after the first write too. */
      readonly isUntried?: true;
    }
  /** `object` has not become ready, and `cause` is what Why? says about it. */
  | {
      readonly type: 'not-ready';
      readonly object: AppliedObject;
      readonly cause: Message;
      readonly place?: SourcePlace | undefined;
      /** A workload that a limit of the lab keeps from starting. It is `object`, or one that `object` may need. */
      readonly limited?: AppliedObject | undefined;
    }
  /** The lab can't run the project, and the user has chosen a local cluster. Nothing was written. */
  | { readonly type: 'outgrown' }
  | { readonly type: 'cancelled' };

/** The end of a run that has found no problem. */
export type RunSuccess = Extract<RunOutcome, { readonly addresses: unknown }>;

/** True if all was written, and no problem was found. */
export const isRunSuccess = (outcome: RunOutcome): outcome is RunSuccess =>
  outcome.type === 'ready' || outcome.type === 'applied';

/** Where an app answers. */
export interface AppAddress {
  /** The Service, Ingress or HTTPRoute. */
  readonly object: AppliedObject;
  /** Undefined if the computer reaches it only through a port-forward. */
  readonly url?: string | undefined;
  readonly port?: number | undefined;
  /** What a `kubectl port-forward` needs besides the Service and the ports. Default: the namespace. */
  readonly flags?: readonly string[] | undefined;
}

/** The outcome, with what a watcher needs to know. */
export interface RunResult {
  readonly outcome: RunOutcome;
  /** The project's workloads, whose logs are the app's. */
  readonly workloads: readonly AppliedObject[];
  /** The files, and the folders of build contexts, in which a change can change the next run. */
  readonly inputs: readonly string[];
}
