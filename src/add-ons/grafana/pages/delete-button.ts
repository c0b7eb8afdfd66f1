import { type Html, html, type Visit } from '../../shared/web-page/index.ts';

/** A form that posts a UID to `path`. `name` tells a screen reader what it deletes. */
export function deleteButton({ root, csrfField, t }: Visit, path: string, uid: string, name: string): Html {
  return html`<form method="post" action="${root}${path}">${csrfField}
<button name="uid" value="${uid}" aria-label="${t('Delete')}: ${name}">${t('Delete')}</button></form>`;
}
