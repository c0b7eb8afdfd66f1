import {
  createTranslate,
  createServerTranslator,
  type Strings,
  inEnglish,
  languageOf,
  loadStrings,
  message,
  MessageError,
  say,
  sayError,
  systemLocale,
  type Translate,
  withoutControls,
} from '../../base/index.ts';
import { apiVersionOf, type ObjectRef, refKey, resourceRefs } from '../../kubernetes/api/index.ts';
import {
  accessKinds,
  causesOnPathsOf,
  computerDiskReason,
  explainedCustomKinds,
  explainedKinds,
  isProblem,
  memberStates,
  monitorKinds,
  quorumReason,
  type Reason,
  recordKinds,
  stateOf,
  stillCollecting,
  type DifferenceNote,
  differenceNotes,
  withoutFactsIn,
} from '../../why/index.ts';
import { findOutage, findReasons, lookOnce } from '../../why/keeper/index.ts';
import {
  CommandError,
  createKubectl,
  describeError,
  globalFlags,
  type GlobalValues,
  type Kubectl,
  pathOf,
} from '../kubectl/index.ts';
import { boolean, type FlagValues, list, type Machine, parseFlags, readBy, text } from '../shared/index.ts';
import { withAppliedInputs } from './applied-inputs.ts';
import { createAppliedRenderings } from './applied-renderings.ts';
import { coverageOf } from './coverage.ts';
import { mistakesInReadFiles } from './failed-command.ts';
import { createTrace, followUrl, looksLikeUrl } from './follow-url.ts';
import { type Findings, formatFindings } from './findings.ts';
import {
  hiddenCauseMessage,
  type HiddenNamespaces,
  hiddenNamespacesIn,
  hiddenPathMessage,
  isExam,
  isHiddenNamespace,
} from './hidden-paths.ts';
import { noCauseMessages, recentFailures } from './no-cause.ts';
import { findReasonsAbout, withCauses } from './object-reasons.ts';
import { withDockerfiles } from './own-dockerfiles.ts';
import { withOrigins } from './origins.ts';
import { otherNamespacesWithProblems } from './other-namespaces.ts';
import { findOwnRefusals } from './own-refusals.ts';
import { readRecentCommands } from './recent-commands.ts';
import type { Report } from './report/part.ts';
import type { ReportRequest } from './report/write-report.ts';
import { createSnapshot, type Snapshot } from './snapshot.ts';

/** The flags of `drydock why`. */
export const flags = {
  namespace: globalFlags.namespace,
  kubeconfig: globalFlags.kubeconfig,
  context: globalFlags.context,
  'request-timeout': text('How long one request may take', { default: '30s' }),
  'all-namespaces': boolean('Look at all namespaces', { short: 'A' }),
  from: text('The pod or workload that sends the request'),
  report: boolean('Print the facts as Markdown, to ask somebody for help'),
  reveal: list('Show the hidden values with these numbers in the report'),
  language: text('en or ko'),
  help: boolean('Show this help', { short: 'h' }),
  ...readBy({ parseQuestion, parseTarget, connect, findInScope }),
};
type Values = FlagValues<typeof flags>;

const usage = `drydock why [KIND/NAME] [-n NAMESPACE | -A]
drydock why URL [--from KIND/NAME] [-n NAMESPACE]
drydock why --report [KIND/NAME | URL] [--reveal NUMBER,…]

Says why objects are not as they should be, as the editor does. It only reads.
In the lab, it also looks at Docker's containers, such as dockercontainer/web. With -n, they get only notes.
With a URL, it sends a GET inside the lab, and shows each hop up to the first that fails.

  KIND/NAME               only this object, its pods and their failed requests, such as deploy/web
  URL                     such as shop.localhost/api, or tcp://db:5432 to only connect
  --from KIND/NAME        the pod or workload that sends it (default: your computer)
  --report                the findings, objects, logs and last commands as Markdown, to ask somebody for help
  --reveal NUMBER,…       shows these of the values that the report hides, such as 3 for "*** (value 3, 9 bytes)"
  -n, --namespace NAME    default: the namespace of the context
  -A, --all-namespaces    all namespaces
  --kubeconfig FILE       another cluster than the lab
  --context NAME          a context of that file
  --request-timeout TIME  how long one request may take (default: 30s)
  --language en|ko        default: the language of the terminal

The exit code is 0 without a problem, 1 with one or if the request fails, and 2 if it could not look.
With --report, it is 0 once the report is printed.
`;

/** Runs `drydock why`. Resolves with the exit code. Never rejects. */
export async function runWhy(machine: Machine, args: readonly string[]): Promise<number> {
  try {
    const parsed = parseFlags(flags, args);
    return await explain(parsed.values as Values, machine, parsed.positional);
  } catch (error) {
    await machine.errors.write(`${linesWithoutControls(describeError(error).text)}\n`);
    return 2;
  }
}

/** Runs the parsed command line. Resolves with the exit code. */
export async function explain(
  { help, report, reveal, language: chosenLanguage, parseQuestion, connect, findInScope }: Values,
  machine: Machine,
  words: readonly string[],
): Promise<number> {
  if (help) return await machine.output.write(usage).then(() => 0);
  const language = chosenLanguage || languageOf(machine.environment, systemLocale);
  if (language !== 'en' && language !== 'ko') throw new CommandError(`--language takes en or ko, not "${language}"`);
  const strings = await loadStrings(language);
  const t = createTranslate(strings);
  const ask = async (): Promise<number> => {
    if (isExam(hiddenNamespacesIn(machine.environment)))
      throw new MessageError(message('drydock why is off during an exam.'));
    if (reveal.length > 0 && !report) throw new MessageError(message('{0} needs {1}', '--reveal', '--report'));
    const question = parseQuestion(words);
    const { kubectl, snapshot } = await connect(machine);
    const renderings = createAppliedRenderings(kubectl);
    const look = async (asked: Question) => {
      const found = await findInScope(kubectl, snapshot, asked);
      const traced = await withOrigins(kubectl, renderings, await withAppliedInputs(kubectl, renderings, found));
      const reasons = await withDockerfiles(machine, renderings, traced);
      return withoutHiddenFacts({ ...found, reasons }, hiddenNamespacesIn(machine.environment));
    };
    try {
      if (!report) {
        const hidden = snapshot.isOtherCluster ? [] : hiddenNamespacesIn(machine.environment);
        // A request may lead out of its namespace, so `followUrl` judges its path.
        if (question.url !== undefined && isHiddenNamespace(hidden)) throw new MessageError(hiddenPathMessage);
        if (question.url === undefined && isHiddenNamespace(hidden, snapshot.namespace))
          throw new MessageError(hiddenCauseMessage);
        const findings = withoutHiddenCauses(await look(question), hidden);
        const differences =
          question.url === undefined ? await findDifferenceNotes(snapshot, findings, hidden, strings) : [];
        return await printFindings(
          machine,
          await withSurroundings(kubectl, snapshot, { ...findings, differences }, { question, hidden, t }),
          t,
        );
      }
      const { printReport } = await import('./report/print-report.ts');
      await printReport(machine, await reportOn({ kubectl, snapshot, renderings }, question, look, t), reveal, (each) =>
        say(each, t),
      );
      return 0;
    } finally {
      snapshot.dispose();
      kubectl.end();
    }
  };
  return await ask().catch((error: unknown) => {
    throw error instanceof MessageError ? new CommandError(sayError(error, t)) : error;
  });
}

async function findDifferenceNotes(
  snapshot: Snapshot,
  findings: Findings,
  hidden: HiddenNamespaces,
  strings: Strings,
): Promise<readonly DifferenceNote[]> {
  if (findings.isApiDown) return [];
  const isChosen = (ref: ObjectRef): boolean => isInScope(ref, findings) && !isHiddenNamespace(hidden, ref.namespace);
  const translate = createServerTranslator(strings);
  const notes = await lookOnce(snapshot, (view) => differenceNotes(view, isChosen));
  return notes.map(({ object, text }) => ({ object, text: translate(text, 'server') }));
}

function isInScope(ref: ObjectRef, { subject, namespace = ref.namespace }: Findings): boolean {
  return subject === undefined ? namespace === ref.namespace : refKey(ref) === refKey(subject);
}

/** Adds what lies outside the objects that were looked at: failed commands, their files, and other namespaces. */
async function withSurroundings(
  kubectl: Kubectl,
  snapshot: Snapshot,
  found: Findings,
  { question, hidden, t }: { readonly question: Question; readonly hidden: HiddenNamespaces; readonly t: Translate },
): Promise<Findings> {
  const { machine } = kubectl;
  const isOpen = question.url === undefined && question.target === undefined;
  const failures = recentFailures(await readRecentCommands(kubectl), machine.clock.nowMs());
  const findings = {
    ...found,
    // A lesson that hides a cause may ask for the mistake in a file.
    fileMistakes: isOpen && hidden.length === 0 ? await mistakesInReadFiles(machine, failures, t) : [],
    troubledNamespaces:
      isOpen && found.namespace !== undefined ? await otherNamespacesWithProblems(snapshot, found.reasons, hidden) : [],
  };
  return { ...findings, noCause: noCauseMessages(kubectl, findings, question, failures.length > 0) };
}

function withoutHiddenFacts(findings: Findings, hidden: readonly string[]): Findings {
  const strip = (reasons: readonly Reason[] = []) => reasons.map((reason) => withoutFactsIn(hidden, reason));
  return { ...findings, reasons: strip(findings.reasons), outsideNotes: strip(findings.outsideNotes) };
}

/** Leaves out the objects of hidden namespaces. If all namespaces were asked for, it says so. */
function withoutHiddenCauses(findings: Findings, hidden: HiddenNamespaces): Findings {
  const isTold = ({ object }: { readonly object: ObjectRef }): boolean =>
    !isHiddenNamespace(hidden, object.kind === 'Namespace' ? object.name : object.namespace);
  return {
    ...findings,
    reasons: findings.reasons.filter(isTold),
    unexplained: findings.unexplained.filter(isTold),
    skippedNamespaces: findings.namespace === undefined ? hidden : [],
  };
}

/** If the question has no answer, the report says why, and has the findings of the namespace. */
async function reportOn(
  lab: Pick<ReportRequest, 'kubectl' | 'snapshot' | 'renderings'>,
  { url, target }: Question,
  look: (question: Question) => Promise<Findings>,
  t: Translate,
): Promise<Report> {
  let failure = '';
  const findings = await look({ ...(url !== undefined && { url }), target }).catch((error: unknown) => {
    failure = error instanceof MessageError ? sayError(error, t) : describeError(error).text;
    return url === undefined && target === undefined ? undefined : look({ target: undefined }).catch(() => undefined);
  });
  const { writeReport } = await import('./report/write-report.ts');
  return writeReport({ ...lab, url, target, findings, failure, say: (each) => say(each, t) });
}

/** Resolves with the exit code. */
async function printFindings(machine: Machine, findings: Findings, t: Translate): Promise<number> {
  await machine.output.write(formatFindings(findings, (each) => say(each, t)));
  if (findings.request?.isUntried) return 2;
  if (findings.reasons.some(isProblem) || findings.request?.path.at(-1)?.failure !== undefined) return 1;
  return findings.gaps.get('pods') === 'forbidden' ? 2 : 0;
}

const linesWithoutControls = (lines: string): string => lines.split('\n').map(withoutControls).join('\n');

interface Target {
  readonly kind: string;
  readonly name: string;
}

/** With a URL, the target is who sends the request. */
interface Question {
  readonly url?: string;
  readonly target: Target | undefined;
}

function parseQuestion({ from, parseTarget }: Values, words: readonly string[]): Question {
  const [url = ''] = words;
  if (from === '' && !looksLikeUrl(url)) return { target: parseTarget(words) };
  if (words.length !== 1)
    throw new MessageError(message('give one URL, such as: drydock why http://api --from deploy/web'));
  return { url, target: parseTarget(from === '' ? [] : [from]) };
}

/** Takes `KIND/NAME` and `KIND NAME`. */
function parseTarget({ 'all-namespaces': allNamespaces }: Values, words: readonly string[]): Target | undefined {
  if (words.length === 0) return undefined;
  const [kind, name, ...more] = words.flatMap((word) => word.split('/'));
  if (!kind || !name || more.length > 0)
    throw new MessageError(message('name one object as KIND/NAME, such as deploy/web, not "{0}"', words.join(' ')));
  if (allNamespaces) throw new MessageError(message('an object is in one namespace: use -n, not -A'));
  return { kind, name };
}

async function connect(
  { namespace, kubeconfig, context, 'request-timeout': requestTimeout, 'all-namespaces': allNamespaces }: Values,
  machine: Machine,
): Promise<{ readonly kubectl: Kubectl & { end(): void }; readonly snapshot: Snapshot }> {
  // kubectl prints the warnings of a server as they come.
  const write = (data: string | Uint8Array) => machine.errors.write(linesWithoutControls(String(data)));
  const errors = { isTerminal: false, columns: 0, rows: 0, t: inEnglish, onResize: machine.errors.onResize, write };
  const global = {
    ...parseFlags(globalFlags, []).values,
    namespace,
    kubeconfig,
    context,
    'request-timeout': requestTimeout,
  } as unknown as GlobalValues;
  const kubectl = await createKubectl(Object.create(machine, { errors: { value: errors } }), global, 'drydock why');
  if (kubeconfig !== '' && kubectl.config.server.url === '')
    throw new MessageError(message('{0} names no server for this context. Choose another with --context', kubeconfig));
  return { kubectl, snapshot: createSnapshot(kubectl, allNamespaces ? undefined : kubectl.namespace) };
}

async function findInScope(
  { namespace, kubeconfig, 'all-namespaces': allNamespaces }: Values,
  kubectl: Kubectl,
  snapshot: Snapshot,
  { url, target }: Question,
): Promise<Findings> {
  const outage = await findOutage(snapshot);
  if (outage !== undefined)
    return {
      reasons: [outage],
      unexplained: [],
      gaps: snapshot.gaps,
      namespace: undefined,
      subject: undefined,
      isApiDown: true,
    };
  if (url !== undefined) return await follow(kubectl, snapshot, url, target);
  const seen = await findWithDependencies(kubectl, snapshot, target);
  const seesRefusals = seen.reasons.some(({ id }) => id === 'request-forbidden');
  const refusals = target !== undefined || seesRefusals ? [] : await findOwnRefusals(kubectl, snapshot, kubeconfig);
  const found = { ...seen, reasons: [...refusals, ...seen.reasons] };
  const isAboutNamespace = namespace !== '' && !allNamespaces && target === undefined;
  const findings = isAboutNamespace ? withDockerAsNotes(found) : found;
  const isEmpty = findings.reasons.every(({ advice }) => advice === 'forecast') && findings.unexplained.length === 0;
  return {
    ...findings,
    ...(isEmpty && { coverage: await coverageOf(snapshot, findings.subject) }),
    ...(!findings.reasons.some(isProblem) && {
      collecting: await findCollecting(snapshot, findings, isAboutNamespace),
    }),
  };
}

function findCollecting(snapshot: Snapshot, findings: Findings, skipsDocker: boolean): Promise<Findings['collecting']> {
  const isChosen = (ref: ObjectRef): boolean =>
    findings.subject === undefined && ref.namespace === undefined ? !skipsDocker : isInScope(ref, findings);
  return lookOnce(snapshot, (view) => stillCollecting(view, isChosen));
}

/** Docker's containers are in no namespace, so they are not among its problems. */
function withDockerAsNotes(findings: Findings): Findings {
  const isOfDocker = ({ object }: Reason): boolean => ['DockerContainer', 'DockerEngine'].includes(object.kind);
  return {
    ...findings,
    reasons: findings.reasons.filter((reason) => !isOfDocker(reason)),
    outsideNotes: findings.reasons.filter(isOfDocker).map((reason) => ({ ...reason, health: 'none' })),
  };
}

async function follow(kubectl: Kubectl, snapshot: Snapshot, url: string, from: Target | undefined): Promise<Findings> {
  if (snapshot.isOtherCluster)
    throw new MessageError(message('a URL can be tried only in the lab, not in another cluster'));
  const sender = from && (await readSubject(kubectl, from)).object;
  const hidden = hiddenNamespacesIn(kubectl.machine.environment);
  // A list that has failed looks empty, so its error comes before any other.
  const request = await followUrl(
    { objects: snapshot, hidden, createTrace: (spec) => createTrace(kubectl, spec) },
    url,
    sender,
  ).finally(snapshot.throwIfFailed);
  const { gaps, namespace } = snapshot;
  return { request, reasons: request.reasons, unexplained: [], gaps, namespace, subject: undefined };
}

/** Of another cluster, only one namespace is listed. If a reason depends on others, this looks again with them. */
async function findWithDependencies(
  kubectl: Kubectl,
  snapshot: Snapshot,
  target: Target | undefined,
): Promise<Findings> {
  const found = await find(kubectl, snapshot, target);
  const { namespace, isOtherCluster } = snapshot;
  if (!isOtherCluster || namespace === undefined) return found;
  const needed = new Set(
    found.reasons.flatMap(({ dependsOn = [] }) => dependsOn).flatMap((ref) => ref.namespace ?? []),
  );
  needed.delete(namespace);
  if (needed.size === 0) return found;
  const wider = createSnapshot(kubectl, namespace, [...needed]);
  return find(kubectl, wider, target).finally(() => wider.dispose());
}

async function find(kubectl: Kubectl, snapshot: Snapshot, target: Target | undefined): Promise<Findings> {
  const { namespace, gaps } = snapshot;
  const etcd = kubectl.config.isLab === true ? await etcdReasons(snapshot) : [];
  const disk = [(await lookOnce(snapshot, computerDiskReason)) ?? []].flat();
  // Without a quorum, the other objects can't be read.
  if (etcd.some(({ health }) => health === 'error'))
    return {
      reasons: [...disk, ...etcd],
      unexplained: [],
      gaps,
      namespace: undefined,
      subject: undefined,
      isEtcdDown: true,
    };
  if (target !== undefined) {
    const subject = await readSubject(kubectl, target);
    const reasons = [...disk, ...(await findReasonsAbout(snapshot, [subject.object]))];
    snapshot.throwIfFailed();
    const isUnexplained = reasons.length === 0 && subject.health !== 'ok' && subject.health !== 'none';
    return { reasons, unexplained: isUnexplained ? [subject] : [], gaps, namespace, subject: subject.object };
  }
  const all = [...etcd, ...(await findReasons({ ...snapshot, wantsLogOf: () => true }))];
  const causes = await lookOnce(snapshot, (view) => causesOnPathsOf((ref) => ref.namespace === namespace, view));
  snapshot.throwIfFailed();
  // An Application that fails has not created its namespace yet.
  if (!all.some(({ object, dependents }) => object.kind === 'Application' && dependents?.length))
    checkNamespace(snapshot);
  // The ClusterRoles of another cluster are mostly those of its operators.
  const isForeign = ({ kind, name }: ObjectRef): boolean =>
    namespace !== undefined &&
    (kind === 'Namespace' ? name !== namespace : kind === 'ClusterRole' && snapshot.isOtherCluster === true);
  const inside = all.filter(({ object }) => !isForeign(object));
  const reasons = withCauses(inside, causes);
  return { reasons, unexplained: unexplainedPods(snapshot, reasons), gaps, namespace, subject: undefined };
}

async function etcdReasons(snapshot: Snapshot): Promise<readonly Reason[]> {
  const members = snapshot.informer(resourceRefs.RaftMember);
  await members.waitForSync();
  snapshot.throwIfFailed();
  const reason = quorumReason(memberStates(members.lister.list()));
  return reason === undefined ? [] : [reason];
}

/** Rejects if the object does not exist, or if no rule is about its kind. */
async function readSubject({ mapper, api, namespace }: Kubectl, { kind, name }: Target) {
  const mapping = await mapper.ofArgument(kind);
  const withRules = explainedKinds.filter((each) => !recordKinds.includes(each));
  const kinds = [
    ...[...new Set<string>([...withRules, ...accessKinds])].sort(),
    ...explainedCustomKinds,
    ...monitorKinds,
  ];
  if (!kinds.includes(mapping.kind))
    throw new MessageError(
      message('no reasons are known for the kind {0}, only for: {1}', mapping.kind, kinds.join(', ')),
    );
  const found = await api.get(`${pathOf(mapping, namespace)}/${encodeURIComponent(name)}`);
  const { health, text: state } = stateOf(found, mapping.kind);
  const place = mapping.namespaced ? { namespace } : {};
  return { object: { apiVersion: apiVersionOf(mapping), kind: mapping.kind, name, ...place }, health, state };
}

/** A mistyped namespace is empty, and would look healthy. */
function checkNamespace({ namespace, gaps, informer }: Snapshot): void {
  if (namespace === undefined || gaps.has('namespaces')) return;
  if (informer(resourceRefs.Namespace).lister.get(undefined, namespace) === undefined)
    throw new MessageError(message('there is no namespace "{0}"', namespace));
}

/** Rules are quiet while a pod starts. Without this, such a namespace would look healthy. */
function unexplainedPods({ namespace, informer }: Snapshot, reasons: readonly Reason[]): Findings['unexplained'] {
  const explained = new Set(reasons.flatMap(({ object, alike = [] }) => [object, ...alike].map(({ uid }) => uid)));
  return informer(resourceRefs.Pod)
    .lister.list(({ metadata }) => (namespace ?? metadata.namespace) === metadata.namespace)
    .flatMap((pod) => {
      const { name, namespace: own = '', uid, deletionTimestamp } = pod.metadata;
      const { health, text: state } = stateOf(pod, 'Pod');
      if ((health !== 'busy' && health !== 'warning') || deletionTimestamp !== undefined || explained.has(uid))
        return [];
      return [{ object: { apiVersion: 'v1', kind: 'Pod', name, namespace: own }, state }];
    });
}
