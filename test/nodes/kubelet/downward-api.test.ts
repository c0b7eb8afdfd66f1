import { expect, it } from 'vitest';
import type { Pod } from '../../../src/kubernetes/api/index.ts';
import { podField } from '../../../src/nodes/kubelet/pod/downward-api.ts';

it('a label or annotation that the pod lacks is empty, whatever its name', () => {
  const pod = { metadata: { labels: { app: 'web' }, annotations: {} }, spec: {} } as unknown as Pod;
  const paths = ["labels['app']", "labels['tier']", "labels['constructor']", "annotations['toString']"];
  expect(paths.map((path) => podField(pod, `metadata.${path}`))).toEqual(['web', '', '', '']);
});
