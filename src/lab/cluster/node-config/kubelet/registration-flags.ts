import { labelValueErrors, qualifiedNameErrors, type Taint } from '../../../../kubernetes/api/index.ts';
import { words } from '../../../../linux/lib/index.ts';

const allowedLabels = words(`beta.kubernetes.io/arch beta.kubernetes.io/instance-type beta.kubernetes.io/os
  failure-domain.beta.kubernetes.io/region failure-domain.beta.kubernetes.io/zone kubernetes.io/arch
  kubernetes.io/hostname kubernetes.io/os node.kubernetes.io/instance-type topology.kubernetes.io/region
  topology.kubernetes.io/zone`);

const isReserved = (key: string): boolean =>
  /(?:^|\.)(?:kubernetes|k8s)\.io\//.test(key) &&
  !/(?:^|\.)(?:kubelet|node)\.kubernetes\.io\//.test(key) &&
  !allowedLabels.includes(key);

/** Parses the items of --node-labels. Throws in the kubelet's words. Kubernetes: ValidateKubeletFlags. */
export function parseNodeLabels(items: readonly string[]): Readonly<Record<string, string>> {
  const pairs = items.map((item) => {
    const [key = '', ...rest] = item.split('=');
    return [key, rest.join('=')] as const;
  });
  const reserved = pairs.map(([key]) => key).filter(isReserved);
  if (reserved.length > 0)
    throw new Error(
      `unknown 'kubernetes.io' or 'k8s.io' labels specified with --node-labels: [${reserved.sort().join(' ')}]\n--node-labels in the 'kubernetes.io' namespace must begin with an allowed prefix (kubelet.kubernetes.io, node.kubernetes.io) or be in the specifically allowed set (${allowedLabels.join(', ')})`,
    );
  const errors = pairs.flatMap(([key, value]) => [
    ...qualifiedNameErrors(key).map((error) => `'${key}' - ${error}`),
    ...labelValueErrors(value).map((error) => `'${value}' - ${error}`),
  ]);
  if (errors.length > 0) throw new Error(`invalid node labels: ${errors.join('; ')}`);
  return Object.fromEntries(pairs);
}

/** Parses KEY=VALUE:EFFECT. Throws in the kubelet's words. */
export function parseTaint(text: string): Taint {
  const [, key = '', value = '', effect = ''] = /^([^=:]*)(?:=([^=:]*))?:([^:]*)$/.exec(text) ?? [];
  if (qualifiedNameErrors(key).length + labelValueErrors(value).length > 0)
    throw new Error(`invalid taint spec: ${text}`);
  if (effect !== 'NoSchedule' && effect !== 'PreferNoSchedule' && effect !== 'NoExecute')
    throw new Error(`invalid taint effect: ${effect}, unsupported taint effect`);
  return { key, effect, ...(value && { value }) };
}
