import { isPodTerminal, isSystemNamespace, type KubernetesObject, type Pod } from '../../../kubernetes/api/index.ts';
import { quorumReason, stateOf, viewedResources } from '../../../kubernetes/health/index.ts';
import { say, sayAll } from '../ui/translate-health.ts';
import { controlPlaneLines, membersOf } from './control-plane-lines.ts';
import { clusterFolders, customFolders, namespaceFolders } from './kind-folders.ts';
import { objectLine, objectLines, paged, sortByName } from './object-lines.ts';
import { clusterLine, gapText, namespacesOf, scopeLines } from './other-cluster-lines.ts';
import { objectsOf, section, type TreeEntry, type TreeSource, type TreeTarget, watchedResource } from './tree-entry.ts';

/** The lines below an entry. Undefined: the top lines. */
export function treeChildren(target: TreeTarget | undefined, id: string, source: TreeSource): readonly TreeEntry[] {
  switch (target?.kind) {
    case undefined:
      return topLevel(source);
    case 'controlPlane':
      return controlPlaneLines(source);
    case 'nodes':
      return nodes(source);
    case 'node':
      return objectLines(id, sortByName(podsOf(source, (pod) => pod.spec?.nodeName === target.name)), source, true);
    case 'namespaces':
      return namespaces(source);
    case 'namespace':
      return namespaceFolders(target.name, source);
    case 'customKinds':
      return customFolders(target.namespace, source);
    case 'clusterScoped':
      return clusterFolders(source);
    case 'objects': {
      const objects = [...(source.objects(target.resource) ?? [])].filter(
        (object) => target.namespace === undefined || object.metadata.namespace === target.namespace,
      );
      return [
        ...scopeLines(id, target.resource, source),
        ...objectLines(id, sortByName(objects), source, false, target.resource),
      ];
    }
  }
}

function topLevel(source: TreeSource): readonly TreeEntry[] {
  const { text } = source;
  const nodeList = [...objectsOf(source, '', 'Node')];
  const readyCount = nodeList.filter((node) => stateOf(node, 'Node').text.startsWith('Ready')).length;
  const trouble = quorumReason(membersOf(source));
  const about = trouble === undefined ? source.version : say(trouble.short, text);
  return [
    source.other
      ? clusterLine(source.other, source)
      : {
          ...section('controlPlane', text('Control plane'), about, { kind: 'controlPlane' }, 'collapsed'),
          ...(trouble && { icon: trouble.health, tooltip: sayAll(trouble, text) }),
        },
    section(
      'nodes',
      text('Nodes'),
      gapText(watchedResource(source, '', 'Node'), source) ??
        (nodeList.length === 0 ? '' : text('{0}/{1} ready', readyCount, nodeList.length)),
      { kind: 'nodes' },
      source.other === undefined ? 'expanded' : 'collapsed',
    ),
    section('namespaces', text('Namespaces'), '', { kind: 'namespaces' }, 'expanded'),
    section('clusterScoped', text('Cluster-wide'), '', { kind: 'clusterScoped' }, 'collapsed'),
  ];
}

function nodes(source: TreeSource): readonly TreeEntry[] {
  // Finished pods are listed below their node, but not counted: they take no room there.
  const podCounts = new Map<string, number>();
  for (const pod of podsOf(source))
    if (pod.spec?.nodeName !== undefined)
      podCounts.set(pod.spec.nodeName, (podCounts.get(pod.spec.nodeName) ?? 0) + (isPodTerminal(pod) ? 0 : 1));
  const lines = paged('nodes', sortByName([...objectsOf(source, '', 'Node')]), source, (node): TreeEntry => {
    const entry = objectLine('node', node, source);
    const count = podCounts.get(node.metadata.name) ?? 0;
    const description = `${entry.description} · ${count === 1 ? source.text('1 pod') : source.text('{0} pods', count)}`;
    return {
      ...entry,
      icon: entry.icon === 'ok' ? 'node' : entry.icon,
      description,
      accessibleLabel: `${node.metadata.name} ${description}`,
      expandable: podCounts.has(node.metadata.name) ? 'collapsed' : 'no',
      target: { kind: 'node', name: node.metadata.name },
    };
  });
  const waiting = podsOf(source, (pod) => pod.spec?.nodeName === undefined || pod.spec.nodeName === '');
  return [...lines, ...objectLines('unscheduled', sortByName(waiting), source, true)];
}

function namespaces(source: TreeSource): readonly TreeEntry[] {
  const { other } = source;
  const all =
    other?.namespace !== undefined
      ? namespacesOf([other.namespace])
      : other?.gapOf(viewedResources.Namespace) === 'forbidden'
        ? namespacesOf(podsOf(source).map(({ metadata }) => metadata.namespace ?? ''))
        : [...objectsOf(source, '', 'Namespace')];
  const isSystem = (object: KubernetesObject) => isSystemNamespace(object.metadata.name);
  const sorted = [...sortByName(all.filter((object) => !isSystem(object))), ...sortByName(all.filter(isSystem))];
  const lines = paged('namespaces', sorted, source, (namespace): TreeEntry => {
    // VS Code remembers by id that a line was closed. The only namespace should be open.
    const entry = objectLine(other?.namespace === undefined ? 'namespace' : 'only', namespace, source);
    const description = entry.icon === 'ok' ? '' : entry.description;
    return {
      ...entry,
      icon: entry.icon === 'warning' ? entry.icon : 'namespace',
      description,
      accessibleLabel: `${source.text('Namespace')} ${namespace.metadata.name} ${description}`.trim(),
      expandable: namespace.metadata.name === (other?.namespace ?? 'default') ? 'expanded' : 'collapsed',
      target: { kind: 'namespace', name: namespace.metadata.name },
    };
  });
  return other?.namespace === undefined ? lines : [...lines, ...scopeLines('namespaces', undefined, source)];
}

function podsOf(source: TreeSource, matches = (_: Pod) => true): Pod[] {
  const pods: Pod[] = [];
  for (const pod of objectsOf(source, '', 'Pod')) if (matches(pod as Pod)) pods.push(pod as Pod);
  return pods;
}
