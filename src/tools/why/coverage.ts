import { type KubernetesObject, type ObjectRef, resourceRefs } from '../../kubernetes/api/index.ts';
import { explainedKinds, type Message, message, viewedResources } from '../../kubernetes/health/index.ts';
import type { Snapshot } from './snapshot.ts';

/** Kinds that users seldom write, or of which only the deletion is checked. */
const unlisted: readonly string[] = ['ConfigMap', 'FailedCall', 'Namespace', 'ReplicaSet', 'StaleInput'];
/** Any other port may be a database's, which would fail a GET. */
const httpPorts: readonly number[] = [80, 3000, 5000, 8000, 8080];

/** For a report without findings: what was checked, what could not be seen, and a request to try. */
export function coverageOf(snapshot: Snapshot, subject: ObjectRef | undefined): readonly Message[] {
  const counts = explainedKinds
    .filter((kind) => !unlisted.includes(kind))
    .flatMap((kind) => {
      const { length } = snapshot.informer<KubernetesObject>(viewedResources[kind]).lister.list(isInside(snapshot));
      return length === 0 ? [] : [`${kind} (${length})`];
    });
  const what = subject === undefined ? counts.join(', ') : `${subject.kind.toLowerCase()}/${subject.name}`;
  const checked = what === '' ? [] : [message('Checked the status and settings of: {0}', what)];
  if (snapshot.isOtherCluster)
    return [
      ...checked,
      message('Only the lab records failed lookups, connections and requests. In this cluster they could not be seen.'),
    ];
  return [
    ...checked,
    message('Also checked the lookups, connections and Ingress requests that failed in the last minute.'),
    message(
      'If something still does not work, try a request: {0}',
      `drydock why ${sampleRequest(snapshot, subject) ?? 'URL [--from KIND/NAME]'}`,
    ),
  ];
}

const isInside =
  ({ namespace }: Snapshot) =>
  ({ metadata }: KubernetesObject): boolean =>
    namespace === undefined || (metadata.namespace ?? namespace) === namespace;

/** The user may paste it into a shell, so it has only plain characters. */
function sampleRequest(snapshot: Snapshot, subject: ObjectRef | undefined): string | undefined {
  const isChosen = (object: KubernetesObject): boolean =>
    isInside(snapshot)(object) && (subject === undefined || subject.name === object.metadata.name);
  const url = snapshot
    .informer(resourceRefs.Ingress)
    .lister.list(isChosen)
    .flatMap(({ spec }) => spec?.rules ?? [])
    .map(({ host, http }) => `http://${host || 'localhost'}${/^[\w/-]*/.exec(http?.paths[0]?.path ?? '')?.[0]}`)
    .find((each) => !each.includes('*'));
  if (url !== undefined || snapshot.namespace === undefined) return url;
  const [service] = snapshot
    .informer(resourceRefs.Service)
    .lister.list((each) => isChosen(each) && each.spec.selector !== undefined);
  const port = service?.spec.ports?.find(({ protocol }) => protocol === 'TCP')?.port;
  if (port === undefined) return undefined;
  return `${httpPorts.includes(port) ? 'http' : 'tcp'}://${service?.metadata.name}:${port} --from KIND/NAME -n ${snapshot.namespace}`;
}
