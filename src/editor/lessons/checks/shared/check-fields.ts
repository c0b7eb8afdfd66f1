// Readers of the values that several kinds of checks have. All but toResource throw LessonError.
import { messageOf } from '../../../../base/index.ts';
import { parseLabelSelector } from '../../../../kubernetes/api/index.ts';
import { placeholder } from '../../fill-in.ts';
import type { LessonNumber, LessonResource } from '../../lesson-check.ts';
import { findBuiltinKind } from './kind-names.ts';
import type { Place } from '../../place.ts';

/** The kinds that control pods. */
const workloads: readonly string[] = [
  'deployments',
  'replicasets',
  'statefulsets',
  'daemonsets',
  'jobs',
  'replicationcontrollers',
];

/** Reads `deployments.apps/web`, `services/web`, `pods -l app=web` or `pods`. */
export function resourceAt(place: Place): LessonResource {
  const resource = toResource(place.text()) ?? place.fail(`"${place.text()}" is not a resource such as "services/web"`);
  selectorAt(place, resource.labelSelector ?? '');
  return resource;
}

/** Reads a resource together with the field `inSecondCluster`. */
export function resourceIn(check: Place, field: string): LessonResource {
  return { ...resourceAt(check.at(field)), inSecondCluster: check.at('inSecondCluster').flag() };
}

/** Reads a resource that controls pods. */
export function workloadAt(place: Place): LessonResource {
  const { resource = '', group, name } = toResource(place.text()) ?? {};
  const isWorkload = workloads.includes(resource) && findBuiltinKind(resource, group) !== undefined;
  if (!isWorkload || name === undefined)
    place.fail(`"${place.text()}" is not a workload such as "deployments.apps/web"`);
  return resourceAt(place);
}

/** Reads a label selector, which may have values of the learner. */
export function selectorAt(place: Place, selector = place.text()): string {
  try {
    parseLabelSelector(selector.replaceAll(placeholder, 'value'));
    return selector;
  } catch (error) {
    return place.fail(`"${selector}" is not a selector such as "app=web": ${messageOf(error)}`);
  }
}

/** Parses a resource. A built-in kind may be written as for kubectl, such as `svc`. Undefined if the text is none. */
export function toResource(source: string): LessonResource | undefined {
  const match = /^([A-Za-z]+)(?:\.([a-z0-9.]+))?(?:\/([a-z0-9.:~{}-]+)| -l (\S+))?$/.exec(source);
  if (match === null) return undefined;
  const [, word = '', writtenGroup, name, labelSelector] = match;
  const { group = '', resource } = findBuiltinKind(word, writtenGroup) ?? {
    group: writtenGroup,
    resource: word.toLowerCase(),
  };
  return { group, resource, name, labelSelector };
}

/** Reads a number, or the name of a value of the learner. */
export function numberAt(place: Place): LessonNumber {
  const { value } = place;
  if (typeof value === 'number' || (typeof value === 'string' && /^\{\{[a-z]+\}\}$/.test(value))) return value;
  return place.fail('this has to be a number, or a value of the learner such as "{{copies}}"');
}
