// Asks the rules of *Why?* about a trial's failure.
import type { ObjectRef, Pod } from '../../../../kubernetes/api/index.ts';
import { causeChain, causeOf, isPermanent, isProblem, type Reason } from '../../../../why/index.ts';
import { findReasons } from '../../../../why/keeper/index.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import { healthSourcesOf } from '../../views/why/health-sources.ts';

/** The objects that can explain a failure, each as a kind or a name. Whatever else is broken is not blamed. */
export type Suspects = readonly string[];

/** What `drydock why` says about a namespace now. */
export const readReasons = (session: ClusterSession, namespace: string): Promise<readonly Reason[]> =>
  findReasons({ ...healthSourcesOf(session), namespace, wantsLogOf: () => true });

/** The root cause among the reasons of the suspects. A problem comes before advice. */
export function chooseCause(reasons: readonly Reason[], suspects: Suspects): Reason | undefined {
  const isSuspect = ({ kind, name }: ObjectRef): boolean => suspects.includes(kind) || suspects.includes(name);
  // A healthy server behind an Ingress logs errors for requests that were meant for another.
  const repeatsFailure = (reason: Reason): boolean =>
    reason.id === 'request-failed' || (suspects.includes('Ingress') && causeOf(reason).isLoggedError === true);
  const causes = reasons
    .filter(({ isDependency }) => !isDependency)
    .filter(({ object, writtenAs = object, alike = [] }) => [object, writtenAs, ...alike].some(isSuspect))
    .map((reason) => causeChain(reason, ({ uid }) => reasons.find((other) => isAbout(other, uid))).at(-1) ?? reason)
    .filter((reason) => !repeatsFailure(reason));
  // A forecast is about a later event, so it counts only where its kind is asked for.
  const isRelevant = ({ advice, object }: Reason): boolean =>
    advice === 'observation' || suspects.includes(object.kind);
  return causes.find(isProblem) ?? causes.find(isRelevant);
}

/** True if a pod can't become ready until the learner changes something. */
export const isStuck = ({ metadata }: Pod, reasons: readonly Reason[]): boolean =>
  reasons.some((reason) => isAbout(reason, metadata.uid) && isPermanent(reason));

const isAbout = ({ object, alike = [] }: Reason, uid: string | undefined): boolean =>
  [object, ...alike].some((ref) => ref.uid === uid);
