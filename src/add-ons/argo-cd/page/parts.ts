import { type Html, html, type HtmlValue, type Page, type Visit } from '../../shared/web-page/index.ts';
import type { Application } from '../../../kubernetes/api/index.ts';
import type { Client } from '../../../kubernetes/client/index.ts';
import type { LabAccess } from '../lab-access.ts';

/** A request of the administrator, with the server's connection to its cluster. */
export interface ArgoVisit extends Visit {
  readonly client: Client;
  readonly namespace: string;
  readonly lab: LabAccess;
}

/** The path of an Application's page, from the site's root. */
export const applicationPath = ({ metadata }: Application): string =>
  `applications/${encodeURIComponent(metadata.name)}`;

/** A sync or health status. Its word stays as kubectl prints it. */
export function stateLabel(state = ''): Html {
  const tone = /^(?:Synced|Healthy|Succeeded)$/.test(state)
    ? 'good'
    : /^(?:Degraded|Failed|Error)$/.test(state)
      ? 'bad'
      : 'warn';
  return html`<span class="state ${tone}">${state}</span>`;
}

/** A table whose first cell in each row is the row's heading. */
export function table(headings: readonly string[], rows: readonly Html[]): Html {
  return html`<table><thead><tr>${headings.map((heading) => html`<th scope="col">${heading}</th>`)}</tr></thead>
<tbody>${rows.map((row) => html`<tr>${row}</tr>`)}</tbody></table>`;
}

/** A form that posts to a path of the site. */
export function postForm({ root, csrfField }: Visit, path: string, body: HtmlValue, className = ''): Html {
  return html`<form method="post" action="${root}${path}" class="${className}">${csrfField}${body}</form>`;
}

/** A labelled checkbox. */
export function checkbox(label: string, name: string, isChecked = false): Html {
  return html`<label><input type="checkbox" name="${name}" ${isChecked && 'checked'}> ${label}</label>`;
}

/** A page whose `content` follows the cluster. Its `controls` stay as the user has left them. */
export function livePage({ t }: Visit, title: string, controls: Html, content: Html): Page {
  const body = html`<div class="actions">${controls}</div>
<p id="stale" class="callout warn" role="alert" hidden>${t('The server does not answer, so this page may be out of date.')}</p>
<div id="live">${content}</div>`;
  return { title, body, script: 'live.js' };
}
