import type { KubernetesObject } from '../meta.ts';
import { mirrorAnnotation } from './pod-spec/template-validation.ts';

/** The uid in a pod's sandbox and in its kubelet's events. For a mirror pod, that is the uid of its static pod. */
export function uidOnNode({ metadata }: Pick<KubernetesObject, 'metadata'>): string {
  return metadata.annotations?.[mirrorAnnotation] ?? metadata.uid;
}

/** True for the object in the API server that shows a static pod. Kubernetes: kubelet/types, IsMirrorPod. */
export function isMirrorPod({ metadata }: Pick<KubernetesObject, 'metadata'>): boolean {
  return metadata.annotations?.[mirrorAnnotation] !== undefined;
}
