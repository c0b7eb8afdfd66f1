import type { JsonObject } from '../../../kubernetes/api/index.ts';
import type { Kubectl, Mapping } from '../../kubectl/index.ts';

export type Status =
  | 'deployed'
  | 'failed'
  | 'superseded'
  | 'uninstalled'
  | 'uninstalling'
  | 'pending-install'
  | 'pending-upgrade'
  | 'pending-rollback';

/** One revision of a release, with the names of Helm's JSON. Helm: pkg/release/v1. */
export interface Release {
  readonly name: string;
  readonly info: {
    readonly first_deployed: string;
    readonly last_deployed: string;
    deleted?: string;
    description: string;
    status: Status;
    readonly notes?: string | undefined;
  };
  readonly chart: StoredChart;
  /** The values that the user gave. */
  readonly config?: JsonObject | undefined;
  readonly manifest?: string | undefined;
  readonly hooks?: readonly StoredHook[] | undefined;
  readonly version: number;
  readonly namespace: string;
  /** ssa: server-side apply. Helm 3 knows only the other one, and leaves this out. */
  readonly apply_method?: 'ssa' | 'csa' | undefined;
  /**
   * Only in a lab: what each `-f` has given to `config`, in their order. It lets Apply tell an edit of such a file from
   * a value of `--set`. The real Helm ignores it, and ours never prints it.
   */
  readonly values_files?: readonly StoredValuesFile[] | undefined;
  /**
   * Only in a lab, and only if a run has edited objects, as for a built image: the manifest and the hooks' manifests as
   * the chart has rendered them. The real Helm ignores it, and ours never prints it.
   */
  readonly as_rendered?: { readonly manifest: string; readonly hooks: readonly string[] } | undefined;
  /** The labels of its Secret. They are not part of the JSON. */
  readonly labels: Readonly<Record<string, string>>;
}

export interface StoredValuesFile {
  /** Its path from the chart's folder. */
  readonly name: string;
  readonly values: JsonObject;
}

/** A chart without its subcharts. Files are in base64. */
export interface StoredChart {
  readonly metadata: JsonObject & {
    readonly name: string;
    readonly version: string;
    readonly appVersion?: string;
    readonly annotations?: Readonly<Record<string, string>>;
    readonly dependencies?: readonly { readonly name: string }[];
  };
  readonly values: JsonObject | null;
  readonly templates: readonly StoredFile[] | null;
  readonly files: readonly StoredFile[] | null;
}

interface StoredFile {
  readonly name: string;
  readonly data: string;
}

export interface StoredHook {
  readonly name: string;
  readonly kind: string;
  readonly path: string;
  readonly manifest: string;
  readonly events: readonly string[];
  last_run: { readonly started_at?: string; readonly completed_at?: string; readonly phase: string };
  readonly weight?: number | undefined;
  delete_policies?: readonly string[] | undefined;
  readonly output_log_policies?: readonly string[] | undefined;
}

/** The cluster, as one command uses it. */
export interface Cluster extends Kubectl {
  /** So many objects of one kind are read or written at a time. More than 1 pays only on a multiplexed connection. */
  readonly requestsMax: number;
  /** An object that will exist by the time of the write. `lookup` takes it in place of the live one. */
  readonly lookUp?: (mapping: Mapping, namespace: string, name: string) => JsonObject | undefined;
  /** True if the caller has just found that an apply would not change this object. An upgrade may then skip it, also in its wait. */
  readonly isUpToDate?: (place: {
    readonly mapping: Mapping;
    readonly namespace: string;
    readonly name: string;
  }) => boolean;
  /** The machine's time, in RFC 3339 with the offset of its zone. */
  now(): string;
  /** Rejects if the user has pressed Ctrl-C, but only once: what follows may clean up. */
  pause(delayMs: number): Promise<void>;
}

/** How an operation changes the cluster. */
export interface Manner {
  readonly runsHooks: boolean;
  readonly waits: boolean;
  readonly waitsForJobs: boolean;
  /** For each hook, and for the wait. */
  readonly timeoutMs: number;
  /** Undefined: as the release did before. */
  readonly isServerSide: boolean | undefined;
  readonly forcesConflicts: boolean;
  readonly replacesObjects: boolean;
  readonly takesOwnership: boolean;
  readonly cleansUp: boolean;
  readonly undoesFailure: boolean;
  readonly isDryRun: boolean;
  /** 0: no limit. */
  readonly revisionsMax: number;
  /** Replaces the description of success. */
  readonly description: string;
}

const namePattern = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/;

/** Says why a text can't be the name of a release. Undefined if it can. */
export function nameProblem(name: string): string | undefined {
  if (name === '') return 'no name provided';
  if (name.length <= 53 && namePattern.test(name)) return undefined;
  return `invalid release name, must match regex ${namePattern.source} and the length must not be longer than 53`;
}
