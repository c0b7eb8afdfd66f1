import { isMap } from 'yaml';
import type { Translate } from '../../../base/index.ts';
import { isBlockScalar, lastNodeOf } from '../documents/nodes.ts';
import { stringifyObject } from '../documents/stringify.ts';
import type { KnownManifest } from '../links/neighbourhood.ts';
import type { Fix } from '../problem.ts';

/** Adds the Service that a StatefulSet names, as the next document. JSON has no next document, so it gets no fix. */
export function addHeadlessService(
  { document, facts }: KnownManifest,
  name: string,
  translate: Translate,
): Fix | undefined {
  const { text, yaml } = document;
  // `pods` has the labels of the template, and then those of the selector. The Service takes the selector's.
  const labels = facts.pods.findLast((pod) => pod.labels.size > 0)?.labels;
  if (labels === undefined || (isMap(yaml.contents) && yaml.contents.flow)) return undefined;
  if (!text.endsWith('\n') && isBlockScalar(lastNodeOf(yaml.contents))) return undefined; // it would gain a line break
  const service = stringifyObject({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name, namespace: facts.namespace },
    spec: { clusterIP: 'None', selector: Object.fromEntries(labels) },
  });
  const newText = `${text.endsWith('\n') ? '' : '\n'}---\n${service}`;
  return {
    title: translate('Add the headless Service {0}', name),
    edits: [{ range: { start: text.length, end: text.length }, newText }],
  };
}
