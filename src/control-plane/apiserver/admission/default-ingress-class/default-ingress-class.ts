import type { Ingress, KubernetesObject } from '../../../../kubernetes/api/index.ts';
import type { ResourceCache } from '../../watchcache/index.ts';
import type { AdmissionPlugin } from '../chain.ts';
import { defaultClassOf } from '../default-class.ts';

const isDefault = 'ingressclass.kubernetes.io/is-default-class';
const classAnnotation = 'kubernetes.io/ingress.class';

/** Gives an Ingress without a class the default class. Kubernetes: plugin/pkg/admission/network/defaultingressclass. */
export function defaultIngressClass(classes: ResourceCache): AdmissionPlugin {
  const defaultClass = defaultClassOf(classes, ({ metadata }) => metadata.annotations?.[isDefault] === 'true');
  return {
    name: 'DefaultIngressClass',
    handles: ['CREATE ingresses.networking.k8s.io'],
    admit(_call, object) {
      const ingress = object as Ingress;
      if (ingress.spec?.ingressClassName !== undefined || ingress.metadata.annotations?.[classAnnotation] !== undefined)
        return ingress;
      const name = defaultClass()?.metadata.name;
      return name === undefined
        ? ingress
        : ({ ...ingress, spec: { ...ingress.spec, ingressClassName: name } } as KubernetesObject);
    },
  };
}
