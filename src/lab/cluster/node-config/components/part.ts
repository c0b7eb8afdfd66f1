import { toYaml } from '../../../../formats/index.ts';
import { componentManifest } from '../../component-manifests.ts';
import { type ComponentName, componentNames } from '../../control-planes/index.ts';
import { dataFolderFile } from '../etcd/data-folder.ts';
import type { ClusterAccess, NodeConfigPart, NodeFile } from '../types.ts';
import { apiServer } from './api-server.ts';
import { controllerManager, scheduler } from './leading.ts';
import { componentProgram } from './program.ts';

/** The manifests of the control plane, and the programs that they start. */
export function componentsPart(cluster: ClusterAccess): NodeConfigPart {
  const manifests = componentNames.map((name) => componentManifest(name, cluster.spec.nodes));
  return {
    files: ({ isControlPlane }) => (isControlPlane ? componentNames.map((name) => manifestFile(cluster, name)) : []),
    programs: (node) =>
      new Map(
        [apiServer, controllerManager, scheduler].map((each) => [each.name, componentProgram(cluster, node, each)]),
      ),
    builtIn: manifests.map(({ metadata: { name }, spec }) => ({
      name,
      usedFiles: [
        ...new Set(spec.containers[0].command.flatMap((arg) => /=(\/etc\/.*)/.exec(arg)?.[1] ?? [])),
        ...(name === 'etcd' ? [dataFolderFile.path] : []),
      ],
      needsContainer: cluster.emptyMachines !== undefined,
      setBuiltIn: (isBuiltIn) => cluster.planes.holds.setBuiltIn(name, isBuiltIn),
    })),
  };
}

/** The default manifest of a component. */
export function manifestFile({ spec, emptyMachines }: ClusterAccess, name: ComponentName): NodeFile {
  const text = toYaml(componentManifest(name, spec.nodes, emptyMachines?.podSubnet));
  return { path: `/etc/kubernetes/manifests/${name}.yaml`, text, mode: 0o600 };
}
