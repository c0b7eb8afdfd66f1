import type { Disposable } from '../../../base/index.ts';
import type { LiveObject } from '../links/neighbourhood.ts';
import type { FieldProblem } from '../requests.ts';
import type { LanguageWorkspace } from '../workspace.ts';

/** The pause after the last key before the cluster is asked. A key that is held down repeats sooner. */
export const pauseMs = 35;
/** How many dry runs are under way at the same time. */
const parallelMax = 4;
/** How long the cluster's objects count as known. */
const liveMsMax = 5000;

/** What the running cluster can be asked. Undefined: there is no cluster, or it does not have the kind. */
export interface ClusterQuestions {
  /** What the API server has against a manifest. Nothing is stored. */
  dryRun(manifest: Readonly<Record<string, unknown>>, file: string): Promise<readonly FieldProblem[] | undefined>;
  liveObjects(kind: string): Promise<readonly LiveObject[] | undefined>;
}

/** Asks the cluster about the manifests that have no problem of their own. */
export interface ClusterChecks extends Disposable {
  /** Asks after a short pause. A new change drops the questions that wait. */
  changed(file: string): void;
  /** The cluster has changed: asks again about these files. */
  restart(files: Iterable<string>): void;
}

/** Creates the checks. `show` is called when the problems of a file may be different. */
export function createClusterChecks(
  workspace: () => LanguageWorkspace,
  questions: ClusterQuestions,
  schedule: (delayMs: number, run: () => void) => Disposable,
  show: (file: string) => void,
): ClusterChecks {
  const runs = new Map<string, { timer: Disposable }>();
  const live = new Map<string, readonly LiveObject[]>();

  const askAboutObjects = async (file: string): Promise<void> => {
    const kinds = [...workspace().checkLinks(file)].filter((kind) => !live.has(kind));
    show(file);
    const answers = await Promise.all(kinds.map((kind) => questions.liveObjects(kind).catch(() => undefined)));
    const found = answers.flatMap((objects, at) =>
      objects === undefined ? [] : [[kinds[at] ?? '', objects] as const],
    );
    if (found.length === 0) return;
    if (live.size === 0) schedule(liveMsMax, () => live.clear());
    for (const [kind, objects] of found) live.set(kind, objects);
    workspace().setLiveObjects(new Map(live));
    show(file);
  };
  const dryRunAll = async (file: string, isCurrent: () => boolean): Promise<void> => {
    const waiting = [...workspace().toDryRun(file)];
    const next = async (): Promise<void> => {
      for (let item = waiting.shift(); item !== undefined && isCurrent(); item = waiting.shift()) {
        item.answer((await questions.dryRun(item.body, file).catch(() => undefined)) ?? []);
        if (isCurrent()) show(file);
      }
    };
    await Promise.all(Array.from({ length: parallelMax }, next));
  };
  const checks: ClusterChecks = {
    changed(file) {
      runs.get(file)?.timer.dispose();
      const run = {
        timer: schedule(pauseMs, () => {
          void dryRunAll(file, () => runs.get(file) === run);
          void askAboutObjects(file);
        }),
      };
      runs.set(file, run);
    },
    restart(files) {
      live.clear();
      workspace().clusterChanged();
      for (const file of files) checks.changed(file);
    },
    dispose() {
      for (const { timer } of runs.values()) timer.dispose();
      runs.clear();
    },
  };
  return checks;
}
