import { addOnWarning } from '../../base/index.ts';
import { objectPortabilityRules, type PortabilityRules } from '../../kubernetes/portability/index.ts';
import { networkSettingsDifferences } from './network-addon.ts';

const { podSpec, resources } = objectPortabilityRules;

/** What the lab's API server checks: the shared rules, and those that only it can run. */
export const portabilityRules: PortabilityRules = {
  podSpec(spec, cluster) {
    const text = addOnWarning((spec.containers ?? []).map(({ image = '' }) => image));
    return [text !== undefined && { class: 'note', text }, ...podSpec(spec, cluster)];
  },
  resources: {
    ...resources,
    configmaps: networkSettingsDifferences,
  },
};
