import { readTypedLine } from '../../../formats/index.ts';
import { isInteractive } from '../command-line.ts';
import type { Lesson, LessonCommand, LessonStep } from '../lesson.ts';

const nodeLogin = /^(?:drydock )?ssh (\S+)$/;
const labTool = /^(?:kubectl|docker|docker-compose|helm|etcdctl|drydock|git)(?: |$)/;

/**
 * True if a command of a lesson is meant for the program that runs in the terminal, such as `ls` after
 * `kubectl exec -it web -- sh`. That program must come from an earlier command of the lesson: one that the learner has
 * started on their own never gets a button's text. Without `isInput`, the words of both commands decide.
 */
export function isInputFor({ steps }: Pick<Lesson, 'steps'>, command: LessonCommand, running: string): boolean {
  const line = normalize(running);
  const earlier = linesBefore(steps, command);
  const node = nodeLogin.exec(line)?.[1];
  // A node has kubectl too, so all lines up to `exit` are for it.
  if (node !== undefined) return command.isInput !== false && node === nodeAfter(earlier);
  const isOfLesson = earlier.includes(line);
  return isOfLesson && (command.isInput ?? (isInteractive(running) && !labTool.test(command.run)));
}

/** True if a command must never reach the computer's own prompt, such as a node's `kubeadm reset`. */
export function isOnlyInput({ steps }: Pick<Lesson, 'steps'>, command: LessonCommand): boolean {
  return command.isInput ?? nodeAfter(linesBefore(steps, command)) !== undefined;
}

/** True if a lesson has this line as a command that keeps running, or that opens a prompt. */
export function keepsRunningIn({ steps }: Pick<Lesson, 'steps'>, running: string): boolean {
  const line = normalize(running);
  return steps
    .flatMap(({ commands }) => commands)
    .some(({ run, keepsRunning }) => normalize(run) === line && (keepsRunning || isInteractive(running)));
}

/** True if a line is one of a step's commands, word for word. */
export const isCommandOf = ({ commands }: LessonStep, line: string): boolean =>
  commands.some(({ run }) => normalize(run) === normalize(line));

function linesBefore(steps: Lesson['steps'], command: LessonCommand): readonly string[] {
  const all = steps.flatMap(({ commands }) => commands);
  return all.slice(0, all.indexOf(command)).map(({ run }) => normalize(run));
}

/** The node on which the learner is after these lines. */
const nodeAfter = (lines: readonly string[]): string | undefined =>
  nodeLogin.exec(lines.findLast((line) => line === 'exit' || nodeLogin.test(line)) ?? '')?.[1];

/** A line without its comments, and with one space between its words. */
const normalize = (line: string): string =>
  readTypedLine(line)
    .flatMap(({ text, operator, input }) => [text, operator, ...input])
    .join(' ')
    .trim();
