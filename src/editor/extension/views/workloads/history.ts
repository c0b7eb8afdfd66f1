import type { ObjectRef } from '../../../../kubernetes/api/index.ts';
import type { ReleaseName } from '../../../../project/index.ts';
import type { LanguageService } from '../../editing/language/language-service.ts';
import type { RunReleaseJob } from '../../editing/releases/release-thread.ts';
import type { Texts } from '../../ui/read-only-texts.ts';

/** What has a history: a workload or an Application, or a Helm release. */
export type HistorySubject = { readonly ref: ObjectRef } | { readonly release: ReleaseName };

/** The parts of the window that a history uses. */
export interface HistoryTools {
  readonly texts: Texts;
  readonly language: Pick<LanguageService, 'clusterChanged'>;
  readonly runJob: RunReleaseJob;
}

/** The revisions of a workload, a release or an Application, in the user's language. */
export interface History {
  /** Such as `Deployment web`. */
  readonly title: string;
  /** The command that lists the same. */
  readonly command: string;
  /** Newest first. The first is what the cluster has now. */
  readonly entries: readonly HistoryEntry[];
  /** What manages the subject, and has a history of its own. */
  readonly owner?: { readonly title: string; readonly subject: HistorySubject } | undefined;
  /** A YAML text for each of the entries with these ids. */
  textsOf(ids: readonly number[]): Promise<readonly string[]>;
}

/** One revision. */
export interface HistoryEntry {
  readonly id: number;
  /** Such as `revision 3`. */
  readonly name: string;
  /** Such as its changes and images, or its chart. */
  readonly summary: string;
  readonly note: string;
  /** In RFC 3339. */
  readonly time: string | undefined;
  /** It was rolled out again later, and `time` is that of its first rollout. */
  readonly isReused?: boolean;
  /** Undefined if a rollback would change nothing. `run` asks the user, and tells how it went. */
  readonly rollback?: { readonly command: string; run(): Promise<void> } | undefined;
}
