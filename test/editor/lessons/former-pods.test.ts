import { expect, it } from 'vitest';
import { type CheckOf, type ClusterView, evaluateCheck, loadCel } from '../../../src/editor/lessons/index.ts';
import { selectedPods } from '../../../src/editor/lessons/checks/shared/container-check.ts';
import { parseCheck } from '../../../src/editor/lessons/parse/parse-check.ts';
import { parsePlaces } from '../../../src/editor/lessons/place.ts';
import { listRequests } from '../../../src/editor/lessons/checks/request.ts';

await loadCel();
const namespace = 'kube-system';
const read = (fields: string) => parseCheck(parsePlaces(`{id: a, ${fields}}`, 'lesson.yaml'), namespace, String);

const pod = (name: string, nodeName: string, ready = 'True', state = 'running') => ({
  metadata: { name, namespace },
  spec: { nodeName },
  status: { conditions: [{ type: 'Ready', status: ready }], containerStatuses: [{ state: { [state]: {} } }] },
});
const pods = [
  pod('kube-proxy-bbbbb', 'node-1', 'False', 'waiting'),
  pod('kube-proxy-ccccc', 'node-2'),
  pod('kube-proxy-ddddd', 'node-3', 'False'),
  pod('coredns-5d78c9869d-bbbbb', 'node-1', 'False'),
  pod('coredns-5d78c9869d-ccccc', 'node-2'),
];
const involvedObject = { kind: 'Pod', name: 'kube-proxy-zzzzz', namespace };
const events = [{ metadata: {}, involvedObject, reason: 'Killing', source: { host: 'node-2' } }];
const view = {
  list: ({ resource }: { resource: string }) => (resource === 'pods' ? pods : events),
  written: () => 'kube-proxy-ccccc',
} as unknown as ClusterView;

it.each([
  ['object: pods/NAME', [2, 3]],
  ['object: pods/NAME, equals: {spec.nodeName: node-2, metadata.name: NAME}', [2]],
  ['absent: pods/NAME', [1]],
  ['condition: Ready, of: pods/NAME', [2]],
  ['condition: Ready, of: pods/NAME, status: "False"', [3]],
  [`cel: "object.spec.nodeName == 'node-2'", of: pods/NAME`, [2]],
  [`cel: "objects.exists(p, p.metadata.name == 'NAME')", of: pods`, [2, 3]],
  ['cel: "size(others) == 1", of: pods, with: pods/NAME', [2, 3]],
  ['answer: pods/NAME, path: metadata.name', [2]],
  ['answer: pods, is: NAME', [2]],
  ['event: Killing, about: pods/NAME', [2]],
  ['order: [Killing], about: pods/NAME', [2]],
  ['condition: Ready, of: pods/coredns-node-NUMBER', [1]],
])('the check "%s" finds the pods of the nodes %j by their former names', (fields, nodes) => {
  const passes = (node: number): boolean => {
    const check = read(fields.replaceAll('NAME', `kube-proxy-node-${node}`).replace('NUMBER', String(node)));
    return evaluateCheck(check, view, { seen: {}, logLines: {} }).passed;
  };
  expect([1, 2, 3].filter(passes)).toEqual(nodes);
});

it("runs a command in today's pod", () => {
  const check = read('exec: hostname, pod: kube-proxy-node-2, contains: node') as CheckOf<'exec'>;
  expect(selectedPods(check, view)).toEqual([pods[1]]);
});

it("counts a request for today's pod, and none for another node's", async () => {
  const traces = pods.map(({ metadata }) => ({ spec: { ...metadata, resource: 'pods' } }));
  const resource = ({ kind }: { kind: string }) => ({ list: async () => ({ items: kind === 'Pod' ? pods : traces }) });
  const check = read('request: {name: kube-proxy-node-2}') as CheckOf<'request'>;
  expect(await listRequests({ resource } as never, check)).toEqual([traces[1]]);
});
