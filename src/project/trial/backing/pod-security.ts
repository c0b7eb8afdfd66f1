import { fieldsOf, type Message, message, messageOf } from '../../../base/index.ts';
import {
  type KubernetesObject,
  type PodTemplateSpec,
  resourceRefs,
  type StatefulSet,
} from '../../../kubernetes/api/index.ts';
import type { Client } from '../../../kubernetes/client/index.ts';

/** From the lowest on. Every pod passes `privileged`. */
const levels = ['baseline', 'restricted'] as const;
/** The server's warning: `would violate PodSecurity "baseline:latest": host namespaces (hostPID=true), privileged (…)`. */
const warningPattern = /^would violate PodSecurity ".*?": (.*)$/s;
const namesMax = 3;
/** The `spec.template` of a custom resource may be a part of a pod, or no pod at all. */
const workloadVersions = ['v1', 'apps/v1', 'batch/v1'];

/** Says which Pod Security level the pods of these objects would pass. The API server judges a dry run of each template. */
export function describePodSecurity(client: Client, objects: readonly KubernetesObject[]): Promise<Message> {
  const builtIn = objects.filter(({ apiVersion = '' }) => workloadVersions.includes(apiVersion));
  // It is only a note, so it never ends a trial.
  return findLevel(client, builtIn).catch((error: unknown) =>
    message('Pod Security: the level is unknown. {0}', messageOf(error)),
  );
}

async function findLevel(client: Client, objects: readonly KubernetesObject[]): Promise<Message> {
  let passed = 'privileged';
  for (const level of levels) {
    const labels = { 'pod-security.kubernetes.io/warn': level };
    const { metadata } = await client
      .resource(resourceRefs.Namespace)
      .create({ metadata: { generateName: 'drydock-trial-', labels }, spec: {} });
    const reasons = await Promise.all(objects.map((object) => findViolations(client, metadata.name, object)));
    const names = objects.flatMap((object, index) => (reasons[index]?.length ? object.metadata.name : []));
    if (names.length > 0)
      return message(
        'Pod Security: the pods would pass the level {0}. For {1}, these checks fail in {2}: {3}.',
        passed,
        level,
        [...names.slice(0, namesMax), ...(names.length > namesMax ? ['…'] : [])].join(', '),
        [...new Set(reasons.flat())].join(', '),
      );
    passed = level;
  }
  return message('Pod Security: the pods would pass the highest level, {0}.', passed);
}

async function findViolations(client: Client, namespace: string, object: KubernetesObject): Promise<string[]> {
  const template = templateOf(object);
  if (template === undefined) return [];
  const reasons: string[] = [];
  await client.transport.request({
    verb: 'create',
    group: '',
    version: 'v1',
    resource: 'podtemplates',
    namespace,
    query: { dryRun: 'All' },
    body: { apiVersion: 'v1', kind: 'PodTemplate', metadata: { name: 'trial' }, template },
    onWarning(warning) {
      const details = warningPattern.exec(warning)?.[1];
      reasons.push(...(details?.replace(/ \(.*?\)(?=, |$)/g, '').split(', ') ?? []));
    },
  });
  return reasons;
}

/** Undefined if the object makes no pods. */
function templateOf(object: KubernetesObject): PodTemplateSpec | undefined {
  const owner = object.kind === 'CronJob' ? fieldsOf(object, 'spec', 'jobTemplate') : object;
  const { metadata, spec } = (object.kind === 'Pod' ? object : fieldsOf(owner, 'spec', 'template')) as PodTemplateSpec;
  if (spec?.containers === undefined) return undefined;
  const claims = ((object as StatefulSet).spec.volumeClaimTemplates ?? []).map(({ metadata: { name } }) => name);
  const volumes = [
    ...(spec.volumes ?? []).filter(({ name }) => !claims.includes(name)),
    ...claims.map((name) => ({ name, persistentVolumeClaim: { claimName: name } })),
  ];
  return { metadata: { annotations: metadata?.annotations ?? {} }, spec: { ...spec, volumes } };
}
