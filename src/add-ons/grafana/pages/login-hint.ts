import type { Translate } from '../../../base/index.ts';
import { type Html, html } from '../../shared/web-page/index.ts';

/** Says where the password is. It is the same for every pod, so it reveals nothing. */
export function loginHint(t: Translate): Html {
  return html`<p>${t('The user name is usually {0}. A Helm chart keeps the password in a Secret:', 'admin')}</p>
<pre>kubectl get secret -A -l app.kubernetes.io/name=grafana -o jsonpath="{.items[0].data.admin-password}" | base64 -d</pre>
<p>${t('Without a chart, the password is the value of {0}, or else {1}.', 'GF_SECURITY_ADMIN_PASSWORD', 'admin')}</p>`;
}
