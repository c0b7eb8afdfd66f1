import type { Frame, Page } from './frame.ts';
import { html, type HtmlValue } from './html.ts';

/** The login form. `next` is the path to open afterwards, and `refusedUser` the name in a failed attempt. */
export function loginPage({ t, root }: Frame, hint: HtmlValue, next: string, refusedUser?: string): Page {
  const isRefused = refusedUser !== undefined;
  return {
    title: t('Log in'),
    status: isRefused ? 401 : 200,
    body: html`<form class="fields" method="post" action="${root}login">
${isRefused && html`<p class="callout bad" role="alert">${t('The user name or the password is wrong.')}</p>`}
<input type="hidden" name="next" value="${next}">
<label>${t('User name')}
<input name="user" value="${refusedUser}" autocomplete="username" autocapitalize="none" required autofocus></label>
<label>${t('Password')}
<input name="password" type="password" autocomplete="current-password" required></label>
<button class="primary">${t('Log in')}</button>
</form>
${hint}`,
  };
}
