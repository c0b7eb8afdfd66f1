import type { KubernetesObject } from '../../kubernetes/api/index.ts';

/** More changed fields are not shown. */
const linesMax = 12;

/** The fields of an object's spec and labels that a write changed: `spec.replicas: 3 → 5`. */
export function changedLines(
  before: KubernetesObject,
  after: KubernetesObject,
): readonly { readonly text: string; readonly isNew: true }[] {
  const lines: string[] = [];
  const compare = (old: unknown, next: unknown, path: string) => {
    if (lines.length >= linesMax || old === next || JSON.stringify(old) === JSON.stringify(next)) return;
    if (!isObject(old) || !isObject(next)) {
      lines.push(`${path}: ${shown(old)} → ${shown(next)}`);
      return;
    }
    for (const key of new Set([...Object.keys(old), ...Object.keys(next)]))
      compare(old[key], next[key], `${path}.${key}`);
  };
  const { metadata: was, ...old } = before as KubernetesObject & { readonly spec?: unknown };
  const { metadata: is, ...next } = after as KubernetesObject & { readonly spec?: unknown };
  compare(was.labels ?? {}, is.labels ?? {}, 'metadata.labels');
  compare(old.spec ?? {}, next.spec ?? {}, 'spec');
  return lines.map((text) => ({ text, isNew: true }));
}

const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null;
const shown = (value: unknown) => (value === undefined ? '–' : JSON.stringify(value));
