import { type Message, message, withoutControls } from '../../base/index.ts';
import type { ObjectRef } from '../../kubernetes/api/index.ts';
import { type DifferenceNote, isProblem, type Proof, type Reason, type RequestHop } from '../../why/index.ts';
import type { FollowedRequest } from './follow-url.ts';
import { hiddenCauseMessage } from './hidden-paths.ts';
import { type Gap, objectsMax } from './snapshot.ts';

/** What `drydock why` has found. */
export interface Findings {
  readonly reasons: readonly Reason[];
  /** Objects that are not ready and have no reason, with their states as kubectl says them. */
  readonly unexplained: readonly { readonly object: ObjectRef; readonly state: string }[];
  /** Notes about objects outside the namespace that the user has named. */
  readonly outsideNotes?: readonly Reason[];
  /** The namespaces that were left out, because the learner has to find their causes. */
  readonly skippedNamespaces?: readonly string[];
  readonly gaps: ReadonlyMap<string, Gap>;
  /** Undefined: all namespaces. */
  readonly namespace: string | undefined;
  /** The object that the user has asked about. */
  readonly subject: ObjectRef | undefined;
  /** The request that the user has asked about. */
  readonly request?: FollowedRequest;
  readonly isApiDown?: true;
  readonly isEtcdDown?: true;
  /** What was checked, if nothing was found. */
  readonly coverage?: readonly Message[];
  /** Stands above the last line, if no problem was found. */
  readonly noCause?: readonly Message[];
  /** The lines about the files that a failed command has read, in the user's language. */
  readonly fileMistakes?: readonly string[];
  /** Where a real cluster may act otherwise, in the user's language. */
  readonly differences?: readonly DifferenceNote[];
  /** Says that it is too early to call a program healthy. */
  readonly collecting?: Message | undefined;
  /** The user's other namespaces that have problems. */
  readonly troubledNamespaces?: readonly string[];
}

/** Puts a message into the user's language. */
export type Say = (message: Message) => string;

const unexplainedMax = 5;
const namespacesMax = 5;

/** The whole output. No line has a control character. */
export function formatFindings(findings: Findings, say: Say): string {
  const nameOf = ({ kind, name, namespace }: ObjectRef) =>
    `${kind.toLowerCase()}/${name}${namespace === undefined || namespace === findings.namespace ? '' : ` -n ${namespace}`}`;
  const { reasons, unexplained, request, coverage = [], outsideNotes = [], skippedNamespaces = [] } = findings;
  const waiting = unexplained
    .slice(0, unexplainedMax)
    .map(({ object, state }) => say(message('{0} is not ready ({1}). No reason is known yet.', nameOf(object), state)));
  const blocks = [
    request?.path.flatMap((hop) => hopLines(hop, nameOf, say)) ?? [],
    coverage.map(say),
    ...reasons.map((reason) => reasonLines(reason, nameOf, say)),
    reasons.some(({ fixes }) => fixes.some(({ kind }) => kind === 'realCluster')) ? realClusterLines(say) : [],
    [...waiting, ...(unexplained.length > unexplainedMax ? ['…'] : [])],
    ...outsideNotes.map((note) => reasonLines(note, nameOf, say)),
    ...(findings.differences ?? []).map(({ object, text }) => [
      `${say(message('Note'))}: ${nameOf(object)}`,
      `  ${text}`,
    ]),
    findings.fileMistakes ?? [],
    skippedNamespaces.map((namespace) => `${namespace}: ${say(hiddenCauseMessage)}`),
    [
      ...gapMessages(findings.gaps),
      ...(findings.collecting ? [findings.collecting] : []),
      ...(findings.noCause ?? []),
      ...otherNamespacesMessages(findings.troubledNamespaces ?? []),
      ...(request ? requestSummary(request) : [summaryOf(findings, nameOf)]),
    ].map(say),
  ];
  return blocks
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.map((line) => `${withoutControls(line)}\n`).join(''))
    .join('\n');
}

function hopLines(hop: RequestHop, nameOf: (object: ObjectRef) => string, say: Say): readonly string[] {
  const { type, writtenAs, object = writtenAs, detail, failure } = hop;
  const label = type === 'Client' ? say(message('your computer')) : type === 'Port' ? say(message('port')) : type;
  const line = `${object === undefined ? label : nameOf(object)}${detail === undefined ? '' : `  ${detail}`}`;
  if (failure !== undefined) return [`✗ ${line}`, `  ${say(failure)}`];
  return [`${type === 'Client' ? ' ' : '→'} ${line}`];
}

/** What was assumed about a request, and then its result. */
export function requestSummary({ path, reasons, assumedHost, isUntried }: FollowedRequest): readonly Message[] {
  if (isUntried) return [message('The request was not sent, because other programs on your computer are not tried.')];
  const failed =
    reasons.length > 0
      ? message('The request has failed.')
      : message('The request has failed. No more is known about the cause.');
  return [
    ...(assumedHost === undefined
      ? []
      : [message('It was not checked whether {0} leads to the lab on your computer.', assumedHost)]),
    path.at(-1)?.failure === undefined ? message('The request has succeeded.') : failed,
  ];
}

function reasonLines(reason: Reason, nameOf: (object: ObjectRef) => string, say: Say): readonly string[] {
  const { health, object, alike = [], writtenAs, cause, sentence, more, proof, next, fixes, facts = [] } = reason;
  const level = health === 'error' ? message('Error') : health === 'warning' ? message('Warning') : message('Note');
  const others = alike.length === 0 ? '' : ` +${alike.length}`;
  // Only the desktop's editor offers a real cluster, so that has lines of its own.
  const offers = fixes.filter(({ kind }) => kind !== 'realCluster');
  const titles = [...new Set(offers.map(({ title }) => say(title)))].join(' | ');
  const body = [
    say(sentence),
    more && say(more),
    proof && say(describeProof(proof)),
    ...facts.map(say),
    next && say(next),
    cause && say(message('This follows from {0}.', nameOf(cause))),
    offers.length === 0 ? undefined : say(message('The editor offers: {0}', titles)),
  ];
  return [
    `${say(level)}: ${nameOf(object)}${others}${writtenAs === undefined ? '' : ` (${nameOf(writtenAs)})`}`,
    ...body.flatMap((line) => (line === undefined ? [] : [`  ${line}`])),
  ];
}

/** A proof as one line. */
export function describeProof({ label, parts, but }: Proof): Message {
  const own = message('{0}: {1}', label, parts.map(({ text }) => text).join(''));
  return but === undefined ? own : message('{0}, {1}', own, describeProof(but));
}

/** What the editor's button does, for someone who has only a terminal. */
function realClusterLines(say: Say): readonly string[] {
  return [
    say(
      message(
        'To run such an image, start a real cluster on this computer: {0}.',
        'Docker Desktop, kind, minikube, k3d, Rancher Desktop',
      ),
    ),
    say(
      message(
        'Then click “Run on a real cluster” in VS Code on the desktop, or use your own kubectl in an ordinary terminal:',
      ),
    ),
    '  kubectl config get-contexts',
    '  kubectl --context NAME apply -f FILE',
  ];
}

function gapMessages(gaps: Findings['gaps']): readonly Message[] {
  const having = (wanted: Gap) =>
    [...gaps]
      .flatMap(([resource, gap]) => (gap === wanted ? [resource] : []))
      .sort()
      .join(', ');
  const [forbidden, tooMany] = [having('forbidden'), having('tooMany')];
  return [
    ...(forbidden === '' ? [] : [message('You may not list these, so reasons may be missing: {0}', forbidden)]),
    ...(tooMany === ''
      ? []
      : [message('Only the first {0} of these were read, so reasons may be missing: {1}', objectsMax, tooMany)]),
  ];
}

function otherNamespacesMessages(names: readonly string[]): readonly Message[] {
  if (names.length === 0) return [];
  const listed = [...names.slice(0, namespacesMax), ...(names.length > namespacesMax ? ['…'] : [])].join(', ');
  const command = names.length === 1 ? `drydock why -n ${listed}` : 'drydock why -A';
  return [message('Other namespaces have problems: {0}. To see them: {1}', listed, command)];
}

function summaryOf(
  { reasons, namespace, subject, isApiDown }: Findings,
  nameOf: (object: ObjectRef) => string,
): Message {
  if (reasons[0]?.id === 'no-cluster') return message('Without a cluster, there is nothing else to check.');
  if (isApiDown)
    return message(
      'The API server is down, so nothing else was checked. To restore the nodes’ configuration: {0}',
      'drydock repair-nodes',
    );
  const count = reasons.filter(isProblem).length;
  if (subject !== undefined) return message('Problems found for {0}: {1}', nameOf(subject), count);
  if (namespace === undefined) return message('Problems found in all namespaces: {0}', count);
  if (reasons.some((reason) => isProblem(reason) && ['DockerContainer', 'DockerEngine'].includes(reason.object.kind)))
    return message('Problems found in Docker and in the namespace {0}: {1}', namespace, count);
  return message('Problems found in the namespace {0}: {1}', namespace, count);
}
