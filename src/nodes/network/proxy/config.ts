import { readYaml } from '../../../formats/index.ts';
import { type Difference, messageOf, objectDifferences } from '../../../base/index.ts';
import { type Scheduler, schedulers } from './ipvs-schedulers.ts';

const modes = ['iptables', 'ipvs', 'nftables', 'userspace'] as const;

/** The settings of kube-proxy that have an effect in the lab. */
export interface ProxyConfig {
  readonly mode: (typeof modes)[number];
  readonly scheduler: Scheduler;
}

/** What empty settings mean. */
export const defaultProxyConfig: ProxyConfig = { mode: 'iptables', scheduler: 'rr' };

/** The file config.conf of a new cluster. Kubernetes: kubeadm's add-on kube-proxy. */
export const defaultProxyConfigText = `apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
# In this lab, only mode and scheduler have an effect, and at once. kube-proxy needs no restart.
# iptables (the default), ipvs, nftables, or userspace (which Kubernetes 1.26 removed)
mode: ""
ipvs:
  # rr (the default), wrr, lc, wlc, sh, dh, sed or nq
  scheduler: ""
  # MetalLB asks for true. The lab needs no ARP, so both values work.
  strictARP: false
`;

/** Reads a KubeProxyConfiguration. Returns the settings, or what is wrong with them. */
export function parseProxyConfig(text: string): ProxyConfig | { readonly problem: string } {
  if (text === defaultProxyConfigText) return defaultProxyConfig; // a cluster starts without running the parser
  let file: { readonly mode?: unknown; readonly ipvs?: { readonly scheduler?: unknown } };
  try {
    file = (readYaml(text) ?? {}) as typeof file;
  } catch (error) {
    return { problem: messageOf(error) };
  }
  if (typeof file !== 'object' || Array.isArray(file)) return { problem: 'it must have fields, such as "mode: ipvs"' };
  const names = Object.keys(schedulers) as Scheduler[];
  const mode = modes.find((each) => each === (file.mode || defaultProxyConfig.mode));
  const scheduler = names.find((each) => each === (file.ipvs?.scheduler || defaultProxyConfig.scheduler));
  if (mode === undefined) return unsupported('mode', file.mode, modes);
  if (scheduler === undefined) return unsupported('ipvs.scheduler', file.ipvs?.scheduler, names);
  return { mode, scheduler };
}

/** Where a real kube-proxy would differ. Empty for a file that `parseProxyConfig` refuses. */
export function proxyConfigDifferences(text: string): readonly Difference[] {
  const config = parseProxyConfig(text);
  if ('problem' in config) return [];
  const { ipvs, ...others } = (readYaml(text) ?? {}) as { readonly ipvs?: unknown };
  const ofIpvs = typeof ipvs === 'object' ? Object.keys(ipvs ?? {}) : [];
  const ignored = [...Object.keys(others), ...ofIpvs.map((key) => `ipvs.${key}`)].filter(
    (field) => !['apiVersion', 'kind', 'mode', 'ipvs.scheduler', 'ipvs.strictARP'].includes(field),
  );
  return [
    ...(config.mode === 'userspace' ? [objectDifferences.userspaceProxy()] : []),
    ...(ignored.length > 0 ? [objectDifferences.proxySettings(ignored.join(', '))] : []),
  ];
}

function unsupported(field: string, value: unknown, supported: readonly string[]) {
  const shown = typeof value === 'object' ? 'not a word' : `"${String(value).slice(0, 40)}"`;
  return { problem: `${field}: Unsupported value: ${shown}: supported values: "${supported.join('", "')}"` };
}
