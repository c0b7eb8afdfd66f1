import { desktopOnlyCode, desktopOnlyExitCode, type Message, message } from '../../../base/index.ts';
import { type ContainerRule, containerRule, type Symptom } from './mistake.ts';

/** A container or a probe that fails because a lab in a browser can't run its program. */
export const desktopOnly: ContainerRule = containerRule(['exit', 'probe'], ({ path }, symptom) => {
  if (symptom === undefined || !isEndedByBrowser(symptom)) return undefined;
  return {
    id: 'desktop-only',
    lesson: 'real-clusters/beyond-the-lab',
    ...desktopOnlyWords,
    field: symptom.probe ? [...path, symptom.probe] : path,
  };
});

/** The words for such a program, in a pod and in Docker. */
export const desktopOnlyWords: Readonly<Record<'sentence' | 'more' | 'short', Message>> = {
  sentence: message('This program needs something that a browser tab does not have.'),
  more: message('This is not your mistake. Run it with Drydock on the desktop.'),
  short: message('desktop only'),
};

/** A script may go on after such a program, and end for another reason. */
function isEndedByBrowser({ log, error, exitCode, probe }: Symptom): boolean {
  if (error.includes(desktopOnlyCode)) return true;
  if (probe !== undefined || exitCode === undefined) return false;
  const lastLine = log.trimEnd().split('\n').at(-1) ?? '';
  return (exitCode === desktopOnlyExitCode ? log : lastLine).includes(desktopOnlyCode);
}
