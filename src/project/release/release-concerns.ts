/** Judges a prepared release together with the plan of its objects. It needs no code of Helm, so the editor can run it. */
import { jsonEqual, type Message, message, shortText } from '../../base/index.ts';
import type { KubernetesObject, ObjectRef } from '../../kubernetes/api/index.ts';
import { concernOfNamespaces, type Step } from '../apply/index.ts';
import type { PreparedRelease } from './prepare-release.ts';

/** One kind of thing that the user has to agree to. */
export interface ReleaseConcern {
  readonly type: 'origin' | 'chart' | 'failed' | 'deleted' | 'values' | 'hidden' | 'namespace';
  readonly headline: Message;
  readonly lines: readonly Message[];
}

const namesCharactersMax = 300;
const reasonCharactersMax = 200;

/** The gravest comes first. `provided` are the namespaces that the plan of the objects creates. */
export function concernsOfRelease(prepared: PreparedRelease, provided: readonly string[]): readonly ReleaseConcern[] {
  const { draft, values, deleted, isNamespaceMissing } = prepared;
  const { release, base, last } = draft;
  const { name, namespace } = release;
  const concerns: ReleaseConcern[] = [];
  const add = (type: ReleaseConcern['type'], headline: Message, ...lines: readonly Message[]): void => {
    if (lines.length > 0) concerns.push({ type, headline, lines });
  };

  const chartName = release.chart.metadata.name;
  if (base !== undefined && base.chart.metadata.name !== chartName)
    add(
      'chart',
      message('The release {0} is of another chart.', name),
      message('The chart {1} will replace the chart {0} in this release.', base.chart.metadata.name, chartName),
    );
  if (deleted.length > 0)
    add(
      'deleted',
      message('The upgrade of {0} deletes objects.', name),
      message('Deleted, because the chart no longer has them: {0}', listObjects(deleted)),
    );
  if (last?.info.status === 'failed')
    add(
      'failed',
      message('The last revision of {0} has failed.', name),
      message(
        'Revision {0}: {1}',
        last.version,
        shortText(last.info.description.replaceAll('\n', ' '), reasonCharactersMax),
      ),
      ...(base === undefined || base === last
        ? []
        : [message('The upgrade starts from revision {0}, with its values.', base.version)]),
    );
  add('values', message('Upgrade {0} with other values?', name), ...values.changes);
  add('hidden', message('An edit of values.yaml has no effect on {0}.', name), ...values.hidden);
  const missing = concernOfNamespaces(isNamespaceMissing && !provided.includes(namespace) ? [namespace] : []);
  if (missing !== undefined) add('namespace', missing.headline, ...missing.lines);
  return concerns;
}

/** Why Helm would refuse the release: objects exist that are not its own. Undefined if there are none. */
export function refusalOfRelease({ foreign, draft: { release } }: PreparedRelease): Message | undefined {
  const taken = foreign.find(({ owner }) => owner !== undefined);
  if (taken?.owner !== undefined)
    return message(
      '{0} belongs to the release {1} in the namespace {2}. Nothing was changed. Choose that release as the target, or give the object another name.',
      listObjects([taken.ref]),
      taken.owner.name,
      taken.owner.namespace,
    );
  if (foreign.length === 0) return undefined;
  return message(
    'These objects exist, and the release {0} has not created them: {1}. Nothing was changed. Delete them, give yours other names, or run helm upgrade --install with --take-ownership.',
    release.name,
    listObjects(foreign.map(({ ref }) => ref)),
  );
}

/** True if the dry run of a step has left its object as it is. */
export function isUnchanged(step: Step): boolean {
  if (step.type !== 'accepted' || step.sent.before === undefined) return false;
  // A controller may write between the read and the dry run.
  const ownPart = ({
    metadata: { labels, annotations },
    status: _,
    ...rest
  }: KubernetesObject & { status?: unknown }) => ({
    ...rest,
    labels,
    annotations,
  });
  return jsonEqual(ownPart(step.sent.before), ownPart(step.sent.object));
}

/** Such as: Deployment web, Service web */
export const listObjects = (refs: readonly ObjectRef[]): string =>
  shortText(refs.map(({ kind, name }) => `${kind} ${name}`).join(', '), namesCharactersMax);
