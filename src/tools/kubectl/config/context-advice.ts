import type { Translate } from '../../../base/index.ts';
import { isLabCluster, type LoadedKubeconfig } from '../../shared/index.ts';

/**
 * Tutorials make contexts for their own cluster, such as `kubernetes` or `minikube`. If a lab's kubeconfig lacks the
 * cluster of a context, this says so, with the commands that fix it and that lead back. Otherwise undefined.
 */
export function unknownClusterAdvice(
  { merged }: LoadedKubeconfig,
  contextName: string,
  t: Translate,
): string | undefined {
  const { clusters, contexts } = merged;
  const wanted = contexts.find(({ name }) => name === contextName)?.context?.cluster;
  const lab = clusters.find(({ name, cluster }) => isLabCluster(name, cluster?.server ?? ''))?.name;
  if (wanted === undefined || lab === undefined || clusters.some(({ name }) => name === wanted)) return undefined;
  const argument = /^[\p{L}\d_@.:/-]+$/u.test(contextName) ? contextName : 'NAME';
  return [
    wanted === ''
      ? t('The context "{0}" names no cluster. The lab\'s cluster is "{1}".', contextName, lab)
      : t(
          'The context "{0}" names the cluster "{1}", which is not in the kubeconfig. The lab\'s cluster is "{2}".',
          contextName,
          wanted,
          lab,
        ),
    t('To fix it:  kubectl config set-context {0} --cluster={1}', argument, lab),
    ...(contexts.some(({ name }) => name === lab) ? [t('To go back: kubectl config use-context {0}', lab)] : []),
  ].join('\n');
}

/** A line to append to the error if a lab's kubeconfig lacks the context of minikube or kind. Otherwise empty. */
export function missingContextHint({ merged }: LoadedKubeconfig, contextName: string, t: Translate): string {
  if (contextName !== 'minikube' && !contextName.startsWith('kind-')) return '';
  const lab = merged.clusters.find(({ name, cluster }) => isLabCluster(name, cluster?.server ?? ''))?.name;
  if (lab === undefined || !merged.contexts.some(({ name }) => name === lab)) return '';
  return t('\nhint: The lab\'s context is "{0}". Use it in place of your tutorial\'s.', lab);
}
