import type { ApplyPlan } from '../../../../project/apply/index.ts';
import type { Recreation } from '../../../../project/apply/send/index.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import type { Action } from '../../ui/ask.ts';
import type { LanguageService } from '../language/language-service.ts';
import type { ApplyProblems } from './apply-problems.ts';
import type { ManifestInFile } from './manifest-in-file.ts';
import type { FileItem } from './plan-items.ts';
import type { Skipped } from './read-manifests.ts';
import type { RefusedManifests } from './refused-manifests.ts';

/** The parts of the window that an apply uses. It reports errors to `problems` and `refused`. */
export interface ApplyTools {
  readonly language: LanguageService;
  readonly problems: ApplyProblems;
  readonly refused: RefusedManifests;
  readonly recreations: { run(session: ClusterSession, recreation: Recreation): Promise<void> };
  /** Tells the user if etcd has no quorum, and then returns true. */
  warnOfOutage(): boolean;
}

export interface ApplyOptions {
  /** What the files have besides the manifests. The question names it. */
  readonly skipped?: readonly Skipped[];
  /** The open lesson waits for a refused request, which a remedy would make impossible. */
  readonly awaitsRefusal?: boolean;
  /** The live objects of these manifests are deleted first. The caller's question has to say so. */
  readonly replaced?: readonly ManifestInFile[];
  /** The caller's own question, which is asked in the lab too. The plan's lines go into the same dialog. */
  question?(plan: ApplyPlan<FileItem>): Action | undefined;
  /** Writes the objects in place of the plan, as Helm does. It is not called if one is refused. There are no outcomes. */
  readonly writer?: {
    /** The dry runs are server-side applies of this manager. */
    readonly fieldManager: string;
    /** The missing namespaces exist by now. forcesConflicts: the user has agreed to take the fields of other managers. */
    write(allowed: ClusterSession, answer: { readonly forcesConflicts: boolean }): Promise<void>;
  };
}
