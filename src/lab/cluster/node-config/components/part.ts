import { toYaml } from '../../../../formats/index.ts';
import { componentManifest } from '../../component-manifests.ts';
import { componentNames } from '../../control-planes/index.ts';
import type { ClusterAccess, NodeConfigPart } from '../types.ts';

/** The manifests of the control plane, and the programs that they start. */
export function componentsPart(cluster: ClusterAccess): NodeConfigPart {
  const manifests = componentNames.map((name) => componentManifest(name, cluster.spec.nodes));
  return {
    files: ({ isControlPlane }) =>
      (isControlPlane ? manifests : []).map((manifest) => ({
        path: `/etc/kubernetes/manifests/${manifest.metadata.name}.yaml`,
        text: toYaml(manifest),
        mode: 0o600,
      })),
    builtIn: manifests.map(({ metadata: { name }, spec }) => ({
      name,
      usedFiles: [...new Set(spec.containers[0].command.flatMap((arg) => /=(\/etc\/.*)/.exec(arg)?.[1] ?? []))],
      setBuiltIn: (isBuiltIn) => cluster.planes.holds.setBuiltIn(name, isBuiltIn),
    })),
  };
}
