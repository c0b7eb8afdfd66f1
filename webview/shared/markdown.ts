import { Lexer, lexer, type Token, type Tokens } from 'marked';
import type { TermView } from '../../src/editor/protocol/index.ts';
import { element } from './dom.ts';
import { renderTerm } from './term.ts';
import { translate } from './translate.ts';

/** What links do. Their targets are `#object`, `term:id`, `files/name.yaml#text in the line`, or `https://…`. */
export interface Links {
  readonly terms: readonly TermView[];
  open(target: string): void;
  /** The pointer or the focus is at a link to this object. undefined: no longer. */
  point(object: string | undefined): void;
}

/** Turns Markdown into elements. No text is ever read as HTML, so a lesson can't add scripts or styles to the page. */
export function renderMarkdown(source: string, links: Links): readonly Node[] {
  return lexer(source).flatMap((token) => renderBlock(token, links));
}

/** One line of Markdown, without a paragraph around it. */
export function renderInlineMarkdown(source: string, links: Links): readonly (Node | string)[] {
  return renderInline(Lexer.lexInline(source), links);
}

function renderBlock(token: Token, links: Links): readonly Node[] {
  switch (token.type) {
    case 'space':
      return [];
    case 'paragraph':
    case 'text':
      return [element('p', {}, ...renderInline((token as Tokens.Paragraph).tokens ?? [token], links))];
    case 'heading':
      return [element('h4', {}, ...renderInline((token as Tokens.Heading).tokens, links))];
    case 'code':
      return [element('pre', {}, element('code', {}, (token as Tokens.Code).text))];
    case 'blockquote':
      return [
        element('blockquote', {}, ...(token as Tokens.Blockquote).tokens.flatMap((inner) => renderBlock(inner, links))),
      ];
    case 'list': {
      const { ordered, items } = token as Tokens.List;
      const partsOf = (inner: Token) =>
        inner.type === 'text'
          ? renderInline((inner as Tokens.Text).tokens ?? [inner], links)
          : renderBlock(inner, links);
      const lines = items.map(({ tokens }) => element('li', {}, ...tokens.flatMap(partsOf)));
      return [element(ordered ? 'ol' : 'ul', {}, ...lines)];
    }
    default:
      return [element('p', {}, token.raw)];
  }
}

function renderInline(tokens: readonly Token[], links: Links): readonly (Node | string)[] {
  return tokens.map((token) => {
    switch (token.type) {
      case 'strong':
        return element('strong', {}, ...renderInline((token as Tokens.Strong).tokens, links));
      case 'em':
        return element('em', {}, ...renderInline((token as Tokens.Em).tokens, links));
      case 'codespan':
        return element('code', {}, (token as Tokens.Codespan).text);
      case 'br':
        return element('br', {});
      case 'link': {
        const { href, text, tokens: inner } = token as Tokens.Link;
        if (href.startsWith('#')) return renderObject(href.slice(1), text, links);
        const words = renderInline(inner, links);
        const term = links.terms.find(({ id }) => href === `term:${id}`);
        if (href.startsWith('term:')) return renderTerm(term, words);
        return element('button', { class: 'link', role: 'link', onclick: () => links.open(href) }, ...words);
      }
      case 'escape':
      case 'text':
        return (token as Tokens.Text).text;
      default:
        return token.raw;
    }
  });
}

/** The name of an object, or its number, which it also has in the graph. */
function renderObject(object: string, text: string, links: Links): HTMLElement {
  const number = text.charCodeAt(0) - '①'.charCodeAt(0) + 1;
  const isNumber = text.length === 1 && number >= 1 && number <= 9;
  const leave = () => links.point(undefined);
  const enter = () => links.point(object);
  return element(
    'button',
    {
      class: isNumber ? 'number' : 'link',
      'aria-label': translate('Show in the graph: {0}', isNumber ? number : text),
      onclick: () => links.open(`#${object}`),
      onmouseenter: enter,
      onfocus: enter,
      onmouseleave: leave,
      onblur: leave,
    },
    isNumber ? String(number) : text,
  );
}
