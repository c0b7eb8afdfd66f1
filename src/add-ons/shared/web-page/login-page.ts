import type { Frame, Page } from './frame.ts';
import { html, type HtmlValue } from './html.ts';

interface LoginForm {
  readonly action: string;
  readonly hint: HtmlValue;
  /** The path to open afterwards. */
  readonly next: string;
}

/** The login form. `refusedUser` is the name in a failed attempt. */
export function loginPage({ t }: Frame, { action, hint, next }: LoginForm, refusedUser?: string): Page {
  const isRefused = refusedUser !== undefined;
  return {
    title: t('Log in'),
    status: isRefused ? 401 : 200,
    body: html`<form class="fields" method="post" action="${action}">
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
