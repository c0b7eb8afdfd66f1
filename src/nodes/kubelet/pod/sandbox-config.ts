import type { Pod } from '../../../kubernetes/api/index.ts';
import type { PodSandboxConfig } from '../../containers/index.ts';
import { sysctlsOf } from './security-context.ts';

/** How pods on the node resolve names. */
export interface DnsSettings {
  /** The IP of the cluster DNS's Service. Several are separated by spaces. Empty: pods use the node's resolver. */
  readonly clusterDns: string;
  readonly clusterDomain: string;
  /** The lines of the node's own /etc/resolv.conf, for dnsPolicy Default. */
  readonly nodeResolvConf: readonly string[];
}

/** The DNS settings of the lab's nodes. */
export const defaultDns: DnsSettings = {
  clusterDns: '10.96.0.10',
  clusterDomain: 'cluster.local',
  nodeResolvConf: ['nameserver 172.18.0.1'],
};

/** True if a pod asks for the cluster's DNS. */
export function wantsClusterDns({ spec: { dnsPolicy = 'ClusterFirst', hostNetwork } }: Pod): boolean {
  return (dnsPolicy === 'ClusterFirst' && !hostNetwork) || dnsPolicy === 'ClusterFirstWithHostNet';
}

/** Makes the runtime's config of a pod's sandbox. Kubernetes: kuberuntime_sandbox.go, generatePodSandboxConfig. */
export function podSandboxConfig(pod: Pod, nodeName: string, dns: DnsSettings): PodSandboxConfig {
  const { metadata, spec } = pod;
  const hostNetwork = spec.hostNetwork ?? false;
  const hostname = (spec.hostname || metadata.name).slice(0, 63).replace(/[-.]+$/, '');
  const fullName =
    spec.subdomain && !hostNetwork
      ? `${hostname}.${spec.subdomain}.${metadata.namespace}.svc.${dns.clusterDomain}`
      : undefined;
  return {
    namespace: metadata.namespace ?? '',
    name: metadata.name,
    uid: metadata.uid,
    hostname: hostNetwork ? nodeName : (spec.setHostnameAsFQDN === true && fullName) || hostname,
    ...(fullName === undefined ? {} : { fullName }),
    hostNetwork,
    ...(spec.securityContext?.sysctls === undefined ? {} : { sysctls: Object.fromEntries(sysctlsOf(pod)) }),
    ...(spec.shareProcessNamespace === true ? { sharesProcesses: true } : {}),
    ...(spec.hostPID === true ? { hostPid: true } : {}),
    labels: metadata.labels ?? {},
    dnsSearches: dnsLines(pod, dns),
    hostAliases: (spec.hostAliases ?? []).map(({ ip, hostnames }) => ({ ip, hostnames: hostnames ?? [] })),
    portMappings: [...(spec.initContainers ?? []), ...spec.containers].flatMap((container) =>
      (container.ports ?? []).flatMap(({ hostIP, hostPort, containerPort, protocol = 'TCP' }) =>
        hostPort ? [{ hostIp: hostIP || undefined, hostPort, containerPort, protocol }] : [],
      ),
    ),
  };
}

/**
 * The lines of the pod's /etc/resolv.conf. Empty: the runtime uses the cluster's default.
 * Kubernetes: kubelet/network/dns, GetPodDNS.
 */
function dnsLines(pod: Pod, dns: DnsSettings): readonly string[] {
  const { dnsPolicy, dnsConfig } = pod.spec;
  const { clusterDns, clusterDomain } = dns;
  const usesCluster = wantsClusterDns(pod) && clusterDns !== '';
  const isDefault = clusterDns === defaultDns.clusterDns && clusterDomain === defaultDns.clusterDomain;
  if (usesCluster && isDefault && dnsConfig === undefined) return [];
  const own = [
    ...(dnsConfig?.nameservers ?? []).map((nameserver) => `nameserver ${nameserver}`),
    ...(dnsConfig?.searches ?? []).map((search) => `search ${search}`),
    ...(dnsConfig?.options ?? []).map(({ name, value }) => `options ${name}${value === undefined ? '' : `:${value}`}`),
  ];
  if (dnsPolicy === 'None') return own;
  if (!usesCluster) return [...dns.nodeResolvConf, ...own];
  const hasNdots = dnsConfig?.options?.some((option) => option.name === 'ndots') === true;
  return [
    `nameserver ${clusterDns}`,
    ...(clusterDomain === ''
      ? []
      : [`search ${pod.metadata.namespace}.svc.${clusterDomain} svc.${clusterDomain} ${clusterDomain}`]),
    ...(hasNdots ? [] : ['options ndots:5']),
    ...own,
  ];
}
