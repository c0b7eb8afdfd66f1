import type { StatefulSet } from '../types.ts';

/** Splits the name of a StatefulSet's pod: web-2 is number 2 of web. Kubernetes: getParentNameAndOrdinal. */
export function splitOrdinal(podName: string): { readonly set: string; readonly ordinal: number } | undefined {
  const [, set, digits] = /^(.*)-(0|[1-9]\d{0,9})$/.exec(podName) ?? [];
  return set === undefined ? undefined : { set, ordinal: Number(digits) };
}

/** The ordinals that a StatefulSet wants: from start up to, but without, end. */
export function ordinalRange({ spec }: StatefulSet): { readonly start: number; readonly end: number } {
  const start = spec.ordinals?.start ?? 0;
  return { start, end: start + (spec.replicas ?? 1) };
}
