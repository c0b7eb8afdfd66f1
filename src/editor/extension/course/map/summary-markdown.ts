import type { Translate } from '../../../../base/index.ts';
import type { LessonSummary } from '../../../lessons/index.ts';

/** A finished lesson in the file of summaries. */
export interface FinishedLesson {
  readonly title: string;
  /** An Error if it could not be read. */
  readonly summary: LessonSummary | Error | undefined;
  /** What the learner has written in the steps that ask for an explanation. */
  readonly sentences?: readonly string[];
  readonly note: string;
}

/** One Markdown document with a section for each lesson. The learner's texts are kept verbatim, in code blocks. */
export function formatSummaries(lessons: readonly FinishedLesson[], text: Translate): string {
  const blocks = lessons.flatMap(({ title, summary, sentences = [], note }) => [
    `## ${title}`,
    ...summaryBlocks(summary, text),
    ...verbatimSection(text('In my own words'), sentences.join('\n\n')),
    ...verbatimSection(text('My notes'), note),
  ]);
  return `${[`# Drydock: ${text('Lesson summaries')}`, ...blocks].join('\n\n')}\n`;
}

function verbatimSection(heading: string, content: string): readonly string[] {
  return content.trim() === '' ? [] : [`### ${heading}`, codeBlock('text', content.trimEnd())];
}

function summaryBlocks(summary: FinishedLesson['summary'], text: Translate): readonly string[] {
  if (summary === undefined) return [text('This lesson has no summary.')];
  if (summary instanceof Error) return [text('The summary could not be read:'), codeBlock('text', summary.message)];
  const { definition, atWork, file, commands, page } = summary;
  const blocks = [definition, `**${text('At work')}:** ${atWork}`];
  if (file !== undefined) blocks.push(`\`${file.name}\``, codeBlock(syntaxOf(file.name), file.content));
  const lines = commands.map(({ run, purpose }) => (purpose === '' ? run : `# ${purpose}\n${run}`));
  if (lines.length > 0) blocks.push(codeBlock('sh', lines.join('\n')));
  if (page !== undefined) blocks.push(`${text('Official documentation')}: <${page}>`);
  return blocks;
}

function syntaxOf(fileName: string): string {
  return fileName.slice(fileName.lastIndexOf('.') + 1).toLowerCase();
}

/** The fence is longer than any run of backticks in the content, so that the content cannot close it. */
function codeBlock(syntax: string, content: string): string {
  const longestRun = [...content.matchAll(/`+/g)].reduce((longest, [run]) => Math.max(longest, run.length), 2);
  const fence = '`'.repeat(longestRun + 1);
  return `${fence}${syntax}\n${content}\n${fence}`;
}
