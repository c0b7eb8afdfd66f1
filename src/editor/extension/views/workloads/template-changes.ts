import { jsonEqual } from '../../../../base/index.ts';
import type { PodTemplateSpec } from '../../../../kubernetes/api/index.ts';
import { restartedAt, withoutHash } from '../../../../tools/kubectl/index.ts';
import { t } from '../../ui/l10n.ts';

type Container = { readonly name: string };

/** Says what a pod template has changed, such as `restarted` and `changed: image, resources`. */
export function describeChanges(before: PodTemplateSpec, after: PodTemplateSpec): readonly string[] {
  const old = partsOf(before);
  const now = partsOf(after);
  const fields = [
    ...changedInContainers('containers', old.containers, now.containers),
    ...changedInContainers('initContainers', old.initContainers, now.initContainers),
    ...changedFields(old.others, now.others),
  ];
  const words = [...new Set(fields.map(wordOf))];
  // A rollback can bring an earlier time back, which is no restart.
  const isRestarted = now.restartTime > old.restartTime;
  return [...(isRestarted ? [t('restarted')] : []), ...(words.length > 0 ? [t('changed: {0}', words.join(', '))] : [])];
}

function partsOf(template: PodTemplateSpec) {
  const { metadata, spec } = withoutHash(template);
  const { [restartedAt]: restartTime = '', ...annotations } = metadata?.annotations ?? {};
  const { containers = [], initContainers = [], ...others } = spec ?? {};
  return { restartTime, containers, initContainers, others: { ...others, ...metadata, annotations } };
}

/** The fields that differ within a container, and `list` if containers came, went or moved. */
function changedInContainers(list: string, before: readonly Container[], after: readonly Container[]): string[] {
  const namesOf = (containers: readonly Container[]): string => containers.map(({ name }) => name).join();
  const fields = after.flatMap((now) => changedFields(before.find(({ name }) => name === now.name) ?? now, now));
  return namesOf(before) === namesOf(after) ? fields : [list, ...fields];
}

function changedFields(before: object, after: object): string[] {
  const old = new Map(Object.entries(before));
  const now = new Map(Object.entries(after));
  return Object.keys({ ...before, ...after })
    .filter((field) => !jsonEqual(old.get(field), now.get(field)))
    .sort();
}

/** Any other field keeps the name that it has in the diff. */
function wordOf(field: string): string {
  if (field === 'image') return t('image');
  return field === 'env' || field === 'envFrom' ? t('environment') : field;
}
