// Variants of a step's commands that fail, and change nothing. None has another host or address than its original.
import { isEndless } from '../../../../src/editor/lessons/command-line.ts';

/** The API server refuses these, so the lesson must not need the shell's exit code. */
const asStranger = '--as=straying-stranger';
const elsewhere = '--namespace=straying-elsewhere';
/** kubectl fails with this after the API server has answered. */
const badOutput = '--output="jsonpath={.items[99]}"';

/** A pipe, a redirection or a second command would still have an effect. So would these, which need no permission. */
const mayStillWork = /[|>;&$…\n]|^kubectl (config|proxy|kustomize)\b/;
/** With another namespace, these can't reach an object of the lesson, such as a node. */
const namespaced =
  /^kubectl (get|describe|logs|exec|port-forward|rollout|scale|expose|set|(delete|edit|label|patch) (pod|deployment|service|job|configmap|secret))/;

/** The lines that a learner may type before the right one. A line that only reads may succeed after all. */
export function failingLinesOf(line: string): readonly string[] {
  if (!line.startsWith('kubectl ') || mayStillWork.test(line)) return [];
  const isList = line.startsWith('kubectl get ');
  const flags = [
    asStranger,
    ...(namespaced.test(line) && !(isList && isEndless(line)) ? [elsewhere] : []),
    ...(isList && !isEndless(line) ? [badOutput] : []),
  ];
  return flags.map((flag) => line.replace(/ -- |$/, (rest) => ` ${flag}${rest}`));
}

/** True for a line of which the lesson hears nothing, as if it were typed on a node. */
export const isUnreported = (line: string): boolean => line.includes(asStranger) || line.includes(elsewhere);
