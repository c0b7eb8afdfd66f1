type Attributes = Readonly<Record<string, string | boolean | ((event: Event) => void) | undefined>>;

/** false and undefined stand for a child that is left out. */
export type Child = Node | string | false | undefined;

/**
 * Makes an element. Attributes that start with `on` are listeners. true sets an empty attribute, false and undefined
 * set none. Text is never read as HTML.
 */
export function element<K extends keyof HTMLElementTagNameMap>(
  tag: K,
  attributes: Attributes,
  ...children: readonly Child[]
): HTMLElementTagNameMap[K];
export function element(tag: string, attributes: Attributes, ...children: readonly Child[]): HTMLElement;
export function element(tag: string, attributes: Attributes, ...children: readonly Child[]): HTMLElement {
  const result = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === 'function') result.addEventListener(name.slice(2), value);
    else if (value === true) result.setAttribute(name, '');
    else if (typeof value === 'string') result.setAttribute(name, value);
  }
  for (const child of children) if (child) result.append(child);
  return result;
}

/** Makes a button with a text. `look` is its class. */
export const button = (look: string, text: string, onclick: () => void, more: Attributes = {}): HTMLButtonElement =>
  element('button', { class: look, onclick, ...more }, text);

/** Gives an element its place or its size, in pixels, and returns it. */
export function setPixels<T extends HTMLElement>(
  target: T,
  pixels: Readonly<Partial<Record<'left' | 'top' | 'width' | 'height', number>>>,
): T {
  for (const [name, value] of Object.entries(pixels)) target.style.setProperty(name, `${value}px`);
  return target;
}

/** A text whose parts between backticks are code. */
export const withCode = (text: string): readonly (Node | string)[] =>
  text.split('`').map((part, index) => (index % 2 === 0 ? part : element('code', {}, part)));

/** Makes an SVG element. */
export function svg(
  tag: string,
  attributes: Readonly<Record<string, string | number>> = {},
  ...children: readonly (Node | string)[]
): SVGElement {
  const made = document.createElementNS('http://www.w3.org/2000/svg', tag);
  for (const [name, value] of Object.entries(attributes)) made.setAttribute(name, String(value));
  made.append(...children);
  return made;
}

const addedStyles = new Set<string>();

/** Adds a style sheet to the page, once, in a way that a strict CSP allows. */
export function addStyles(css: string): void {
  if (addedStyles.has(css)) return;
  addedStyles.add(css);
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(css);
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
}
