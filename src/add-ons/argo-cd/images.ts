import { alpineLayer, debianLayer, script } from '../../images/catalog/index.ts';
import { placeholderLayer, placeholderScript } from '../shared/placeholder-script.ts';
import type { AddOnImage } from '../../images/index.ts';

/** Argo CD, and the Dex that its manifests start. */
export const argoCdImages: readonly AddOnImage[] = [
  { repositories: 'quay.io/argoproj/argocd argoproj/argocd', newest: 'v3.5.1', image: argoCdImage },
  { repositories: 'ghcr.io/dexidp/dex quay.io/dexidp/dex dexidp/dex', newest: 'v2.45.0', image: dexImage },
];

function argoCdImage(): ReturnType<AddOnImage['image']> {
  const programs = {
    // An init container copies this file into Dex's container, under another name.
    argocd: script('case "$0" in *argocd-dex) exec dex;; esac\nexec /usr/local/bin/argocd-cli "$@"'),
    'argocd-cli': { program: 'argocd' },
    'argocd-server': { program: 'argocd-server' },
    'argocd-application-controller': { program: 'argocd-application-controller' },
    'argocd-repo-server': placeholderScript(
      'argocd-repo-server',
      'Pods have no internet, so the lab itself reads the repositories for the application controller.',
      [8081, 8084],
    ),
    'argocd-applicationset-controller': placeholderScript(
      'argocd-applicationset-controller',
      'An ApplicationSet creates nothing in the lab. Write each Application yourself.',
      [7000, 8080, 8081],
    ),
    'argocd-notifications': placeholderScript('argocd-notifications', 'The lab sends no notifications.', [9001]),
    'entrypoint.sh': script('exec "$@"'),
    'uid_entrypoint.sh': script('exec "$@"'),
  };
  const layer = Object.fromEntries(Object.entries(programs).map(([name, entry]) => [`/usr/local/bin/${name}`, entry]));
  return { config: { command: ['argocd'], user: '999' }, layers: [debianLayer, placeholderLayer, layer] };
}

function dexImage(): ReturnType<AddOnImage['image']> {
  const dex = placeholderScript(
    'Dex',
    'The lab has no single sign-on. Log in to Argo CD as admin.',
    [5556, 5557, 5558],
  );
  return {
    config: { command: ['dex'], user: '1001' },
    layers: [alpineLayer, placeholderLayer, { '/usr/local/bin/dex': dex }],
  };
}
