import { Lexer, lexer, type Token, type Tokens } from 'marked';
import { type ComponentChild, createContext, type JSX } from 'preact';
import { useContext } from 'preact/hooks';
import type { TermView } from '../../src/editor/protocol/index.ts';
import { CodeBlock, renderCodeWord } from './code-block.tsx';
import { Term } from './term.tsx';
import { translate } from './translate.ts';

/** What links do. Their targets are `#object`, `term:id`, `lesson:id/step`, `files/name.yaml#text in the line`, or `https://…`. */
export interface Links {
  readonly terms: readonly TermView[];
  open(target: string): void;
  /** The pointer or the focus is at a link to this object. undefined: no longer. */
  point(object: string | undefined): void;
}

/** Without a provider, a link is plain text. */
export const LinksContext = createContext<Links | undefined>(undefined);

export type RenderLink = (target: string, words: readonly ComponentChild[]) => JSX.Element;

/** For a page that draws its links itself. The target may be a teacher's, and is not trusted. */
export const RenderLinkContext = createContext<RenderLink | undefined>(undefined);

interface MarkdownProps {
  readonly text: string;
  /** What stands for a line `![…](path)`, by path. Other images are shown as written. */
  readonly images?: ReadonlyMap<string, JSX.Element | null>;
}

/** Shows Markdown. No text is ever read as HTML, so a lesson can't add scripts or styles to the page. */
export function Markdown({ text, images }: MarkdownProps): JSX.Element {
  const render = (token: Token): ComponentChild => {
    if (token.type !== 'paragraph' || images === undefined) return renderBlock(token);
    const { tokens } = token as Tokens.Paragraph;
    const imageOf = (word: Token) => (word.type === 'image' ? images.get((word as Tokens.Image).href) : undefined);
    const words = tokens.filter((word) => imageOf(word) === undefined);
    return [words.length > 0 && renderBlock({ ...token, tokens: words }), ...tokens.map(imageOf)];
  };
  return <>{lexer(text).map(render)}</>;
}

/** One line of Markdown, without a paragraph around it. */
export const InlineMarkdown = ({ text }: { readonly text: string }): JSX.Element => (
  <>{Lexer.lexInline(text).map(renderInline)}</>
);

/** One line of Markdown without its markup, for a screen reader. */
export const toPlainText = (text: string): string => Lexer.lexInline(text).map(plainTextOf).join('');

function plainTextOf(token: Token): string {
  const { tokens, text = ' ' } = token as Partial<Tokens.Text>;
  return tokens?.map(plainTextOf).join('') ?? text;
}

/** A space at either end has to be typed, too. Its mark is drawn by CSS, so that it is not copied. */
function renderCode(text: string): JSX.Element {
  const words = text.split(/( )/).filter((word) => word !== '');
  const render = (word: string, at: number) =>
    word === ' ' && (at === 0 || at === words.length - 1) ? (
      <span class="end-space">{word}</span>
    ) : (
      renderCodeWord(word)
    );
  return <code class={words.length > 1 ? 'phrase' : undefined}>{words.map(render)}</code>;
}

const wordsOf = (token: Token) => ((token as Tokens.Text).tokens ?? [token]).map(renderInline);

function renderBlock(token: Token): ComponentChild {
  switch (token.type) {
    case 'space':
      return undefined;
    case 'paragraph':
    case 'text':
      return <p>{wordsOf(token)}</p>;
    case 'heading':
      return <h4>{wordsOf(token)}</h4>;
    case 'code': {
      const { text, lang } = token as Tokens.Code;
      return <CodeBlock text={text} isYaml={lang === 'yaml' || lang === 'yml'} />;
    }
    case 'blockquote':
      return <blockquote>{(token as Tokens.Blockquote).tokens.map(renderBlock)}</blockquote>;
    case 'list': {
      const { ordered, items } = token as Tokens.List;
      const lines = items.map(({ tokens }, index) => (
        <li key={index}>{tokens.map((inner) => (inner.type === 'text' ? wordsOf(inner) : renderBlock(inner)))}</li>
      ));
      return ordered ? <ol>{lines}</ol> : <ul>{lines}</ul>;
    }
    case 'table':
      return renderTable(token as Tokens.Table);
    default:
      return <p>{token.raw}</p>;
  }
}

const renderTable = ({ header, rows }: Tokens.Table): JSX.Element => (
  <table class="text-table">
    <thead>
      <tr>
        {header.map(({ text, tokens }, at) =>
          text === '' ? <td key={at} /> : <th key={at}>{tokens.map(renderInline)}</th>,
        )}
      </tr>
    </thead>
    <tbody>
      {rows.map((cells, row) => (
        <tr key={row}>
          {cells.map(({ tokens }, at) => (
            <td key={at}>{tokens.map(renderInline)}</td>
          ))}
        </tr>
      ))}
    </tbody>
  </table>
);

function renderInline(token: Token): ComponentChild {
  switch (token.type) {
    case 'strong':
      return <strong>{wordsOf(token)}</strong>;
    case 'em':
      return <em>{wordsOf(token)}</em>;
    case 'codespan':
      return renderCode((token as Tokens.Codespan).text);
    case 'br':
      return <br />;
    case 'link':
      return <Link token={token as Tokens.Link} />;
    case 'escape':
    case 'text':
      return (token as Tokens.Text).text;
    default:
      return token.raw;
  }
}

function Link({ token }: { readonly token: Tokens.Link }): JSX.Element {
  const links = useContext(LinksContext);
  const renderLink = useContext(RenderLinkContext);
  const { href, text } = token;
  if (renderLink !== undefined) return renderLink(href, wordsOf(token));
  const term = links?.terms.find(({ id }) => href === `term:${id}`);
  if (term !== undefined) return <Term term={term}>{wordsOf(token)}</Term>;
  if (links === undefined || href.startsWith('term:')) return <span>{wordsOf(token)}</span>;
  if (href.startsWith('#')) return <ObjectLink object={href.slice(1)} text={text} links={links} />;
  return <LinkButton onClick={() => links.open(href)}>{wordsOf(token)}</LinkButton>;
}

interface LinkButtonProps {
  readonly children: ComponentChild;
  onClick(): void;
}

/** A link that the page follows itself. It is no anchor, because VS Code would follow its address. */
export function LinkButton({ children, onClick }: LinkButtonProps): JSX.Element {
  const reader = { role: 'link' } as const;
  return (
    <button type="button" class="link" {...reader} onClick={onClick}>
      {children}
    </button>
  );
}

interface ObjectLinkProps {
  readonly object: string;
  readonly text: string;
  readonly links: Links;
}

/** The name of an object, or its number, which it also has in the graph. */
function ObjectLink({ object, text, links }: ObjectLinkProps): JSX.Element {
  const number = text.charCodeAt(0) - '①'.charCodeAt(0) + 1;
  const isNumber = text.length === 1 && number >= 1 && number <= 9;
  const leave = () => links.point(undefined);
  const enter = () => links.point(object);
  return (
    <button
      type="button"
      class={isNumber ? 'number' : 'link'}
      aria-label={translate('Show in the graph: {0}', isNumber ? number : text)}
      onClick={() => links.open(`#${object}`)}
      onMouseEnter={enter}
      onFocus={enter}
      onMouseLeave={leave}
      onBlur={leave}
    >
      {isNumber ? number : text}
    </button>
  );
}
