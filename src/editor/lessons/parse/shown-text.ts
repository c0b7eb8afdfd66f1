import type { Lesson, LessonStep } from '../lesson.ts';

/** A fenced block, a code span, or a link to a file with its label and path. */
const codeOrFileLink =
  /^ *(```|~~~)[^`\n]*\n.*?(?:^ *\1|(?!.))|(?<!`)(`+)(?:[^`\n]|\n(?![\r\n#-]))+\2|\[([^\][\n]+)\](?=\((files\/[^#()\s]+))/gms;

/** The path that leads from the folder of a lesson's terminal to a file such as `files/web.yaml`. */
export function terminalPathOf(
  { repository, milestone }: Pick<Lesson, 'repository' | 'milestone'>,
  file: string,
): string {
  return repository || milestone ? file.replace(/^files\//, '') : file;
}

/** The paths in `files/` that a step's commands need, and that neither its text nor a visible command shows. */
export function hiddenPathsOf({ body, commands }: LessonStep): readonly string[] {
  const visible = commands.map(({ run, shown, hasButton }) => (hasButton ? run : shown));
  const screen = [body.replaceAll(/\]\([^()]*\)/g, ''), ...visible].join('\n');
  return commands
    .flatMap(({ run }) => run.match(/(?<![\w/-])files\/[\w./-]+/g) ?? [])
    .filter((file) => !screen.includes(file));
}

/** The files that get a button, because the text has no link to them or does not show a path that has to be typed. */
export function fileButtonsOf(
  lesson: Lesson,
  step: LessonStep,
): readonly { readonly path: string; readonly shown: string }[] {
  return step.files
    .filter((file) => !step.body.includes(`](${file}`) || hiddenPathsOf(step).includes(file))
    .map((path) => ({ path, shown: terminalPathOf(lesson, path) }));
}

/**
 * Rewrites a lesson's Markdown so that a learner can take it literally. A link that names its file shows the path that
 * works in the terminal. Line numbers stay the same.
 */
export function toShownText(markdown: string, lesson: Pick<Lesson, 'repository'>): string {
  return markdown.replace(codeOrFileLink, (whole, _fence, _ticks, label?: string, file = '') => {
    if (label === undefined) return whole;
    const name = label.replaceAll('`', '');
    return `/${file}`.endsWith(`/${name}`) ? whole.replace(name, () => terminalPathOf(lesson, file)) : whole;
  });
}
