// What the lab lacks is refused by its name, with a way out.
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
    return `Application referencing project ${project} which does not exist. The lab has only the project default.`;
  const { server, name } = destination ?? {};
  if (server === undefined ? name !== 'in-cluster' : server.replace(/\/$/, '') !== ownServer)
    return `The lab syncs only to its own cluster. Write destination.server: ${ownServer}`;
  if ('sources' in spec) return 'The lab lacks spec.sources. Make one Application for each source.';
  if (source === undefined) return 'spec.source.repoURL and spec.source.path are required';
  if (syncPolicy !== undefined && 'managedNamespaceMetadata' in syncPolicy)
    return 'The lab lacks managedNamespaceMetadata. Commit a manifest of the Namespace.';
  const ignoring = ignoreDifferences.map((rule) => unknownField(rule, 'group kind namespace name jsonPointers'));
  if (ignoring.some(Boolean)) return `The lab lacks ignoreDifferences.${ignoring.find(Boolean)}. Use jsonPointers.`;
  return sourceProblem(source) ?? optionsProblem(syncPolicy?.syncOptions ?? []);
}

/** Says why the lab can't read a source, if it can't. */
export function sourceProblem(source: ApplicationSource): string | undefined {
  if ('chart' in source) return 'The lab lacks source.chart. Commit the chart, and name its folder in source.path.';
  if ('plugin' in source) return 'The lab runs no source.plugin. Commit the YAML that it gives.';
  const tools = (['directory', 'kustomize', 'helm'] as const).filter((tool) => source[tool] !== undefined);
  if (tools.length > 1) return `multiple application sources defined: ${tools.join(',')}`;
  const [tool] = tools;
  const field = tool && unknownField(source[tool] ?? {}, knownFields[tool]);
  return field && `The lab lacks source.${tool}.${field}. It knows ${knownFields[tool].replaceAll(' ', ', ')}.`;
}

/** Names the first sync option that the lab lacks. */
export function optionsProblem(options: readonly string[]): string | undefined {
  const unknown = options.find((option) => !knownOptions.test(option));
  if (unknown === undefined) return undefined;
  const wayOut = /^(Replace|Force)=/.test(unknown)
    ? 'Remove it. To replace an object, delete it and sync.'
    : 'Check its spelling, or remove it.';
  return `The lab lacks the sync option ${unknown}. ${wayOut}`;
}

function unknownField(object: object, known: string): string | undefined {
  return Object.keys(object).find((field) => !known.split(' ').includes(field));
}
