// Kubernetes: cmd/kubeadm/app/preflight/checks.go.
import type { ConfiguredNode } from '../types.ts';
import { exists } from './config-lines.ts';
import { enabledLinkOf } from './default-files.ts';
import { ipForward } from './node-kernel.ts';

/** One of kubeadm's checks. */
export interface PreflightCheck {
  /** As --ignore-preflight-errors takes it. */
  readonly name: string;
  readonly fails: boolean;
  readonly message: string;
  /** If true, kubeadm prints it and goes on. */
  readonly isWarning?: boolean;
}

/** What init and join check of the operating system, in their order. kubeadm no longer checks the bridge settings. */
export function machineChecks({ os, files }: ConfiguredNode): readonly PreflightCheck[] {
  const runtimeProblem = os.runtimeProblem();
  return [
    {
      name: 'CRI',
      fails: runtimeProblem !== undefined,
      message: `could not connect to the container runtime: failed to create new CRI runtime service: ${runtimeProblem}`,
    },
    {
      name: 'FileContent--proc-sys-net-ipv4-ip_forward',
      fails: os.kernel.sysctls.get(ipForward) !== '1',
      message: '/proc/sys/net/ipv4/ip_forward contents are not set to 1',
    },
    {
      name: 'Swap',
      isWarning: true,
      fails: os.kernel.swaps.size > 0,
      message:
        'swap is supported for cgroup v2 only. The kubelet must be properly configured to use swap. Please refer to https://kubernetes.io/docs/concepts/architecture/nodes/#swap-memory, or disable swap on the node',
    },
    {
      name: 'Service-Kubelet',
      isWarning: true,
      fails: !exists(files, enabledLinkOf('kubelet')),
      message: "kubelet service is not enabled, please run 'systemctl enable kubelet.service'",
    },
  ];
}
