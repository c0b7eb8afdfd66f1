import { expect, it } from 'vitest';
import { inEnglish } from '../../../../src/base/index.ts';
import { objectLine } from '../../../../src/editor/extension/views/tree/object-lines.ts';
import { menuWords } from '../../../../src/editor/protocol/index.ts';
import { type ContextKeys, holds, menus } from '../../../support/when-clause.ts';

const kinds = [
  ...['Pod', 'Deployment', 'ReplicaSet', 'StatefulSet', 'DaemonSet', 'Job', 'CronJob', 'Service', 'Ingress'],
  ...['NetworkPolicy', 'ConfigMap', 'PersistentVolumeClaim', 'Node', 'Application'],
];

function commandsOf(menu: string, keys: ContextKeys): readonly (string | undefined)[] {
  return (menus[menu] ?? [])
    .filter(({ when, group }) => !group?.startsWith('inline') && holds(when, keys))
    .map(({ command }) => command)
    .toSorted();
}

function inTree(kind: string, keys: ContextKeys): readonly (string | undefined)[] {
  const object = { kind, metadata: { name: 'hello' }, spec: { containers: [] } };
  const { context } = objectLine('', object as never, { text: inEnglish, reasonOf: () => undefined } as never);
  return commandsOf('view/item/context', { ...keys, view: 'drydock.cluster', viewItem: context });
}

it.each(kinds)('a %s has the same right-click menu in the tree and in the graph', (kind) => {
  for (const keys of [{}, { 'drydock.otherCluster': 'running' }]) {
    const item = { webviewId: 'drydock.graph', drydockItem: menuWords(kind).join(' ') };
    const inGraph = commandsOf('webview/context', { ...keys, ...item });
    expect([...inGraph, 'drydock.showInGraph'].toSorted()).toEqual(inTree(kind, keys));
  }
});

it('every Service and Ingress has Open in Browser, also without an address', () => {
  expect(kinds.filter((kind) => inTree(kind, {}).includes('drydock.openInBrowser'))).toEqual(['Service', 'Ingress']);
});
