import path from 'node:path';
import {
  contextCluster,
  clusterServer,
  isLabServer,
  type Kubeconfig,
  labEntryName,
  labUserName,
  mergeKubeconfigFiles,
  parseKubeconfig,
  readLabAuthority,
  readOrBackUpKubeconfig,
  renameAside,
  saveLabEntries,
  writeKubeconfigFile,
} from '../../../../tools/shared/index.ts';
import {
  type ClusterCredentials,
  inNamespace,
  labKubeconfigText,
  parseCredentials,
  readKubeconfigText,
} from '../../cluster/connection/kubeconfig.ts';

/** The files of a lesson's KUBECONFIG, in their order. The last one is in the second lab's folder, and may be missing. */
export type LessonKubeconfigs = readonly [own: string, lab: string, second: string];

/** What a window adds when it prepares a lesson's kubeconfig. */
export interface LessonContextOptions {
  /** Those of the running lab. Default: those in its kubeconfig, which other programs may have changed. */
  readonly credentials?: ClusterCredentials;
  /** Is told the context that led to another cluster. */
  onSwitch?(from: string): void;
  /** Is told where the copy of a damaged file is. */
  onDamage?(copy: string): void;
}

/**
 * Makes the current context, and the one named drydock, lead to a lab. The learner's users and namespaces there stay, and
 * no entry is deleted. The result is in the lesson's own file, so a switch outside the lesson does not reach it.
 */
export async function pinLessonContext(
  [ownFile, labFile, secondFile]: LessonKubeconfigs,
  namespace: string,
  { credentials, onSwitch, onDamage }: LessonContextOptions,
): Promise<void> {
  if (credentials !== undefined) await restoreLabEntries(labFile, credentials, onDamage);
  const labText = await readKubeconfigText(labFile);
  const { certificateAuthority, server } = credentials ?? parseCredentials(labText);
  const authorities = [certificateAuthority, readLabAuthority(path.dirname(secondFile))];
  const others = [
    { path: labFile, config: parseKubeconfig(labText) },
    {
      path: secondFile,
      config: await readKubeconfigText(secondFile)
        .then(parseKubeconfig)
        .catch(() => undefined),
    },
  ];
  const saved = readOrBackUpKubeconfig(ownFile, onDamage, 'ignore');
  let own = saved ?? parseKubeconfig(inNamespace(labText, namespace));
  const merged = (): Kubeconfig => mergeKubeconfigFiles([{ path: ownFile, config: own }, ...others], path);
  // A CA's file is not read: its path may be one of the terminal. Nothing else listens at the running lab's address.
  const leadsToLab = (context: string): boolean => {
    const target = clusterServer(contextCluster(merged(), context));
    return target.url === server || isLabServer(target, authorities);
  };

  const current = own['current-context'];
  const staysCurrent = current !== '' && leadsToLab(current);
  const wasForeign = !staysCurrent && contextCluster(merged()) !== undefined;
  // These would hide the lab's entries, because the first file counts.
  own = renameAside(renameAside(own, 'cluster', labEntryName), 'user', labUserName);
  if (!leadsToLab(labEntryName)) own = renameAside(own, 'context', labEntryName);
  if (!own.contexts.some(({ name }) => name === labEntryName)) {
    const context = { cluster: labEntryName, user: labUserName, namespace };
    own = { ...own, contexts: [...own.contexts, { name: labEntryName, context }] };
  }
  if (!staysCurrent) own = { ...own, 'current-context': labEntryName };
  if (!leadsToLab(own['current-context'])) throw new Error(`${labFile} names no lab`);
  if (own !== saved) await writeKubeconfigFile(ownFile, own, 'ignore');
  if (wasForeign) onSwitch?.(current);
}

/** Writes the lab's cluster and user again if a program has removed or replaced them. */
async function restoreLabEntries(
  file: string,
  credentials: ClusterCredentials,
  onDamage: LessonContextOptions['onDamage'],
): Promise<void> {
  const text = labKubeconfigText(credentials);
  const config = readOrBackUpKubeconfig(file, onDamage);
  if (config === undefined) return writeKubeconfigFile(file, parseKubeconfig(text));
  const server = clusterServer(config.clusters.find(({ name }) => name === labEntryName)?.cluster);
  const isLab = server.url === credentials.server && isLabServer(server, [credentials.certificateAuthority]);
  if (!isLab || !config.users.some(({ name }) => name === labUserName)) await saveLabEntries(file, text);
}
