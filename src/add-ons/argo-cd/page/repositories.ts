import { readSecretValue } from '../secrets.ts';
import { html, type Page } from '../../shared/web-page/index.ts';
import { type Rendered, type RenderRequest, secrets } from '../../../kubernetes/api/index.ts';
import { type ArgoVisit, postForm, table } from './parts.ts';

const typeLabel = 'argocd.argoproj.io/secret-type';
const pagePath = 'settings/repos';

/** The connected repositories, without any login in their addresses. Argo CD keeps each in a labelled Secret. */
export async function listRepositories({
  client,
  namespace,
}: ArgoVisit): Promise<readonly { name: string; url: string }[]> {
  const { items } = await client.resource(secrets).list({ namespace, labelSelector: `${typeLabel}=repository` });
  return items.map((secret) => ({
    name: secret.metadata.name,
    url: readSecretValue(secret, 'url').replace(/\/\/.*@/, '//'),
  }));
}

/** Lists the repositories, with a form for another one. */
export async function repositoriesPage(visit: ArgoVisit): Promise<Page> {
  const { fields, t } = visit;
  const rows = (await listRepositories(visit)).map(({ name, url }) => {
    const button = html`<button name="name" value="${name}">${t('DISCONNECT')}</button>`;
    return html`<th scope="row">${url}</th><td>${name}</td><td>${postForm(visit, 'settings/disconnect', button)}</td>`;
  });
  const controls = html`<label>${t('Repository URL')}
<input name="url" value="${fields.get('url') ?? ''}" required spellcheck="false" aria-describedby="url-hint"></label>
<span id="url-hint" class="muted">${t('The HTTPS address of a public repository, or the full path of one on your computer.')}</span>
<button class="primary">${t('CONNECT REPO')}</button>`;
  const body = html`<p>${t('Connecting checks that the lab can read a repository. The lab uses no passwords or keys for repositories.')}</p>
${postForm(visit, pagePath, controls, 'fields')}
${rows.length > 0 && table([t('Connected repository'), 'Secret', t('Connection')], rows)}`;
  return { title: t('Settings / Repositories'), body };
}

/** Saves a repository, if the lab can read its current commit. */
export async function connectRepository(visit: ArgoVisit): Promise<string> {
  const { client, fields, lab, namespace } = visit;
  const url = fields.get('url')?.trim() ?? '';
  const request: RenderRequest = {
    source: { repoURL: url, directory: { exclude: '*' } },
    name: '',
    namespace,
    apiVersions: [],
  };
  const answer = await lab.repoServer.ask(request, () => undefined);
  answer.dispose();
  const rendered = answer.value as Rendered;
  if ('problem' in rendered) throw new Error(rendered.problem);

  if ((await listRepositories(visit)).every((each) => each.url !== url)) {
    const metadata = { namespace, generateName: 'repo-', labels: { [typeLabel]: 'repository' } };
    await client.resource(secrets).create({ metadata, stringData: { type: 'git', url } });
  }
  return pagePath;
}

/** Deletes the Secret of a repository. */
export async function disconnectRepository(visit: ArgoVisit): Promise<string> {
  const { client, fields, namespace } = visit;
  const repository = (await listRepositories(visit)).find(({ name }) => name === fields.get('name'));
  if (repository !== undefined) await client.resource(secrets).delete({ namespace, name: repository.name });
  return pagePath;
}
