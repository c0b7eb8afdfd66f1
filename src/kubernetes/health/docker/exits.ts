import { isPortClosed, type Message, message, portProblemMessage } from '../../../base/index.ts';
import { fileBehindCrash } from '../access/image-files.ts';
import { fatalLines } from '../error-lines.ts';
import { logFacts } from '../log-facts.ts';
import { explainSymptom } from '../mistakes/find-mistakes.ts';
import type { Mistake, Symptom } from '../mistakes/mistake.ts';
import { quote } from '../proofs.ts';
import { explainExitCode } from '../rules/crash.ts';
import { explainEarlyExit } from '../values/early-exit.ts';
import { type Finding, partyOf, type ReportedContainer } from './container.ts';

const needsShell = message('No shell reads this command. Run it with {0}.', 'sh -c');

/** The mistakes whose explanations hold in Docker as they are. */
const sharedMistakes =
  /^(desktop-only|file-not-built|script-|server-|database-|postgres-(?!command)|shell-|option-|command-(one-string|no-bash|install|gap)|nginx-(?!upstream))/;

/** Second sentences in place of those that name a field of Kubernetes. */
const dockerAdvice: ReadonlyMap<string, Message> = new Map([
  ['command-variable', needsShell],
  ['shell-missing', needsShell],
  ['mount-hides', message('A mount hides all that the image has in its folder. Check both paths of the mount.')],
  ['write-denied', message('Compare the user of the container with the owner of this path.')],
]);

/** A container that could not start, has crashed, or has ended although it should serve. */
export function exitFinding(container: ReportedContainer): Finding | undefined {
  const { end, log, ports, state, isOneOff } = container;
  if (end === undefined) return undefined;
  const { exitCode, error, isOutOfMemory } = end;
  const { line, lastWords = '' } = logFacts(log);
  const proof = error
    ? quote(message('Docker says'), error.replace(/^.*container process: (.*?)(?:: unknown)?$/, '$1'))
    : line && quote(message('Last line of the log'), line);
  const about = { id: 'docker-exit', lesson: 'docker-build/typo', short: message('crashed'), ...(proof && { proof }) };
  if (isOutOfMemory)
    return {
      ...about,
      sentence: message('The program ran out of memory (OOMKilled).'),
      short: message('out of memory'),
    };
  const mistake =
    exitCode > 128 && exitCode < 160 ? undefined : findMistake(container, { error: error ?? lastWords, log, exitCode });
  if (mistake !== undefined) return { ...about, ...mistake };
  if (error !== undefined) {
    const more = explainStartError(container, error);
    return {
      ...about,
      sentence: message('The program cannot start.'),
      short: message('cannot start'),
      ...(more && { more }),
    };
  }
  if (exitCode !== 0)
    return {
      sentence: message('The program exited with an error.'),
      more: message('Its exit code was {0}.', exitCode),
      ...explainExitCode(exitCode, about.short),
      ...about,
    };
  // A job may well replace the entrypoint of a server's image, so that alone proves nothing.
  const { command = [], args = [], ...rest } = partyOf(container).setup.container;
  const early = isOneOff ? undefined : explainEarlyExit({ ...rest, args: [...command, ...args] });
  if (early === undefined && ports.length === 0 && state === 'exited') return undefined;
  return {
    ...about,
    sentence: message('The program has ended without an error, so its container has stopped.'),
    more: early ?? message('A container lasts only as long as its first process.'),
    short: message('exits by itself'),
  };
}

function findMistake(container: ReportedContainer, symptom: Symptom): Omit<Finding, 'id'> | undefined {
  const { setup, access } = partyOf(container);
  const errors = symptom.exitCode === 0 ? [] : [symptom.error, ...fatalLines(symptom.log)];
  const file = access && fileBehindCrash({ setup, access, errors: () => errors });
  if (file?.hiddenPackages === undefined) return inDocker(explainSymptom(setup, symptom)) ?? inDocker(file);
  const { sentence, short, hiddenPackages } = file;
  // Unlike Kubernetes, Docker fills a new volume from the image.
  const more = message(
    'Give that folder a volume of its own: add {0}, or in {3} the line “{1}” under {2}.',
    `-v ${hiddenPackages}`,
    `- ${hiddenPackages}`,
    'volumes',
    'Compose',
  );
  return { sentence, more, short };
}

function inDocker(mistake: Mistake | undefined): Omit<Finding, 'id'> | undefined {
  if (mistake === undefined) return undefined;
  const { id, sentence, short } = mistake;
  const more = dockerAdvice.get(id) ?? (sharedMistakes.test(id) ? mistake.more : undefined);
  return more && { sentence, more, short };
}

function explainStartError({ image, portProblem }: ReportedContainer, error: string): Message | undefined {
  if (portProblem !== undefined && isPortClosed(portProblem))
    return message(
      'At its last start: {0} Once the port is free, {1} works. Or publish another port.',
      portProblemMessage(portProblem),
      'docker start',
    );
  if (error.includes('exec: "-')) return message('Options of {0} belong before the name of the image.', 'docker run');
  if (/exec: ".*permission denied/.test(error)) return explainExitCode(126, message('cannot start'))?.more;
  return /exec: ".*(not found|no such file)/.test(error)
    ? message('The image {0} has no program with this name.', image)
    : undefined;
}
