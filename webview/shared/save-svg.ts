/** What decides how a shape or a text looks. */
const properties = [
  'fill',
  'fill-opacity',
  'stroke',
  'stroke-width',
  'stroke-opacity',
  'stroke-dasharray',
  'stroke-linecap',
  'stroke-linejoin',
  'opacity',
  'font-family',
  'font-size',
  'font-weight',
  'text-anchor',
  'text-decoration-line',
  'dominant-baseline',
  'visibility',
] as const;

/** Returns a picture of the page as an SVG file that needs no style sheet. It has the colours of the current theme. */
export function toSvgFile(picture: SVGSVGElement): string {
  const copy = picture.cloneNode(true) as SVGSVGElement;
  const copies = [copy, ...copy.querySelectorAll('*')];
  for (const [index, original] of [picture, ...picture.querySelectorAll('*')].entries()) {
    const target = copies[index] as Element;
    const style = getComputedStyle(original);
    const inherited = original === picture ? undefined : getComputedStyle(original.parentElement as Element);
    if (style.display === 'none') target.remove();
    for (const name of ['class', 'style', 'tabindex']) target.removeAttribute(name);
    for (const name of properties) {
      const value = style.getPropertyValue(name);
      const isDefault = name === 'opacity' ? value === '1' : value === inherited?.getPropertyValue(name);
      if (isDefault) target.removeAttribute(name);
      else target.setAttribute(name.replace(/-line$/, ''), plainColour(value));
    }
    if (original !== picture && style.transform !== 'none') target.setAttribute('transform', style.transform);
  }
  const background = document.createElementNS(picture.namespaceURI, 'rect');
  for (const side of ['width', 'height']) background.setAttribute(side, '100%');
  background.setAttribute('fill', getComputedStyle(picture).getPropertyValue('--vscode-editor-background').trim());
  background.setAttribute('stroke', 'none');
  copy.prepend(background);
  // XML allows no control characters but these three, and a name that is being typed may have one.
  const xml = new XMLSerializer().serializeToString(copy).replace(/[^\P{Cc}\t\n\r]/gu, '\ufffd');
  return `<?xml version="1.0" encoding="UTF-8"?>\n${xml}\n`;
}

/** Browsers compute a mixed colour as `color(srgb …)`, which drawing programs can't read. */
function plainColour(value: string): string {
  const match = /^color\(srgb (\S+) (\S+) ([^\s)]+)(?: \/ ([^)]+))?\)$/.exec(value);
  if (match === null) return value;
  const channels = match.slice(1, 4).map((channel) => Math.round(Number(channel) * 255));
  return `rgba(${channels.join(', ')}, ${match[4] ?? 1})`;
}
