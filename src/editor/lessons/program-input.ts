import type { Lesson, LessonCommand } from './lesson.ts';

/** A command that connects the keyboard to a program in a container. */
const interactive =
  /^(?:kubectl|docker) (?:\S+ )*?(?:exec|run|attach|debug) (?:(?!-- )\S+ )*?(?:-t?it?|--stdin|--interactive)(?:[ =]|$)/;
const nodeLogin = /^(?:drydock )?ssh \S+$/;
const labTool = /^(?:kubectl|docker|docker-compose|helm|etcdctl|drydock|git)(?: |$)/;

/**
 * True if a command of a lesson is meant for the program that runs in the terminal, such as `ls` after
 * `kubectl exec -it web -- sh`. That program must come from an earlier command of the lesson: one that the learner has
 * started on their own never gets a button's text. Without `isInput`, the words of both commands decide.
 */
export function isInputFor({ steps }: Pick<Lesson, 'steps'>, command: LessonCommand, running: string): boolean {
  const all = steps.flatMap(({ commands }) => commands);
  const line = normalize(running);
  const earlier = all.slice(0, all.indexOf(command)).map(({ run }) => normalize(run));
  const isOfLesson = earlier.includes(line);
  // A node has kubectl too, so all lines up to `exit` are for it.
  if (nodeLogin.test(line))
    return isOfLesson && (command.isInput ?? earlier.lastIndexOf(line) > earlier.lastIndexOf('exit'));
  return isOfLesson && (command.isInput ?? (interactive.test(line) && !labTool.test(command.run)));
}

const normalize = (command: string): string => command.trim().split(/\s+/).join(' ');
