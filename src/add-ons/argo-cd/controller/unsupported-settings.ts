// What the lab lacks is refused by its name, with a way out.
import { serverText } from '../../../base/index.ts';
import type { Application, ApplicationSource } from '../../../kubernetes/api/index.ts';

const ownServer = 'https://kubernetes.default.svc';

const knownFields = {
  directory: 'recurse include exclude',
  kustomize: 'images namePrefix nameSuffix namespace commonLabels commonAnnotations replicas patches components',
  helm: 'releaseName valueFiles ignoreMissingValueFiles values valuesObject parameters skipCrds',
} as const;

/** The lab always applies on the server and prunes last, so most of these change nothing. */
const knownOptions =
  /^(?:(?:CreateNamespace|RespectIgnoreDifferences|ServerSideApply|PruneLast|ApplyOutOfSyncOnly|Validate|SkipDryRunOnMissingResource|Prune|Delete)=(?:true|false)|PrunePropagationPolicy=(?:foreground|background|orphan))$/;

/** Says why the lab can't serve an Application, if it can't. */
export function specProblem({ spec }: Application): string | undefined {
  const { project, source, destination, syncPolicy, ignoreDifferences = [] } = spec;
  if (project !== 'default')
    return serverText(
      'Application referencing project {0} which does not exist. The lab has only the project default.',
      project,
    );
  const { server, name } = destination ?? {};
  if (server === undefined ? name !== 'in-cluster' : server.replace(/\/$/, '') !== ownServer)
    return serverText('The lab syncs only to its own cluster. Write destination.server: {0}', ownServer);
  if ('sources' in spec) return serverText('The lab lacks spec.sources. Make one Application for each source.');
  if (source === undefined) return 'spec.source.repoURL and spec.source.path are required';
  if (syncPolicy !== undefined && 'managedNamespaceMetadata' in syncPolicy)
    return serverText('The lab lacks managedNamespaceMetadata. Commit a manifest of the Namespace.');
  const ignoring = ignoreDifferences.map((rule) => unknownField(rule, 'group kind namespace name jsonPointers'));
  if (ignoring.some(Boolean))
    return serverText('The lab lacks ignoreDifferences.{0}. Use jsonPointers.', ignoring.find(Boolean));
  return sourceProblem(source) ?? optionsProblem(syncPolicy?.syncOptions ?? []);
}

/** Says why the lab can't read a source, if it can't. */
export function sourceProblem(source: ApplicationSource): string | undefined {
  if ('chart' in source)
    return serverText('The lab lacks source.chart. Commit the chart, and name its folder in source.path.');
  if ('plugin' in source) return serverText('The lab runs no source.plugin. Commit the YAML that it gives.');
  const tools = (['directory', 'kustomize', 'helm'] as const).filter((tool) => source[tool] !== undefined);
  if (tools.length > 1) return `multiple application sources defined: ${tools.join(',')}`;
  const [tool] = tools;
  const field = tool && unknownField(source[tool] ?? {}, knownFields[tool]);
  return (
    field &&
    serverText('The lab lacks source.{0}.{1}. It knows {2}.', tool, field, knownFields[tool].replaceAll(' ', ', '))
  );
}

/** Names the first sync option that the lab lacks. */
export function optionsProblem(options: readonly string[]): string | undefined {
  const unknown = options.find((option) => !knownOptions.test(option));
  if (unknown === undefined) return undefined;
  const wayOut = /^(Replace|Force)=/.test(unknown)
    ? serverText('Remove it. To replace an object, delete it and sync.')
    : serverText('Check its spelling, or remove it.');
  return serverText('The lab lacks the sync option {0}. {1}', unknown, wayOut);
}

function unknownField(object: object, known: string): string | undefined {
  return Object.keys(object).find((field) => !known.split(' ').includes(field));
}
