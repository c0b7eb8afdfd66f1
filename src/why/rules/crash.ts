import {
  type ContainerStateTerminated,
  defaultGraceSeconds,
  type Pod,
  quantityValue,
} from '../../kubernetes/api/index.ts';
import { type ContainerWithStatus, containersOf, fieldIn, isInRestartLoop } from '../containers-of.ts';
import { changeField, openLog, openManifest, openSource } from '../fixes.ts';
import { lastWorked } from '../last-worked.ts';
import { explainSymptom } from '../mistakes/find-mistakes.ts';
import { sourceOf } from '../pod-source.ts';
import { inLog, quote, wrongField } from '../proofs.ts';
import type { Diagnosis, Fix, Proof, Reason } from '../reason.ts';
import { isRefusedLogin } from '../values/login-errors.ts';
import { type HealthView, refOf } from '../viewed-objects.ts';
import { explainContainer } from './pod-mistake.ts';
import { commandLineOf } from '../value-origin.ts';
import { message, shortText } from '../../base/index.ts';

/** A program that ends before this time stops “as soon as it starts”. */
const atOnceMs = 10_000;

/** What programs say about a command line that they do not understand. */
const usageError =
  /^usage:|(?:^|: )(?:missing|unknown|unrecognized|invalid|illegal) (?:\S+ )?(?:option|operand|flag)\b/i;

type Explained = Diagnosis & { readonly fixes?: readonly Fix[] };

/** A container whose program has ended although it should run, or with an error. */
export function crashReason(pod: Pod, view: HealthView): Reason | undefined {
  if (pod.status?.reason === 'DeadlineExceeded') return deadlineReason(pod, view);
  for (const container of containersOf(pod)) {
    const end = endOf(pod, container);
    if (end === undefined) continue;
    const object = refOf(pod, 'Pod');
    const { fixes = [], ...explained } =
      explainMistake(pod, container, end, view) ?? explain(pod, container, end, view);
    const log = openLog(object, container.spec.name);
    if (failedPostStart(pod, container, end, view)) return postStartReason(pod, container, log, view);
    const proof = proofOf(pod, container, end, view);
    return {
      ...(proof === undefined ? {} : { proof }),
      ...explained,
      health: 'error',
      object,
      // A program that never started has written no log.
      fixes: end.exitCode === 128 && end.message ? fixes.slice(0, 2) : [...fixes.slice(0, 1), log],
    };
  }
  return undefined;
}

/** Adds the exit code to a crash of which nothing more is known. */
export function withExitCode(reason: Reason | undefined, pod: Pod): Reason | undefined {
  if (reason?.id !== 'crash' || reason.more !== undefined) return reason;
  const [end] = containersOf(pod).flatMap((container) => endOf(pod, container) ?? []);
  return end ? { ...reason, more: message('Its exit code was {0}.', end.exitCode) } : reason;
}

const waitsAfterEnd: ReadonlySet<string> = new Set(['CrashLoopBackOff', 'RunContainerError', 'PostStartHookError']);

/** The kubelet ends a pod after its activeDeadlineSeconds. How its programs end then says nothing. */
function deadlineReason(pod: Pod, view: HealthView): Reason {
  return {
    id: 'pod-deadline',
    health: 'error',
    object: refOf(pod, 'Pod'),
    sentence: message('This pod has exceeded its deadline.'),
    more: message('Its activeDeadlineSeconds is {0}.', pod.spec.activeDeadlineSeconds ?? 0),
    short: message('deadline exceeded'),
    fixes: openSource(sourceOf(pod, view)),
  };
}

/** True if the kubelet has ended this run of the container because its hook failed. */
function failedPostStart(
  pod: Pod,
  { spec }: ContainerWithStatus,
  end: ContainerStateTerminated,
  view: HealthView,
): boolean {
  if (spec.lifecycle?.postStart === undefined) return false;
  const startedMs = Date.parse(end.startedAt ?? '');
  // After 25 events about a pod, few get through. So an earlier run's event counts if this run was stopped as early.
  const stopMs = end.exitCode === 137 ? (pod.spec.terminationGracePeriodSeconds ?? defaultGraceSeconds) * 1_000 : 0;
  const mayBeSignal = end.reason !== 'OOMKilled' && (end.exitCode === 0 || end.exitCode > 128);
  const isStoppedEarly = mayBeSignal && Date.parse(end.finishedAt ?? '') - startedMs < atOnceMs + stopMs;
  return view
    .warningsOf(pod)
    .some(
      ({ reason, involvedObject, lastTimestamp }) =>
        reason === 'FailedPostStartHook' &&
        involvedObject.fieldPath?.endsWith(`{${spec.name}}`) === true &&
        (isStoppedEarly || !(Date.parse(lastTimestamp ?? '') < startedMs)),
    );
}

function postStartReason(pod: Pod, { spec }: ContainerWithStatus, log: Fix, view: HealthView): Reason {
  const command = spec.lifecycle?.postStart?.exec?.command;
  return {
    id: 'crash-post-start',
    health: 'error',
    object: refOf(pod, 'Pod'),
    sentence: message('The container was killed because its postStart hook failed.'),
    short: message('postStart hook failed'),
    ...(command === undefined ? {} : { proof: wrongField('postStart', command.join(' ')) }),
    fixes: [...openSource(sourceOf(pod, view)), log],
  };
}

/** How the container ended, if this is a problem now. */
function endOf(pod: Pod, container: ContainerWithStatus): ContainerStateTerminated | undefined {
  const { status, path } = container;
  const { waiting, terminated } = status.state ?? {};
  if (waiting !== undefined)
    return waitsAfterEnd.has(waiting.reason ?? '')
      ? (status.lastState?.terminated ?? { exitCode: 128, message: waiting.message ?? '' })
      : undefined;
  if (isInRestartLoop(pod, container)) return terminated;
  if (terminated === undefined || terminated.exitCode === 0) return undefined;
  // An init container that has failed once is only in the way if the pod waits for it.
  return path[0] === 'initContainers' && pod.status?.phase === 'Running' ? undefined : terminated;
}

/** The mistake in the manifest that the program's last words point to. After a signal, they prove nothing. */
function explainMistake(
  pod: Pod,
  { spec }: ContainerWithStatus,
  end: ContainerStateTerminated,
  view: HealthView,
): Explained | undefined {
  const { exitCode } = end;
  if (end.reason === 'OOMKilled' || exitCode === 137 || exitCode === 143) return undefined;
  const ofNode = exitCode === 128 && end.message ? end.message : undefined;
  const { lastWords = '', tail: log = '' } = (ofNode === undefined ? view.logOf(pod, spec.name) : undefined) ?? {};
  const symptom = { error: ofNode ?? lastWords, log, exitCode };
  const explained = explainContainer(pod, spec.name, view, (subject) => explainSymptom(subject, symptom));
  if (explained === undefined) return undefined;
  const undo = explained.fixes[0]?.kind === 'change' ? [] : (lastWorked(pod, view)?.fixes ?? []);
  const proof = lastWords === '' ? {} : { proof: quote(inLog, lastWords) };
  return { ...explained, ...proof, fixes: [...undo, ...explained.fixes] };
}

function explain(pod: Pod, container: ContainerWithStatus, end: ContainerStateTerminated, view: HealthView): Explained {
  const count = container.status.restartCount;
  const short = count < 2 ? message('crashed') : message('crashed {0} times', count);
  const { exitCode, reason } = end;
  if (reason === 'OOMKilled') return outOfMemory(pod, container, view);
  if (initKilled.test(end.message ?? '')) return noMemoryToStart(pod, container, view);
  if (exitCode === 128 && end.message !== undefined && end.message !== '')
    return cannotStart(pod, container, end.message, view);
  const lastWords = view.logOf(pod, container.spec.name)?.lastWords ?? '';
  // A program may choose the exit codes of a shell for its own errors.
  const isUsage = exitCode > 0 && exitCode < 128 && usageError.test(lastWords);
  if (exitCode === 0)
    return {
      id: 'crash-done',
      sentence: message('The program exits by itself, and is restarted again and again.'),
      more: message('It reported no error. For a program that runs to completion, use a Job.'),
      short: message('exits by itself'),
    };
  const known = isUsage ? undefined : explainExitCode(exitCode, short);
  // An image's entry script starts the first argument, if it is no option.
  const isArgument = exitCode === 127 && isFirstArgumentMissing(container, lastWords);
  if (known !== undefined) return { ...known, ...(isArgument && refusedArguments(pod, container, view)) };
  const before = lastWorked(pod, view);
  const ranMs = Date.parse(end.finishedAt ?? '') - Date.parse(end.startedAt ?? '');
  return {
    id: 'crash',
    sentence:
      ranMs < atOnceMs
        ? message('The program exits as soon as it starts.')
        : message('The program exited with an error.'),
    short,
    ...(isUsage && refusedArguments(pod, container, view)),
    ...(isRefusedLogin(lastWords) && refusedLogin(pod, container, view)),
    ...before,
  };
}

/** What the exit code of a shell or a signal means. short: for the codes that have no words of their own. */
export function explainExitCode(exitCode: number, short: Reason['short']): Explained | undefined {
  switch (exitCode) {
    case 126:
      return {
        id: 'crash-not-executable',
        sentence: message('The command was found, but it cannot be run.'),
        more: message('It is a folder, or a file without execute permission (exit code 126).'),
        short,
      };
    case 127:
      return {
        id: 'crash-no-command',
        sentence: message('The container has no such command.'),
        more: message('Its shell did not find a program with this name (exit code 127).'),
        short: message('no such command'),
      };
    case 137:
      return {
        id: 'crash-killed',
        sentence: message('The program was killed.'),
        more: message('It did not exit by itself, but received SIGKILL (exit code 137).'),
        short: message('killed'),
      };
    case 139:
      return {
        id: 'crash-segfault',
        sentence: message('The program crashed with a segmentation fault.'),
        more: message('It accessed invalid memory (exit code 139).'),
        short,
      };
    case 143:
      return {
        id: 'crash-stopped',
        sentence: message('The program was asked to stop, and did.'),
        more: message('It got the signal SIGTERM (exit code 143).'),
        short: message('asked to stop'),
      };
  }
  return undefined;
}

const isFirstArgumentMissing = ({ spec }: ContainerWithStatus, error: string): boolean =>
  spec.command === undefined && spec.args !== undefined && /entrypoint\S*: .*not found$/.test(error);

function refusedLogin(pod: Pod, { spec }: ContainerWithStatus, view: HealthView): Partial<Explained> {
  const variables = (spec.env ?? []).flatMap(({ name, valueFrom: { secretKeyRef: ref } = {} }) =>
    ref ? `${name} (${ref.name}/${ref.key})` : [],
  );
  if (variables.length === 0) return {};
  return {
    more: message(
      'A server refuses its login. Compare the server’s password with what this container reads from Secrets, and check the names: {0}.',
      shortText(variables.join(', '), 200),
    ),
    fixes: openSource(sourceOf(pod, view)),
  };
}

function refusedArguments(pod: Pod, { spec }: ContainerWithStatus, view: HealthView): Partial<Explained> {
  const line = commandLineOf(spec);
  if (line === undefined) return {};
  return {
    more: message('It complains about its command line, which has {0}.', line),
    fixes: openSource(sourceOf(pod, view)),
  };
}

/** The runtime could not start the program. If it names the manifest's first word, that is the line to correct. */
function cannotStart(pod: Pod, container: ContainerWithStatus, said: string, view: HealthView): Explained {
  const source = sourceOf(pod, view);
  const list = container.spec.command?.length ? 'command' : 'args';
  const program = container.spec[list]?.[0];
  const isMissing = /exec: ".*(executable file not found|no such file)/.test(said);
  const about = {
    id: 'crash-no-start' as const,
    sentence: message('The program cannot start.'),
    ...(isMissing ? { more: message('The image {0} has no program with this name.', container.spec.image ?? '') } : {}),
    short: message('cannot start'),
  };
  const field = fieldIn(source, container, list, 0);
  if (!source || !field || program === undefined || !said.includes(`exec: "${program}"`))
    return { ...about, fixes: openSource(source) };
  // The first fix gives the proof its line.
  const fixes = [openManifest(source.ref, field), ...(lastWorked(pod, view)?.fixes ?? [])];
  return { ...about, ...(isMissing && { proof: wrongField(list, program) }), fixes };
}

function outOfMemory(pod: Pod, container: ContainerWithStatus, view: HealthView): Explained {
  const limit = container.spec.resources?.limits?.['memory'];
  const source = sourceOf(pod, view);
  const path = fieldIn(source, container, 'resources', 'limits', 'memory');
  const more = limit === undefined ? undefined : twice(limit);
  return {
    id: 'crash-memory',
    sentence: message('The program ran out of memory (OOMKilled).'),
    ...(limit === undefined ? {} : { more: message('Its memory limit is {0}.', limit) }),
    short: message('out of memory'),
    fixes: more === undefined ? [] : changeField(message('Allow {0}', more), source?.ref, path, more),
  };
}

/** runc, as in `container init was OOM-killed (memory limit too low?)`. */
const initKilled = /container init was OOM-killed/;

/** Such a limit mostly lacks its unit, or has `m` for `Mi`. */
function noMemoryToStart(pod: Pod, container: ContainerWithStatus, view: HealthView): Explained {
  const limit = container.spec.resources?.limits?.['memory'] ?? '';
  const source = sourceOf(pod, view);
  const meant = /^\d{2,4}m?$/.test(limit) ? `${Number.parseInt(limit, 10)}Mi` : '64Mi';
  const path = fieldIn(source, container, 'resources', 'limits', 'memory');
  return {
    id: 'crash-memory',
    sentence: message('The memory limit {0} is too small to start a container.', limit),
    more: message(
      'A number without a unit counts bytes, and {0} means thousandths. Megabytes are written as in {1}.',
      'm',
      meant,
    ),
    short: message('out of memory'),
    fixes: changeField(message('Allow {0}', meant), source?.ref, path, meant),
  };
}

/** Twice as much memory, in whole Mi. */
const twice = (memory: string) => `${Math.max(1, Math.ceil((quantityValue(memory) * 2) / 1024 ** 2))}Mi`;

/** What the program said at its end: its termination message, or the last line of its log. */
function proofOf(
  pod: Pod,
  { spec }: ContainerWithStatus,
  end: ContainerStateTerminated,
  view: HealthView,
): Proof | undefined {
  const said = end.message?.trim() ?? '';
  const label = end.exitCode === 128 ? message('The node says') : message('Its last message');
  if (said !== '') return quote(label, lastLine(said).replace(/^.*container process: (.*?)(?:: unknown)?$/, '$1'));
  const line = view.logOf(pod, spec.name)?.line;
  return line === undefined ? undefined : quote(message('Last line of the log'), line);
}

const lastLine = (text: string) => text.slice(text.lastIndexOf('\n') + 1);
