import { ownValue } from '../../base/index.ts';
import type { Program } from '../../linux/kernel/index.ts';
import { lazyProgram } from '../../linux/lib/index.ts';

const loaders: Readonly<Record<string, () => Promise<Program>>> = {
  'add-on-placeholder': async () => (await import('./placeholder.ts')).addOnPlaceholder,
  argocd: async () => (await import('./argo-cd/cli.ts')).argoCdCli,
  'argocd-application-controller': async () => (await import('./needs-pod.ts')).needsPod,
  'argocd-server': async () => (await import('./needs-pod.ts')).needsPod,
  'calico-install': async () => (await import('./network-plugins/calico.ts')).calicoInstall,
  'calico-node': async () => (await import('./network-plugins/calico.ts')).calicoNode,
  flanneld: async () => (await import('./network-plugins/flanneld.ts')).flanneld,
  'tigera-operator': async () => (await import('./network-plugins/tigera-operator.ts')).tigeraOperator,
  grafana: async () => (await import('./grafana/grafana.ts')).grafana,
  'k8s-sidecar': async () => (await import('./k8s-sidecar/sidecar.ts')).sidecar,
  'kube-webhook-certgen': async () => (await import('./certgen/certgen.ts')).certgen,
  'metallb-controller': async () => (await import('./metallb/controller.ts')).metalLbController,
  'metrics-server': async () => (await import('./metrics-server/metrics-server.ts')).metricsServer,
  'nginx-ingress-controller': async () => (await import('./needs-pod.ts')).needsPod,
  'prometheus-operator': async () => (await import('./prometheus-operator/operator.ts')).prometheusOperator,
  'prometheus-admission-webhook': async () => (await import('./prometheus-operator/webhook.ts')).admissionWebhook,
  'prometheus-config-reloader': async () => (await import('./prometheus-operator/config-reloader.ts')).configReloader,
  'configmap-reload': async () => (await import('./prometheus-operator/config-reloader.ts')).configMapReload,
};

/** The program of an add-on, by the name in the first line of its executable. */
export function findAddOnProgram(name: string): Program | undefined {
  const load = ownValue(loaders, name);
  return load && lazyProgram(load);
}
