import type { ObjectRef } from '../../../../kubernetes/api/index.ts';
import { type Disposable, DisposableStore, Emitter, type Listen } from '../../../../base/index.ts';
import { type Fix, isProblem, type Reason, ReasonIndex, isPlaceholderNote } from '../../../../why/index.ts';
import { createReasonKeeper, logQuery, type ReasonKeeper } from '../../../../why/keeper/index.ts';
import { realClock } from '../../../../platform/real/index.ts';
import { followCustomKind } from '../../cluster/connection/follow-custom-kind.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import type { ControlPlanes } from '../../cluster/lab/control-planes.ts';
import { type Disclosure, fullDisclosure } from '../../editing/documents/disclosure.ts';
import { discloseReason, discloseReasons } from '../../editing/documents/hidden-cause.ts';
import { findOwnDockerObjects } from '../../editing/documents/own-docker-objects.ts';
import type { RefusedManifests } from '../../editing/manifests/refused-manifests.ts';
import type { ChosenCluster } from '../../cluster/other-cluster/chosen-cluster.ts';
import type { LanguageService } from '../../editing/language/language-service.ts';
import { createImageDockerfiles } from './image-dockerfiles.ts';
import { healthSourcesOf } from './health-sources.ts';
import { createRunningFixes } from './running-fixes.ts';
import { withAvailableFixes } from './available-fixes.ts';

/** Why objects of the cluster are not as they should be, for all parts of the extension. */
export interface Reasons extends Disposable {
  /** Errors first. Empty while the cluster does not run. */
  readonly current: readonly Reason[];
  readonly onDidChange: Listen<void>;
  /** The reasons that count as problems. Two Services in front of the same crashed pod are no problems of their own. */
  readonly problems: readonly Reason[];
  /**
   * The reason of one object. For a pod, also one that it shares with others. For a Deployment, also one of its pods.
   * Give the uid if it is known, or the reason may be that of an earlier object of the same name.
   */
  of(ref: ObjectRef): Reason | undefined;
  /** A reason that was found elsewhere, without what the open lesson keeps back. */
  asShown(reason: Reason): Reason;
  /** What the window may tell of the chosen cluster. `onDidChange` fires when it changes. */
  readonly disclosure: Disclosure;
  /** Does what the button of a fix says. Rejects with an error for the user. */
  apply(fix: Fix): Promise<void>;
  /** Dismisses all manifests that the API server has rejected. */
  dismissRefused(): void;
  /** True until `apply` has ended. */
  isRunning(fix: Fix): boolean;
  /** Only the window's DisclosureSource calls this. */
  setDisclosure(disclosure: Disclosure): void;
}

/** The reasons are first looked for so long after the cluster is running, because its start comes first. */
const startDelayMs = 1_000;

/** Creates the service. It starts its watches only if somebody asks for reasons while the cluster runs. */
export function createReasons(
  cluster: ChosenCluster,
  planes: ControlPlanes,
  refused: RefusedManifests,
  language: Pick<LanguageService, 'renderSource'>,
  applyFix: (fix: Fix) => Promise<void>,
): Reasons {
  const disposables = new DisposableStore();
  const changes = disposables.add(new Emitter<void>());
  const fixes = createRunningFixes(applyFix, () => changes.fire());
  let isWanted = false;
  let session: ClusterSession | undefined;
  let keeper: ReasonKeeper | undefined;
  let timer: Disposable | undefined;
  let byObject = new ReasonIndex<Reason>();
  let ofLab = fullDisclosure;
  let members = planes.reason;

  const disclosure = (): Disclosure => (cluster.other === undefined ? ofLab : fullDisclosure);
  const dockerfiles = disposables.add(createImageDockerfiles(language, () => tell()));
  const withFixes = (found: Reason): Reason => {
    const isLesson = ofLab.scope !== undefined || ofLab.hidden.some(({ askedBy }) => askedBy === 'exam');
    const lab = cluster.other === undefined ? session : undefined;
    return withAvailableFixes(lab === undefined ? found : dockerfiles.add(found, lab, isLesson));
  };
  const asShown = (found: Reason): Reason =>
    discloseReason(withFixes(found), withContainerNames(disclosure(), session));
  const current = () => {
    const found = [...refused.reasons, ...(keeper?.current ?? [])];
    const all = members === undefined ? found : members.health === 'error' ? [members, ...found] : [...found, members];
    if (cluster.other !== undefined) return all;
    return discloseReasons(all.map(withFixes), withContainerNames(ofLab, session));
  };
  const tell = () => {
    const reasons = current();
    const byPod = reasons.flatMap((reason) =>
      reason.writtenAs === undefined ? [] : [[reason.writtenAs, reason] as const],
    );
    const own = reasons.flatMap((reason) =>
      [reason.object, ...(reason.alike ?? [])].map((object) => [object, reason] as const),
    );
    // Advice about a Deployment must not hide the crash of its pod.
    const entries = [...own, ...byPod];
    byObject = new ReasonIndex([
      ...entries.filter(([, { advice, health }]) => advice === undefined || health !== 'none'),
      ...entries.filter(([, reason]) => isPlaceholderNote(reason)),
      ...entries,
    ]);
    changes.fire();
  };
  const follow = () => {
    if (!isWanted || cluster.session === session) return;
    const hadReasons = !byObject.isEmpty;
    session = cluster.session;
    timer?.dispose();
    keeper?.dispose();
    keeper = undefined;
    refused.clear();
    if (hadReasons) tell();
    const next = session;
    if (next !== undefined)
      timer = realClock.schedule(startDelayMs, () => {
        keeper = keepReasonsOf(next);
        keeper.onDidChange(tell);
      });
  };
  const want = () => {
    if (isWanted) return;
    isWanted = true;
    follow();
  };
  disposables.add(cluster.onDidChange(follow));
  disposables.add(refused.onDidChange(tell));
  disposables.add(
    planes.onDidChange(() => {
      if (JSON.stringify(planes.reason) === JSON.stringify(members)) return;
      members = planes.reason;
      tell();
    }),
  );
  return {
    get current() {
      want();
      return current();
    },
    get problems() {
      return this.current.filter(isProblem);
    },
    onDidChange(listener) {
      want();
      return changes.event(listener);
    },
    of(ref) {
      want();
      return byObject.of(ref);
    },
    get disclosure() {
      return disclosure();
    },
    asShown,
    apply: fixes.apply,
    dismissRefused: () => refused.clear(),
    isRunning: fixes.isRunning,
    setDisclosure(next) {
      ofLab = next;
      tell();
    },
    dispose() {
      timer?.dispose();
      keeper?.dispose();
      disposables.dispose();
    },
  };
}

/** A lesson may list its containers by a label, which a reason does not have. */
function withContainerNames(disclosure: Disclosure, session: ClusterSession | undefined): Disclosure {
  if (session === undefined) return disclosure;
  const hidden = disclosure.hidden.map((cause) => {
    const containers = findOwnDockerObjects(session, cause, 'DockerContainer');
    return { ...cause, names: [...cause.names, ...containers.map(({ metadata }) => metadata.name)] };
  });
  return { ...disclosure, hidden };
}

function keepReasonsOf(session: ClusterSession): ReasonKeeper {
  const sources = healthSourcesOf(session);
  return createReasonKeeper({
    ...sources,
    clock: { ...realClock, nowMs: sources.nowMs },
    followCustomKind: (ref, handler) => followCustomKind(session, ref, handler),
    readLog: (pod, container) => sources.readLog(pod, container, logQuery),
  });
}
