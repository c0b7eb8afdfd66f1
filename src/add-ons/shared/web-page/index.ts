export type { Page } from './frame.ts';
export { type Html, html, type HtmlValue } from './html.ts';
export { isSameSecret } from './sessions.ts';
export { createSite, type SiteSpec, type Visit, withoutPrefix } from './site.ts';
