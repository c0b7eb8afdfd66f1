import { say } from '../../../../base/index.ts';
import { isPodTerminal, isSystemNamespace, type KubernetesObject, type Pod } from '../../../../kubernetes/api/index.ts';
import { quorumReason, stateOf, viewedResources } from '../../../../why/index.ts';
import { sayAll } from '../../ui/translate-health.ts';
import { controlPlaneLines, hasApiOutage, membersOf } from './control-plane-lines.ts';
import { clusterFolders, customFolders, namespaceFolders, objectsInFolder } from './kind-folders.ts';
import { objectLine, objectLines, paged, sortByName } from './object-lines.ts';
import { clusterLine, gapText, namespacesOf, scopeLines } from './other-cluster-lines.ts';
import { releaseContents, releaseLines, releaseSecretLines, releasesFolder } from './release-lines.ts';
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
      return [...releasesFolder(target.name, source), ...namespaceFolders(target.name, source)];
    case 'releases':
      return releaseLines(id, target.namespace, source);
    case 'release':
      return releaseContents(id, target.release, source);
    case 'releaseSecrets':
      return releaseSecretLines(id, target.release, source);
    case 'customKinds':
      return customFolders(target.namespace, source);
    case 'clusterScoped':
      return clusterFolders(source);
    case 'objects': {
      const objects = objectsInFolder(target.resource, target.namespace, source);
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
  const trouble = source.mayBeComponent
    ? undefined
    : (source.reasons.find(({ down }) => down?.some((part) => part !== 'kubelet')) ?? quorumReason(membersOf(source)));
  const isDown = hasApiOutage(source);
  const about = isDown ? text('API server down') : trouble === undefined ? source.version : say(trouble.short, text);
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
  const podCounts = new Map<string, { own: number; system: number }>();
  for (const pod of podsOf(source)) {
    if (pod.spec?.nodeName === undefined) continue;
    const counts = podCounts.get(pod.spec.nodeName) ?? { own: 0, system: 0 };
    podCounts.set(pod.spec.nodeName, counts);
    if (!isPodTerminal(pod)) counts[isSystemNamespace(pod.metadata.namespace ?? '') ? 'system' : 'own']++;
  }
  const lines = paged('nodes', sortByName([...objectsOf(source, '', 'Node')]), source, (node): TreeEntry => {
    const entry = objectLine('node', node, source);
    const { own = 0, system = 0 } = podCounts.get(node.metadata.name) ?? {};
    const ownText = own === 1 ? source.text('1 pod') : source.text('{0} pods', own);
    const systemText = system === 0 ? '' : ` ${source.text('+{0} for Kubernetes', system)}`;
    const description = `${entry.description} · ${ownText}${systemText}`;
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
    const { name } = namespace.metadata;
    // VS Code remembers by id that a line was closed. The only namespace, or a lesson's, should be open.
    const isOpened =
      other === undefined
        ? name !== 'default' && source.lessonNamespaces?.includes(name) === true
        : other.namespace !== undefined;
    const entry = objectLine(isOpened ? 'opened' : 'namespace', namespace, source);
    // Otherwise a collapsed namespace would hide what is wrong in it.
    const trouble = source.reasons.find(({ health, object }) => health !== 'none' && object.namespace === name);
    const state = entry.icon === 'ok' ? '' : entry.description;
    const description = state === '' && trouble !== undefined ? say(trouble.short, source.text) : state;
    return {
      ...entry,
      icon: entry.icon === 'warning' ? entry.icon : (trouble?.health ?? 'namespace'),
      description,
      accessibleLabel: `${source.text('Namespace')} ${name} ${description}`.trim(),
      expandable: isOpened || name === 'default' ? 'expanded' : 'collapsed',
      target: { kind: 'namespace', name },
    };
  });
  return other?.namespace === undefined ? lines : [...lines, ...scopeLines('namespaces', undefined, source)];
}

function podsOf(source: TreeSource, matches = (_: Pod) => true): Pod[] {
  const pods: Pod[] = [];
  for (const pod of objectsOf(source, '', 'Pod')) if (matches(pod as Pod)) pods.push(pod as Pod);
  return pods;
}
