import { expect, it } from 'vitest';
import { parseCheck } from '../../../src/editor/lessons/parse-check.ts';
import { parsePlaces } from '../../../src/editor/lessons/place.ts';

const read = (fields: string) =>
  parseCheck(parsePlaces(`{id: a, namespace: kube-system, ${fields}}`, 'lesson.yaml'), 'own', String);

it.each([
  ['absent: pods/kube-proxy-node-2', 'pods: k8s-app=kube-proxy, node: node-2, ready: 0'],
  ['object: pods/kube-proxy-node-2', 'pods: k8s-app=kube-proxy, node: node-2, ready: 1'],
  ['absent: pods/coredns-node-1', 'pods: k8s-app=kube-dns, ready: 0'],
])('reads the check "%s" of an earlier release', (former, present) => {
  expect(read(former)).toEqual(read(present));
});
