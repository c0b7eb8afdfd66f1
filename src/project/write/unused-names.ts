import { releaseInSecret } from '../../tools/helm/index.ts';

/**
 * The built-in resources that name an image, a ConfigMap or a Secret, also for a rollback. Owners come first, so that
 * what they create meanwhile is seen too.
 */
const userResources = [
  ['/apis/batch/v1', ['cronjobs', 'jobs']],
  ['/apis/apps/v1', ['deployments', 'statefulsets', 'daemonsets', 'replicasets', 'controllerrevisions']],
  ['/api/v1', ['replicationcontrollers', 'podtemplates', 'serviceaccounts', 'pods']],
  ['/apis/networking.k8s.io/v1', ['ingresses']],
] as const;

interface Definition {
  readonly spec: {
    readonly group: string;
    readonly scope: string;
    readonly names: { readonly plural: string };
    readonly versions: readonly { readonly name: string; readonly served: boolean }[];
  };
}

/**
 * The names that no object and no revision of a release has, in one namespace or in all. Any field counts, since an app
 * may start pods from a variable. `read` gets a path, and resolves with its JSON.
 */
export async function unusedNames(
  read: (path: string) => Promise<string>,
  names: readonly string[],
  namespace?: string,
): Promise<readonly string[]> {
  let unused = names;
  const keepNamedIn = (text: string) => (unused = unused.filter((name) => !text.includes(name)));
  const scope = namespace === undefined ? '' : `/namespaces/${namespace}`;
  // The mark of a dry run keeps lessons from counting the request.
  const list = (root: string, resource: string, query = '') => read(`${root}${scope}/${resource}?dryRun=All${query}`);
  for (const [root, resources] of userResources)
    for (const resource of resources) if (unused.length > 0) keepNamedIn(await list(root, resource));
  if (unused.length === 0) return unused;

  const { items } = JSON.parse(await list('/api/v1', 'secrets', '&labelSelector=owner%3Dhelm')) as {
    items: Parameters<typeof releaseInSecret>[0][];
  };
  for (const release of items.map(releaseInSecret)) keepNamedIn(JSON.stringify([release?.manifest, release?.hooks]));
  if (unused.length === 0) return unused;

  const definitions = await read('/apis/apiextensions.k8s.io/v1/customresourcedefinitions?dryRun=All');
  for (const { spec } of (JSON.parse(definitions) as { items: readonly Definition[] }).items) {
    const version = spec.versions.find(({ served }) => served);
    if (version === undefined) continue;
    const place = spec.scope === 'Namespaced' ? scope : '';
    keepNamedIn(await read(`/apis/${spec.group}/${version.name}${place}/${spec.names.plural}?dryRun=All`));
  }
  return unused;
}
