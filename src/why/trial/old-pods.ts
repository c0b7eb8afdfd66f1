// Pods that stop too early, or not at all.
import { type Message, message } from '../../base/index.ts';
import { hasBuildSuffix } from '../../formats/index.ts';
import type { PodRecord } from '../../formats/messages/index.ts';
import { type CommandSources, type Container, defaultGraceSeconds } from '../../kubernetes/api/index.ts';
import { isShell, usesShell } from '../mistakes/known-images.ts';
import { baseName } from '../mistakes/mounted-files.ts';
import type { FieldChange } from '../reason.ts';
import type { HealthView } from '../viewed-objects.ts';
import { eventAfter, type TrialEvidence } from './evidence.ts';
import type { Loss } from './losses.ts';
import { describeSeconds } from './measurement.ts';
import { explainPublishing } from './new-pods.ts';
import { type Remedy, remedy } from './remedies.ts';
import type { StartInstruction, TrialCause } from './trial-cause.ts';
import { containerIn, type Workload, type WorkloadContainer } from './workload.ts';

/** The usual pause. It covers the time in which nodes and proxies learn that a pod is leaving. */
const pauseSeconds = 5;
const clockSlackMs = 100;
const graceField = 'terminationGracePeriodSeconds';
/** In a hook's command line. Example: `sleep 2 && nginx -s quit` */
const sleepCommand = /(?<=\bsleep )\d+(?:\.\d+)?(?=s?(?:$|[\s;&]))/;

/** A script that ends with a loop has no program that could take the shell's place. Example: `while true; do work; done` */
const finalLoop = /[;&\n]\s*done[\s;]*$/;
/** Examples: `./start.sh`, `sh /app/run.sh --fast` */
const scriptFile = /\w\.sh\b/;

/** Pods that stopped while they were routed, or in the middle of a request. */
export function explainEarlyStops(
  losses: readonly Loss[],
  workload: Workload,
  { record, view }: TrialEvidence,
): TrialCause | undefined {
  const [{ pod, container: name, port } = {}] = losses;
  if (pod === undefined) return undefined;
  const container = containerIn(workload, name, port);
  const isOnePod = losses.every((loss) => loss.pod === pod);
  const late = losses.filter(({ type }) => type === 'still-routed');
  const sentence = describeStops(isOnePod, Math.max(0, ...late.map(({ gapMs }) => gapMs)));

  // A program that drops its open requests needs their time too.
  const cutTargets = new Set(
    losses.flatMap(({ request, type }) => (type === 'cut' || request.result === 'cut' ? request.target : [])),
  );
  const answers = record.requests.filter(({ target, isLost }) => !isLost && cutTargets.has(target));
  const answerMs = answers.map(({ durationMs }) => durationMs).toSorted((a, b) => a - b)[answers.length >> 1] ?? 0;
  const seconds = pauseSeconds + Math.floor(answerMs / 1000);
  const asleep = sleepSecondsOf(container.spec);
  const hookMs = hookMsOf(pod, container.spec.name);
  const grace = workload.pod.terminationGracePeriodSeconds ?? defaultGraceSeconds;
  const hook = { object: workload.ref, field: [...container.path, 'lifecycle', 'preStop'] };

  if (wasHookCutOff(pod, container.spec, grace)) return { ...explainLongHook(workload, container, seconds), sentence };
  const isKilled = eventAfter(pod, 'killed') !== undefined;
  if (late.length === 0 && isKilled)
    return {
      id: 'requests-cut',
      sentence,
      more: message('It was killed when its time was up: {0}.', `${graceField}: ${grace}`),
      blamed: { object: workload.ref, field: [...workload.podPath, graceField] },
      remedy:
        grace < seconds + defaultGraceSeconds
          ? remedy('raise-grace-period', workload, Math.max(seconds, asleep ?? 0))
          : undefined,
    };
  if (late.length === 0) {
    const longer = lengthenHook(workload, container, seconds);
    const signal = stopSignalIn(commandSourcesOf(workload, container.spec.name, view));
    return {
      id: 'requests-cut',
      sentence,
      more: message(
        'The program in {0} exits at {1} without finishing them, and its preStop hook is over by then.',
        container.spec.name,
        signal,
      ),
      blamed: hook,
      remedy: longer ?? remedy('handle-signal', signal),
    };
  }

  const published = explainPublishing(workload, sentence);
  if (published !== undefined) return published;
  if (container.spec.lifecycle?.preStop === undefined)
    return {
      id: 'no-pre-stop',
      sentence,
      more: message(
        'The container {0} has no preStop hook, so it is told to stop before the nodes know that it is leaving.',
        container.spec.name,
      ),
      blamed: hook,
      remedy: remedy('add-pre-stop', workload, container, seconds),
    };
  const short = explainShortHook(workload, container, hookMs, seconds);
  return short && { id: 'short-pre-stop', sentence, blamed: hook, ...short };
}

/** A container that was still running at the end of its grace period. */
export function explainKill(pod: PodRecord, workload: Workload, { view }: TrialEvidence): TrialCause | undefined {
  const kill = eventAfter(pod, 'killed');
  if (kill === undefined) return undefined;
  const container = containerIn(workload, kill.container);
  const { name, command, args } = container.spec;
  const grace = workload.pod.terminationGracePeriodSeconds ?? defaultGraceSeconds;
  const image = commandSourcesOf(workload, name, view);
  const signal = stopSignalIn(image);
  const all = [...(command ?? image?.imageEntrypoint ?? []), ...(args ?? (command ? [] : (image?.imageCmd ?? [])))];
  // An image's entry script does not stay between the kubelet and the program.
  const words = isEntryScript(all[0]) && all.length > 1 ? all.slice(1) : all;
  const starter = starterIn(words);
  const blamed = { object: workload.ref, field: [...container.path, command || !args ? 'command' : 'args'] };
  if (wasHookCutOff(pod, container.spec, grace) && !kill.isSignalIgnored)
    return {
      ...explainLongHook(workload, container, 0),
      sentence: message('The preStop hook uses up the time that the program has to shut down.'),
    };

  const instruction = image && instructionOf(container.spec, image);
  if (kill.isSignalIgnored && usesShell(words) && words.some((word) => finalLoop.test(word)))
    return {
      id: 'stop-ignored',
      sentence: message('The program ignored {0}, the signal that asks it to stop.', signal),
      more: message(
        'The container {0} runs a loop in a shell. As PID 1, that ignores each signal without a trap.',
        name,
      ),
      blamed,
      instruction,
      remedy: remedy('trap-signal'),
    };
  const hasScriptFile = words.some((word) => scriptFile.test(word));
  const isShellForm = instruction?.words[1] === '-c' && !hasScriptFile;
  if (starter !== undefined && (kill.isSignalIgnored || !isShell(starter)))
    return {
      id: 'stop-not-forwarded',
      sentence: message('{1} went to {0}, which did not pass it on to the program.', starter, signal),
      more: message('The container {0} starts its program through {1}, which is PID 1.', name, starter),
      blamed,
      instruction,
      remedy: remedy('start-directly', {
        signal,
        hasScriptFile,
        shellForm: isShellForm ? instruction.name : undefined,
      }),
    };
  if (kill.isSignalIgnored)
    return {
      id: 'stop-ignored',
      sentence: message('The program ignored {0}, the signal that asks it to stop.', signal),
      more: message(
        'It is PID 1 of the container {0}, and PID 1 ignores each signal that it has no handler for.',
        name,
      ),
      blamed,
      remedy: remedy('handle-signal', signal, programIn(words)),
    };
  const signalled = pod.events.find(({ type, container: own }) => type === 'signalled' && own === name);
  return (
    signalled && {
      id: 'stop-slow',
      sentence: message(
        'The program got {1}, and was still running {0} later.',
        describeSeconds(kill.atMs - signalled.atMs),
        signal,
      ),
      more: message('The container {0} is killed when its time is up: {1}.', name, `${graceField}: ${grace}`),
      blamed: { object: workload.ref, field: [...workload.podPath, graceField] },
      remedy: remedy('end-handler'),
    }
  );
}

/** What the image of a container says. Undefined if no kubelet has reported it. */
function commandSourcesOf({ pods }: Workload, container: string, view: HealthView): CommandSources | undefined {
  const report = [...(view.list('AccessReport') ?? [])].find(({ spec }) =>
    pods.some(({ metadata }) => metadata.uid === spec.pod.uid),
  );
  return report?.spec.containers.find(({ name }) => name === container)?.command;
}

const stopSignalIn = (image: CommandSources | undefined): string => image?.imageStopSignal ?? 'SIGTERM';

/** gapMs: 0 if only open requests were lost. */
function describeStops(isOnePod: boolean, gapMs: number): Message {
  if (gapMs === 0)
    return isOnePod
      ? message('An old pod ended in the middle of requests.')
      : message('Old pods ended in the middle of requests.');
  return isOnePod
    ? message('An old pod still got requests for {0} after it had stopped answering.', describeSeconds(gapMs))
    : message('Old pods still got requests for {0} after they had stopped answering.', describeSeconds(gapMs));
}

/** A hook that the end of the grace period has cut off. seconds: how long it has to sleep at least. */
function explainLongHook(
  workload: Workload,
  container: WorkloadContainer,
  seconds: number,
): Omit<TrialCause, 'sentence'> {
  const setting = `${graceField}: ${workload.pod.terminationGracePeriodSeconds ?? defaultGraceSeconds}`;
  const asleep = sleepSecondsOf(container.spec);
  const about = {
    id: 'hook-too-long',
    blamed: { object: workload.ref, field: [...workload.podPath, graceField] },
  } as const;
  if (asleep === undefined)
    return {
      ...about,
      more: message('The preStop hook of {0} had not ended when its time was up: {1}.', container.spec.name, setting),
      remedy: remedy('shorten-hook'),
    };
  return {
    ...about,
    more: message(
      'The preStop hook of {0} sleeps for {1} s, and that counts against {2}.',
      container.spec.name,
      asleep,
      setting,
    ),
    remedy: lengthenHook(workload, container, seconds) ?? remedy('raise-grace-period', workload, Math.ceil(asleep)),
  };
}

/** Undefined if the hook has waited as long as it should. */
function explainShortHook(
  workload: Workload,
  container: WorkloadContainer,
  hookMs: number,
  seconds: number,
): Pick<TrialCause, 'more' | 'remedy'> | undefined {
  const { name, lifecycle } = container.spec;
  const asleep = sleepSecondsOf(container.spec);
  const line = lifecycle?.preStop?.exec?.command?.join(' ') ?? '';
  if (asleep !== undefined && hookMs < asleep * 500)
    return {
      more: message('The preStop hook of {0} failed before its sleep was over. The image may lack its program.', name),
      remedy:
        /\bsleep [\d.]+s?$/.test(line) && !/[;&|]/.test(line)
          ? remedy('replace-pre-stop', workload, container, Math.max(seconds, Math.ceil(asleep)))
          : undefined,
    };
  // What comes before the sleep may be what stops the program.
  if (asleep === undefined || /[;&|].*\bsleep /.test(line))
    return {
      more: message('The preStop hook of {0} does not wait until the nodes know that the pod is leaving.', name),
      remedy: remedy('sleep-first-in-hook', seconds),
    };
  const longer = lengthenHook(workload, container, seconds);
  const more = message(
    'The preStop hook of {0} sleeps for only {1} s, and the nodes need longer to learn that the pod is leaving.',
    name,
    asleep,
  );
  return longer && { more, remedy: longer };
}

/** Undefined unless the hook is a sleep of less than `seconds`. */
function lengthenHook(workload: Workload, { spec, path }: WorkloadContainer, seconds: number): Remedy | undefined {
  const asleep = sleepSecondsOf(spec);
  if (asleep === undefined || asleep >= seconds) return undefined;
  const words = spec.lifecycle?.preStop?.exec?.command ?? [];
  const index = words.findIndex((word, at) => sleepCommand.test(word) || baseName(words[at - 1] ?? '') === 'sleep');
  const hook = [...path, 'lifecycle', 'preStop'];
  const word = words[index] ?? '';
  const change: FieldChange =
    index < 0
      ? { path: [...hook, 'sleep', 'seconds'], value: seconds }
      : {
          path: [...hook, 'exec', 'command', index],
          value: sleepCommand.test(word) ? word.replace(sleepCommand, `${seconds}`) : `${seconds}`,
        };
  return remedy('lengthen-pre-stop', workload, change, seconds);
}

function sleepSecondsOf({ lifecycle }: Container): number | undefined {
  const { sleep, exec } = lifecycle?.preStop ?? {};
  const written = sleepCommand.exec(exec?.command?.join(' ') ?? '')?.[0];
  return sleep?.seconds ?? (written === undefined ? undefined : Number(written));
}

/** True if a preStop hook has run until the end of the grace period. A busy computer can stretch a shorter sleep so far. */
function wasHookCutOff(pod: PodRecord, container: Container, graceSeconds: number): boolean {
  if (container.lifecycle?.preStop === undefined || (sleepSecondsOf(container) ?? Infinity) < graceSeconds)
    return false;
  return hookMsOf(pod, container.name) >= graceSeconds * 1000 - clockSlackMs;
}

/** The time from a pod's deletion to a container's signal. */
function hookMsOf(pod: PodRecord, name: string): number {
  const deletingMs = eventAfter(pod, 'deleting')?.atMs ?? 0;
  const end = pod.events.find(
    ({ type, container, atMs }) =>
      (type === 'signalled' || type === 'killed') && container === name && atMs >= deletingMs,
  );
  return (end?.atMs ?? deletingMs) - deletingMs;
}

/** Undefined unless the project's Dockerfile has chosen the first program of a container. */
function instructionOf(
  { image = '', command, args }: Container,
  { imageEntrypoint, imageCmd }: CommandSources,
): StartInstruction | undefined {
  if (command !== undefined || !hasBuildSuffix(image)) return undefined;
  const startsCmd = imageEntrypoint.length === 0 || (imageEntrypoint.length === 1 && isEntryScript(imageEntrypoint[0]));
  if (!startsCmd || (args ?? imageCmd).length === 0) return { image, name: 'ENTRYPOINT', words: imageEntrypoint };
  return args === undefined ? { image, name: 'CMD', words: imageCmd } : undefined;
}

const isEntryScript = (word = ''): boolean => /entrypoint/.test(word);

/** The name of the program that ends up as PID 1. Example: `node` for `sh -c 'exec node server.js'` */
function programIn(words: readonly string[]): string {
  const replacement = isShell(words[0]) ? /\bexec +(\S+)/.exec(words.join(' '))?.[1] : undefined;
  return baseName(replacement ?? words[0] ?? '');
}

/** The shell or package manager that stays between the kubelet and the program. */
function starterIn(words: readonly string[]): string | undefined {
  const program = baseName(words[0] ?? '');
  if (/^(npm|npx|yarn|pnpm)$/.test(program)) return program;
  if (!usesShell([program]) || words.some((word) => /\bexec /.test(word))) return undefined;
  return isShell(program) ? program : 'sh';
}
