// Answers “Why?” about a request or an object. It knows nothing of VS Code.
import { type Message, message } from '../../../../base/index.ts';
import { type ObjectRef, refKey } from '../../../../kubernetes/api/index.ts';
import {
  accessReasonsOf,
  causeChain,
  causesFirst,
  causesOf,
  causesOnPathsOf,
  type HealthView,
  isProblem,
  recordedCalls,
  type Reason,
  type RequestPath,
  stillCollecting,
  differenceNotes,
} from '../../../../why/index.ts';
import { findOutage, lookOnce } from '../../../../why/keeper/index.ts';
import {
  checkedMessages,
  followUrl,
  hiddenPathMessage,
  isHiddenNamespace,
  isHiddenPath,
  type LabAccess,
  type RecordedRequest,
  recordedRequests,
  RequestRefusal,
  type RequestSpec,
  requestSummary,
} from '../../../../tools/why/index.ts';

/** Only the type `send` sends a request. */
export type WhyQuestion =
  | ({ readonly type: 'send' } & RequestSpec)
  | { readonly type: 'recorded'; readonly request: RecordedRequest }
  | { readonly type: 'object'; readonly ref: ObjectRef };

/** What is known about a question. The path is empty if no request is part of it. */
export interface WhyAnswer {
  readonly path: RequestPath;
  readonly reasons: readonly Reason[];
  readonly notes: readonly Message[];
  /** Where a real cluster may treat the object otherwise, as server texts. */
  readonly differences?: readonly string[];
  /** The request that shows whether a fix has helped. */
  readonly retry?: RequestSpec | undefined;
}

/** The cluster that is asked. */
export interface WhySources extends Required<LabAccess> {
  /** The reason that the views show for an object. */
  reasonOf(ref: ObjectRef): Reason | undefined;
  /** All reasons that the views show. */
  shownReasons(): readonly Reason[];
}

const reasonsMax = 3;
const noCauseNote = message('No cause was found.');
const recordedNote = message('The lab recorded this failure earlier. Nothing was sent now.');

/** An answer that is only a sentence. */
export const plainAnswer = (note: Message): WhyAnswer => ({ path: [], reasons: [], notes: [note] });

/** Rejects only if the API server fails. */
export async function answerQuestion(question: WhyQuestion, sources: WhySources): Promise<WhyAnswer> {
  const outage = await findOutage(sources.objects);
  if (outage !== undefined)
    return isHiddenNamespace(sources.hidden)
      ? plainAnswer(hiddenPathMessage)
      : { path: [], reasons: [outage], notes: [] };
  if (question.type === 'object')
    return lookOnce(sources.objects, (view) => {
      const { ref } = question;
      const isChosen = (other: ObjectRef): boolean =>
        refKey(other) === refKey(ref) && !isHiddenNamespace(sources.hidden, ref.namespace);
      return {
        ...aboutObject(ref, sources, view),
        differences: differenceNotes(view, isChosen).map(({ text }) => text),
      };
    });
  if (question.type === 'recorded')
    return lookOnce(sources.objects, (view) => {
      const { call } = question.request;
      const { path = [] } =
        recordedRequests([...recordedCalls(view), call], view).find((each) => each.call === call) ?? {};
      if (isHiddenPath(sources.hidden, path)) return plainAnswer(hiddenPathMessage);
      const reasons = causesOf(path, view);
      const notes = reasons.length === 0 ? [recordedNote, noCauseNote] : [recordedNote];
      return { path, reasons, notes, retry: retryOf(question.request, reasons) };
    });
  try {
    const request = await followUrl(sources, question.url, question.from);
    const notes = request.reasons.some(isProblem) ? [] : requestSummary(request).toReversed();
    return { ...request, notes, retry: question };
  } catch (error) {
    if (error instanceof RequestRefusal) return plainAnswer(error.explanation);
    throw error;
  }
}

function aboutObject(ref: ObjectRef, { hidden, reasonOf, shownReasons }: WhySources, view: HealthView): WhyAnswer {
  if (isHiddenNamespace(hidden, ref.namespace)) return plainAnswer(hiddenPathMessage);
  const isChosen = (other: ObjectRef | undefined): boolean => other !== undefined && refKey(other) === refKey(ref);
  const own = reasonOf(ref);
  const causes = view.isOtherCluster ? [] : causesOnPathsOf(isChosen, view);
  const chain = own === undefined ? [] : causeChain(own, reasonOf).toReversed();
  const needed = shownReasons().filter(({ dependents }) => dependents?.some(isChosen));
  const found = [...accessReasonsOf(ref, view), ...causes, ...chain, ...needed].filter(
    ({ object }) => !isHiddenNamespace(hidden, object.namespace),
  );
  const reasons = [...new Map(causesFirst(found).map((reason) => [causeKey(reason), reason])).values()].slice(
    0,
    reasonsMax,
  );
  const recorded = recordedRequests(recordedCalls(view), view).filter(({ path }) => !isHiddenPath(hidden, path));
  const passes = ({ path }: RecordedRequest): boolean =>
    path.some((hop) => isChosen(hop.object) || isChosen(hop.writtenAs));
  const explained = recorded.filter(({ path }) =>
    path.some(({ cause }) => cause && reasons.some((reason) => causeKey(reason) === causeKey(cause))),
  );
  const request = explained.find(passes) ?? explained[0] ?? (reasons.length === 0 ? recorded.find(passes) : undefined);
  const notes = reasons.length === 0 ? [recordedNote, noCauseNote] : [recordedNote];
  if (request !== undefined) return { path: request.path, reasons, notes, retry: retryOf(request, reasons) };
  if (reasons.some(({ advice }) => advice !== 'forecast')) return { path: [], reasons, notes: [] };
  const subject = ref.kind === 'DockerContainer' ? ref.name : `${ref.kind} ${ref.name}`;
  const checked = checkedMessages(subject, view.isOtherCluster === true);
  const collecting = stillCollecting(view, isChosen);
  return { path: [], reasons, notes: [noCauseNote, ...(collecting ? [collecting] : []), ...checked] };
}

/** After its restart a client may call another address, so its old call would not show whether that has helped. */
function retryOf({ retry }: RecordedRequest, reasons: readonly Reason[]): RequestSpec | undefined {
  const restartsClient = reasons
    .flatMap(({ fixes }) => fixes)
    .some((fix) => fix.kind === 'change' && fix.restart && retry?.from && refKey(fix.restart) === refKey(retry.from));
  return restartsClient ? undefined : retry;
}

const causeKey = ({ id, object, writtenAs = object }: Reason): string => `${id} ${refKey(writtenAs)}`;
