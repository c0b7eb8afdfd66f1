import { type Html, html, type HtmlValue } from './html.ts';
import type { PageLanguage } from './language.ts';

/** One page of a site. Its paths are relative to the site's root, and have no leading slash. */
export interface Page {
  /** The heading, and the title of the browser's tab. */
  readonly title: string;
  readonly body: HtmlValue;
  readonly status?: number;
  readonly links?: readonly { readonly label: string; readonly path: string }[];
  readonly script?: string;
}

/** What all pages of one response's site share. */
export interface Frame extends PageLanguage {
  /** The name of the original product. */
  readonly original: string;
  /** The relative URL of the site's root, such as `../`. With it, links also work below the prefix of an Ingress. */
  readonly root: string;
  /** The hidden field that every POST form must hold. Undefined without a session. */
  readonly csrfField: Html | undefined;
}

/** The whole document, with the label that says that this is not the original. */
export function renderFrame({ original, root, language, t, csrfField }: Frame, page: Page): Html {
  const links = page.links?.map(({ label, path }) => html`<a href="${root}${path}">${label}</a>`);
  return html`<!doctype html>
<html lang="${language}">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${page.title} · Drydock</title>
<link rel="icon" href="data:,">
<link rel="stylesheet" href="${root}site.css">
${page.script !== undefined && html`<script defer src="${root}${page.script}"></script>`}
</head>
<body>
<header class="site-header">
<a class="site-name" href="${root}">Drydock</a>
${links && html`<nav>${links}</nav>`}
<p class="site-label">${t('This is not {0}. The lab shows this simpler page in its place.', original)}</p>
${csrfField && html`<form method="post" action="${root}logout">${csrfField}<button>${t('Log out')}</button></form>`}
</header>
<main>
<h1>${page.title}</h1>
${page.body}
</main>
</body>
</html>
`;
}
