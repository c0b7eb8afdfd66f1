import { isMap, isScalar, type YAMLMap } from 'yaml';
import { ownValue, type Translate } from '../../../base/index.ts';
import type { ManifestDocument } from '../documents/document.ts';
import { keyOf, mapsAt, pairOf, textAt, valueOf } from '../documents/nodes.ts';
import { flowOf } from '../documents/stringify.ts';
import type { Fix, TextEdit } from '../problem.ts';
import { insertField, replaceField, replaceValue } from './field-edits.ts';
import { newFieldLines, newFieldValue } from './new-field.ts';

type Changes = (document: ManifestDocument, spec: YAMLMap) => readonly TextEdit[];

/** Versions that Kubernetes has removed, whose objects need other changes than the new apiVersion. */
const changesByKind: Readonly<Record<string, Changes>> = {
  Deployment: workload,
  DaemonSet: workload,
  ReplicaSet: workload,
  StatefulSet: workload,
  Ingress: ingress,
  HorizontalPodAutoscaler: autoscaler,
};

/**
 * The changes in a manifest's spec that its new apiVersion needs. Kubernetes: the guide for deprecated API versions.
 */
export function changesForNewVersion(document: ManifestDocument, root: YAMLMap, kind: string): readonly TextEdit[] {
  const spec = valueOf(root, 'spec');
  const changes = ownValue(changesByKind, kind);
  return isMap(spec) && changes !== undefined ? changes(document, spec) : [];
}

/** The selector was optional. */
function workload(document: ManifestDocument, spec: YAMLMap): readonly TextEdit[] {
  const selector = valueOf(spec, 'selector') === undefined ? newFieldValue('selector', spec, document) : undefined;
  return selector === undefined ? [] : [insertField(document.text, spec, newFieldLines('selector', selector))];
}

/** A backend was {serviceName, servicePort}, and paths had no type. */
function ingress({ text }: ManifestDocument, spec: YAMLMap): readonly TextEdit[] {
  const edits: TextEdit[] = [];
  const key = keyOf(spec, 'backend');
  if (key !== undefined)
    edits.push(replaceValue(key, 'defaultBackend'), ...backendEdits(text, valueOf(spec, 'backend')));
  for (const rule of mapsAt(spec, 'rules')) {
    for (const path of mapsAt(rule, 'http', 'paths')) {
      edits.push(...backendEdits(text, valueOf(path, 'backend')));
      if (valueOf(path, 'pathType') !== undefined) continue;
      // Without a path it took all requests. The type Prefix needs one.
      if (keyOf(path, 'path') === undefined) edits.push(insertField(text, path, ['path: /']));
      edits.push(insertField(text, path, ['pathType: Prefix']));
    }
  }
  return edits;
}

/** The fix for a backend with serviceName and servicePort in an Ingress of v1. */
export function fixOldBackend(text: string, backend: YAMLMap, translate: Translate): Fix | undefined {
  const edits = backendEdits(text, backend);
  const title = translate('Change to {0}', 'service.name, service.port');
  // Without a port, 80 is a guess.
  return edits.length === 0 ? undefined : { title, edits, isManual: keyOf(backend, 'servicePort') === undefined };
}

function backendEdits(text: string, backend: unknown): readonly TextEdit[] {
  if (!isMap(backend) || keyOf(backend, 'service') !== undefined) return [];
  const [namePair, portPair] = [pairOf(backend, 'serviceName'), pairOf(backend, 'servicePort')];
  if (!isScalar(namePair?.value) || (portPair !== undefined && !isScalar(portPair.value))) return [];
  const name = `name: ${flowOf(String(namePair.value.value))}`;
  const portValue = textAt(backend, 'servicePort') ?? '80';
  const port = /^\d+$/.test(portValue) ? `number: ${portValue}` : `name: ${flowOf(portValue)}`;
  if (backend.items.length > (portPair === undefined ? 1 : 2)) return [];
  // Each field is rewritten in its place, so that its comment stays.
  return backend.items.map((pair, index) => {
    const portLines = backend.flow ? [`port: {${port}}`] : ['port:', `  ${port}`];
    const lines = pair === portPair ? portLines : [name, ...(portPair === undefined ? portLines : [])];
    const [isFirst, isLast] = [index === 0, index === backend.items.length - 1];
    if (backend.flow)
      return replaceField(text, pair, [`${isFirst ? 'service: {' : ''}${lines.join(', ')}${isLast ? '}' : ''}`]);
    const [first = '', ...below] = lines.map((line) => `  ${line}`);
    return replaceField(text, pair, isFirst ? ['service:', first, ...below] : [first, ...below]);
  });
}

/** A metric's target was {targetAverageUtilization} or {targetAverageValue}. */
function autoscaler({ text }: ManifestDocument, spec: YAMLMap): readonly TextEdit[] {
  return mapsAt(spec, 'metrics').flatMap((metric): readonly TextEdit[] => {
    const resource = valueOf(metric, 'resource');
    if (!isMap(resource)) return [];
    const target = [
      ['targetAverageUtilization', 'Utilization', 'averageUtilization'],
      ['targetAverageValue', 'AverageValue', 'averageValue'],
    ] as const;
    return target.flatMap(([old, type, field]) => {
      const pair = pairOf(resource, old);
      return pair === undefined
        ? []
        : [replaceField(text, pair, [`target: {type: ${type}, ${field}: ${scalarText(pair.value)}}`])];
    });
  });
}

const scalarText = (node: unknown) => (isScalar(node) ? String(node.value) : '');
