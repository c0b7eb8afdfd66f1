// A short definition of Argo CD's Application. The official one may replace it.
import { applications } from '../../../kubernetes/api/index.ts';
import { ownDefinitionLabel } from '../../../base/index.ts';
import { anything, column, integer, list, object, text } from '../../../control-plane/controllers/shared/index.ts';

const flag = { type: 'boolean' };
const texts = list(text, 64);
const said = (schema: object, description: string) => ({ ...schema, description });
/** Fields that the lab lacks are kept, so that the controller can name them and a way out. */
const open = (schema: object) => ({ ...schema, ...anything });
const key = { group: text, kind: text, namespace: text, name: text };

const helm = object({
  releaseName: said(text, "The name of the release. Default: the Application's name."),
  valueFiles: said(texts, 'Files with values, relative to path.'),
  ignoreMissingValueFiles: flag,
  values: said({ type: 'string' }, 'Values, as YAML text.'),
  valuesObject: said(anything, 'Values. They replace those in values.'),
  parameters: said(list(object({ name: text, value: text, forceString: flag }), 256), 'Single values, like --set.'),
  skipCrds: flag,
});

const source = object(
  {
    repoURL: said(
      text,
      'The git repository. In the lab: the https:// address of a public one, or the full path of a folder on this computer.',
    ),
    path: said(text, 'The folder in the repository that has the manifests, a kustomization or a chart.'),
    targetRevision: said(text, 'A branch, a tag or a commit. Default: HEAD.'),
    directory: said(open(object({ recurse: flag, include: text, exclude: text })), 'Which plain files are read.'),
    kustomize: said(open(object({ images: texts })), 'Changes to the kustomization.'),
    helm: said(open(helm), 'Values for the chart.'),
    chart: text,
    name: text,
    ref: text,
    plugin: anything,
  },
  'repoURL',
);

const automated = object({
  enabled: flag,
  prune: said(flag, 'Deletes objects that are no longer in git.'),
  selfHeal: said(flag, 'Undoes changes that were made in the cluster.'),
  allowEmpty: said(flag, 'Prunes even if git has no object left.'),
});
const retry = object({
  limit: integer(-1, 1_000_000),
  backoff: object({ duration: text, factor: integer(1, 1000), maxDuration: text }),
});

const spec = object(
  {
    project: said(text, 'The lab has only the project default.'),
    source: said(source, 'Where the manifests are.'),
    sources: list(anything),
    destination: object({
      server: said(text, 'The cluster. This one is https://kubernetes.default.svc.'),
      name: said(text, 'The cluster, by its name. This one is in-cluster.'),
      namespace: said(text, 'The namespace for objects that name none.'),
    }),
    syncPolicy: object({
      automated: said(automated, 'Syncs each new commit without being asked.'),
      syncOptions: said(texts, 'For example CreateNamespace=true.'),
      retry: said(retry, 'How often an automated sync is tried again. Default: 5 times.'),
      managedNamespaceMetadata: anything,
    }),
    ignoreDifferences: said(list(open(object({ ...key, jsonPointers: texts }, 'kind')), 64), 'Fields that may differ.'),
    revisionHistoryLimit: said(integer(0, 100), 'How many syncs the history keeps. Default: 10.'),
    info: list(object({ name: text, value: text })),
  },
  'destination',
  'project',
);

const operation = object({
  initiatedBy: object({ username: text, automated: flag }),
  info: list(anything),
  retry,
  sync: object({
    revision: said(text, 'Default: targetRevision.'),
    source,
    prune: flag,
    dryRun: flag,
    syncOptions: texts,
    syncStrategy: anything,
    resources: list(object(key, 'kind', 'name'), 1000),
    autoHealAttemptsCount: { type: 'integer' },
  }),
});

const version = {
  name: applications.version,
  served: true,
  storage: true,
  schema: {
    openAPIV3Schema: said(
      object({ spec, operation: said(operation, 'Asks for a sync.'), status: anything }, 'spec'),
      "The lab's own small version of Argo CD's Application. It keeps a namespace as a git repository says.",
    ),
  },
  additionalPrinterColumns: [
    column('Sync Status', '.status.sync.status'),
    column('Health Status', '.status.health.status'),
    { ...column('Revision', '.status.sync.revision'), priority: 10 },
    { ...column('Project', '.spec.project'), priority: 10 },
  ],
};

/** The CustomResourceDefinition. */
export const applicationDefinition = {
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: `${applications.resource}.${applications.group}`, labels: { [ownDefinitionLabel]: 'true' } },
  spec: {
    group: applications.group,
    names: { kind: applications.kind, plural: applications.resource, shortNames: ['app', 'apps'] },
    scope: 'Namespaced',
    versions: [version],
  },
};
