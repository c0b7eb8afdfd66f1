import type { Lesson, LessonCommand } from './lesson.ts';

/** A command that connects the keyboard to a program in a container. */
const interactive =
  /^(?:kubectl|docker) (?:\S+ )*?(?:exec|run|attach|debug) (?:(?!-- )\S+ )*?(?:-t?it?|--stdin|--interactive)(?:[ =]|$)/;
const labTool = /^(?:kubectl|docker|docker-compose|helm|etcdctl|drydock|git)(?: |$)/;

/**
 * True if a command of a lesson is meant for the program that runs in the terminal, such as `ls` after
 * `kubectl exec -it web -- sh`. That program must come from an earlier command of the lesson: one that the learner has
 * started on their own never gets a button's text. Without `isInput`, the words of both commands decide.
 */
export function isInputFor({ steps }: Pick<Lesson, 'steps'>, command: LessonCommand, running: string): boolean {
  const all = steps.flatMap(({ commands }) => commands);
  const line = normalize(running);
  const isOfLesson = all.slice(0, all.indexOf(command)).some(({ run }) => normalize(run) === line);
  return isOfLesson && (command.isInput ?? (interactive.test(line) && !labTool.test(command.run)));
}

const normalize = (command: string): string => command.trim().split(/\s+/).join(' ');
