import { ageText, annotationLastApplied, type KubernetesObject } from '../../../kubernetes/api/index.ts';
import { decodeText, encodeText } from '../../../base/index.ts';
import type { Description } from './description-writer.ts';

type Labels = Readonly<Record<string, string>> | undefined;

/** Annotations are cut after this many bytes. */
export const textLengthMax = 140;

/** Name, namespace, labels and annotations: how most descriptions begin. */
export function writeHead(out: Description, { metadata }: KubernetesObject): void {
  writeNames(out, metadata);
  writeLabelsAndAnnotations(out, metadata);
}

/** Name, labels and annotations: how descriptions without a namespace begin. */
export function writeNameAndLabels(out: Description, metadata: KubernetesObject['metadata']): void {
  out.field(0, 'Name', metadata.name);
  writeLabelsAndAnnotations(out, metadata);
}

/** Name and namespace. */
export function writeNames(out: Description, { name, namespace }: KubernetesObject['metadata']): void {
  out.field(0, 'Name', name);
  out.field(0, 'Namespace', namespace);
}

/** Labels and annotations. */
export function writeLabelsAndAnnotations(out: Description, metadata: KubernetesObject['metadata']): void {
  out.list(0, 'Labels', labelLines(metadata.labels));
  writeAnnotations(out, 'Annotations', metadata.annotations);
}

/** Labels as name=value, sorted by name. */
export function labelLines(labels: Labels): readonly string[] {
  return sortedKeys(labels).map((key) => `${key}=${labels?.[key]}`);
}

/**
 * Writes all annotations except kubectl's last-applied configuration. Long values start on a line of their own.
 * Kubernetes: printAnnotationsMultiline.
 */
export function writeAnnotations(out: Description, title: string, annotations: Labels): void {
  const items = sortedKeys(annotations)
    .filter((key) => key !== annotationLastApplied)
    .flatMap((key) => {
      const value = (annotations?.[key] ?? '').replace(/\n$/, '');
      if (encodeText(key + value).length + 2 <= textLengthMax && !value.includes('\n')) return [`${key}: ${value}`];
      return [`${key}:`, ...value.split('\n').map((line) => `  ${shorten(line, textLengthMax - 2)}`)];
    });
  out.list(0, title, items);
}

/** Cuts a text after lengthMax bytes. Three dots mark a cut text. */
export function shorten(text: string, lengthMax: number): string {
  const bytes = encodeText(text);
  return bytes.length <= lengthMax ? text : `${decodeText(bytes.subarray(0, lengthMax))}...`;
}

/** Keys in the order of their bytes. */
export function sortedKeys(map: Readonly<Record<string, unknown>> | null | undefined): readonly string[] {
  return Object.keys(map ?? {}).sort();
}

/** The status line of an object that is being deleted. Returns undefined for other objects. */
export function terminationText(metadata: KubernetesObject['metadata'], nowMs: number): string | undefined {
  if (!metadata.deletionTimestamp) return undefined;
  return `Terminating (lasts ${ageText(metadata.deletionTimestamp, nowMs)})`;
}

/** Writes the controller of the object as kind/name, if it has one. */
export function writeController(out: Description, { metadata }: KubernetesObject): void {
  const controller = metadata.ownerReferences?.find((owner) => owner.controller === true);
  if (controller) out.field(0, 'Controlled By', `${controller.kind}/${controller.name}`);
}
