import type { Passage, SearchPassage } from '../protocol/index.ts';

/** A text without Markdown's signs. */
export const plain = (markdown: string): string =>
  markdown.replaceAll(/!?\[([^\][]*)\]\([^()]*\)/g, '$1').replaceAll(/(?<!`)(`+)([^`]+)\1|[`*]/g, '$2');

/** The Markdown in which a passage explains something. */
export function proseOf({ body, task, answer, result, today, notes, figures = [], picture }: Passage): string {
  const captions = [...figures, picture].flatMap((figure) => figure?.frames.map(({ caption }) => caption) ?? []);
  return [body, task, answer, result, today, ...captions, ...notes.flatMap((note) => [note.title, note.body])].join(
    '\n',
  );
}

const fences = /^ *(?:```|~~~).*$/gm;
const tableRules = /^\|[-|: ]+$/gm;
const tableRows = /^\| (.*) \|$/gm;

const plainRow = (_row: string, cells: string): string => `${cells.replaceAll(' | ', ' · ').replaceAll('\\|', '|')};`;

/** Blocks of Markdown as one line of plain text. */
const plainLine = (markdown: string): string =>
  plain(markdown.replace(fences, '```').replace(tableRules, '').replace(tableRows, plainRow)).replaceAll(/\s+/g, ' ');

/** What a passage shows unfolded below its title, as one line of plain text. Wrong options are left out. */
export function passageText(passage: Passage): string {
  const { questions, commands, files = [] } = passage;
  // After the right answer, the reply to a wrong one would read as its reason.
  const replies = questions.flatMap(({ options }) => options.map(({ reply }) => reply));
  const answers = questions.flatMap(({ text, options }) => [text, options.find(({ isRight }) => isRight)?.text ?? '']);
  const texts = [proseOf(passage), ...replies, ...answers].map(plainLine);
  return [...texts, ...commands, ...files.map(({ content }) => content)].join(' ').replaceAll(/\s+/g, ' ').trim();
}

/** What the search looks through: the passage, and each of its notes under its own title. */
export function toSearchPassages(lessonId: string, passage: Passage): readonly SearchPassage[] {
  const { id, title, kind, notes } = passage;
  return [
    { lessonId, step: id, title, text: passageText({ ...passage, notes: [] }), isReading: kind === 'reading' },
    ...notes.map((note) => ({
      lessonId,
      step: note.id,
      title: plain(note.title),
      text: plainLine(note.body),
      isReading: false,
    })),
  ];
}
