import type { TermView } from '../../src/editor/protocol/index.ts';
import { element } from './dom.ts';

/** The least space between a term's meaning and the edge of the panel. */
const marginPx = 8;

/** A word of the glossary. Its meaning shows under the pointer or the focus, until Escape is pressed. */
export function renderTerm(term: TermView | undefined, words: readonly (Node | string)[]): HTMLElement {
  if (term === undefined) return element('span', {}, ...words);
  // Korean readers meet the English name in every command.
  const name =
    document.documentElement.lang === 'ko' && term.name !== term.otherName
      ? `${term.name} · ${term.otherName}`
      : term.name;
  const meaning = element(
    'span',
    { class: 'meaning', 'aria-hidden': 'true' },
    element('strong', {}, name),
    term.meaning,
  );
  const hide = () => meaning.remove();
  const show = () => {
    const { left, top, bottom } = word.getBoundingClientRect();
    word.append(meaning);
    const { offsetWidth: width, offsetHeight: height } = meaning;
    meaning.style.left = `${Math.min(left, innerWidth - width - marginPx)}px`;
    meaning.style.top = `${top - height >= marginPx ? top - height : bottom}px`;
  };
  const word = element(
    'span',
    {
      class: 'term',
      role: 'term',
      tabindex: '0',
      'aria-description': term.meaning,
      onmouseenter: show,
      onfocus: show,
      onmouseleave: hide,
      onblur: hide,
    },
    ...words,
  );
  word.addEventListener('keydown', ({ key }) => key === 'Escape' && hide());
  return word;
}
