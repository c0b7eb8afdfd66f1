/** How a program's links must change to lead through the proxy. Kubernetes: pkg/util/proxy/transport.go. */
export interface LinkRewriting {
  /** The proxy's own part of the path, without a slash at its end. */
  readonly prefix: string;
  /** The program's own addresses: ip:port, and the Host header. */
  readonly hosts: readonly string[];
}

/** Changes a link so that it leads through the proxy. Relative links and links to other hosts stay as they are. */
export function rewriteLink(link: string, { prefix, hosts }: LinkRewriting): string {
  const absolute = /^(?:https?:)?\/\/([^/?#]*)([^?#]*)(.*)$/s.exec(link);
  let path: string;
  let rest: string;
  if (absolute !== null) {
    if (!hosts.includes(absolute[1] ?? '')) return link;
    path = absolute[2] === '' ? '/' : (absolute[2] ?? '/');
    rest = absolute[3] ?? '';
  } else {
    if (!link.startsWith('/')) return link;
    const end = link.search(/[?#]/);
    path = end < 0 ? link : link.slice(0, end);
    rest = end < 0 ? '' : link.slice(end);
  }
  return path.startsWith(prefix) ? path + rest : prefix + path + rest;
}

/** The attributes that contain a link, by element. */
const linkAttributes: ReadonlyMap<string, readonly string[]> = new Map(
  Object.entries({
    a: ['href'],
    area: ['href'],
    audio: ['src'],
    base: ['href'],
    blockquote: ['cite'],
    body: ['background'],
    button: ['formaction'],
    del: ['cite'],
    embed: ['src'],
    form: ['action'],
    frame: ['longdesc', 'src'],
    head: ['profile'],
    html: ['manifest'],
    iframe: ['longdesc', 'src'],
    img: ['longdesc', 'src', 'usemap'],
    input: ['formaction', 'src', 'usemap'],
    ins: ['cite'],
    link: ['href'],
    object: ['classid', 'codebase', 'data', 'usemap'],
    q: ['cite'],
    script: ['src'],
    source: ['src'],
    video: ['poster', 'src'],
  }),
);

const tag = /<([a-zA-Z][a-zA-Z0-9]*)((?:\s+[^\s"'<>/=]+(?:\s*=\s*(?:"[^"]*"|'[^']*'|[^\s"'=<>`]+))?)*)(\s*\/?>)/g;
const attribute = /(\s+)([^\s"'<>/=]+)(\s*=\s*)(?:"([^"]*)"|'([^']*)'|([^\s"'=<>`]+))/g;

/** Changes all links in a page. */
export function rewriteHtml(html: string, rewriting: LinkRewriting): string {
  return html.replace(tag, (tag: string, name: string, attributes: string, end: string) => {
    const linked = linkAttributes.get(name.toLowerCase());
    if (linked === undefined) return tag;
    const rewritten = attributes.replace(
      attribute,
      (
        all: string,
        space: string,
        attribute: string,
        equals: string,
        double: string | undefined,
        single: string | undefined,
        bare: string | undefined,
      ) => {
        if (!linked.includes(attribute.toLowerCase())) return all;
        const quote = single === undefined ? '"' : "'";
        return `${space}${attribute}${equals}${quote}${rewriteLink(double ?? single ?? bare ?? '', rewriting)}${quote}`;
      },
    );
    return `<${name}${rewritten}${end}`;
  });
}
