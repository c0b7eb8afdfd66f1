import { type KubernetesObject, type Node, taintNotReady } from '../../../../kubernetes/api/index.ts';
import type { AdmissionPlugin } from '../chain.ts';

/** Gives each new node the taint not-ready. Kubernetes: plugin/pkg/admission/nodetaint. */
export function taintNodesByCondition(): AdmissionPlugin {
  return {
    name: 'TaintNodesByCondition',
    handles: ['CREATE nodes'],
    admit(_call, object) {
      const node = object as Node;
      const taints = node.spec?.taints ?? [];
      if (taints.some(({ key, effect }) => key === taintNotReady && effect === 'NoSchedule')) return node;
      return {
        ...node,
        spec: { ...node.spec, taints: taints.concat({ key: taintNotReady, effect: 'NoSchedule' }) },
      } as KubernetesObject;
    },
  };
}
