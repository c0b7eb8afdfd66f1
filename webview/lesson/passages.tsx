import { lexer, type Token } from 'marked';
import type { JSX } from 'preact';
import type { PictureView } from '../../src/editor/protocol/index.ts';
import { Markdown } from '../shared/markdown.tsx';
import { Picture } from '../shared/picture.tsx';

interface PassagesProps {
  readonly text: string;
  readonly figures: readonly PictureView[] | undefined;
  /** It follows the text. */
  readonly picture: PictureView | undefined;
}

interface Passage {
  readonly before: string;
  readonly figures: readonly PictureView[];
  readonly after: string;
}

/**
 * A step's text, with one passage for each paragraph that has pictures. On a wide page they stay beside their passage.
 * Only CSS moves them, so screen readers and the keyboard follow the author's order.
 */
export function Passages({ text, figures = [], picture }: PassagesProps): JSX.Element {
  const passages = splitPassages(text, figures, picture);
  if (passages.length === 0) return <Markdown text={text} />;
  const leftOut = new Map(figures.map(({ path }) => [path, null]));
  return (
    <>
      {passages.map((passage, index) => (
        <div class={passages.length > 1 ? 'passage' : undefined} key={index}>
          <Markdown text={passage.before} images={leftOut} />
          <div class="beside">
            <div>
              {passage.figures.map((figure) => (
                <Picture key={figure.path} {...figure} />
              ))}
            </div>
          </div>
          <Markdown text={passage.after} />
        </div>
      ))}
    </>
  );
}

/** A picture belongs to the text that leads up to it. The last one also gets the rest. */
function splitPassages(text: string, all: readonly PictureView[], last: PictureView | undefined): readonly Passage[] {
  const figuresOf = (word: Token) => all.find(({ path }) => word.type === 'image' && word.href === path) ?? [];
  const passages: Passage[] = [];
  let rest = '';
  for (const block of lexer(text)) {
    rest += block.raw;
    const figures = block.type === 'paragraph' ? (block.tokens ?? []).flatMap(figuresOf) : [];
    if (figures.length === 0) continue;
    passages.push({ before: rest, figures, after: '' });
    rest = '';
  }

  if (last !== undefined) return [...passages, { before: rest, figures: [last], after: '' }];
  return passages.map((passage) => (passage === passages.at(-1) ? { ...passage, after: rest } : passage));
}
