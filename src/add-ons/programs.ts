import { ownValue, serverText } from '../base/index.ts';
import type { Program } from '../linux/kernel/index.ts';
import { lazyProgram } from '../linux/lib/index.ts';
import type { LabServices } from './argo-cd/lab-access.ts';

/** Runs under `docker run` in place of a program that only the cluster's nodes have. */
const needsPod: Program = (process) =>
  process.complain(
    serverText("{0}: the lab's version of this program runs only in a pod of the cluster", process.args[0]),
  );

const loaders: Readonly<Record<string, (lab?: LabServices) => Promise<Program>>> = {
  'add-on-placeholder': async () => (await import('./shared/placeholder.ts')).addOnPlaceholder,
  argocd: async () => (await import('./argo-cd/cli.ts')).argoCdCli,
  'argocd-application-controller': async (lab) =>
    lab ? (await import('./argo-cd/application-controller.ts')).argoCdController(lab) : needsPod,
  'argocd-server': async (lab) => (lab ? (await import('./argo-cd/server.ts')).argoCdServer(lab) : needsPod),
  'calico-install': async () => (await import('./network-plugins/calico.ts')).calicoInstall,
  'calico-node': async () => (await import('./network-plugins/calico.ts')).calicoNode,
  flanneld: async () => (await import('./network-plugins/flanneld.ts')).flanneld,
  'tigera-operator': async () => (await import('./network-plugins/tigera-operator.ts')).tigeraOperator,
  grafana: async () => (await import('./grafana/grafana.ts')).grafana,
  'k8s-sidecar': async () => (await import('./k8s-sidecar/sidecar.ts')).sidecar,
  'kube-webhook-certgen': async () => (await import('./certgen/certgen.ts')).certgen,
  'metallb-controller': async () => (await import('./metallb/controller.ts')).metalLbController,
  'metrics-server': async () => (await import('./metrics-server/metrics-server.ts')).metricsServer,
  'nginx-ingress-controller': async (lab) =>
    lab ? (await import('./ingress-nginx/controller.ts')).ingressNginx : needsPod,
  'prometheus-operator': async () => (await import('./prometheus-operator/operator.ts')).prometheusOperator,
  'prometheus-admission-webhook': async () => (await import('./prometheus-operator/webhook.ts')).admissionWebhook,
  'prometheus-config-reloader': async () => (await import('./prometheus-operator/config-reloader.ts')).configReloader,
  'configmap-reload': async () => (await import('./prometheus-operator/config-reloader.ts')).configMapReload,
};

/** The program of an add-on, by the name in the first line of its executable. Docker's engine has no `lab`. */
export function findAddOnProgram(name: string, lab?: LabServices): Program | undefined {
  const load = ownValue(loaders, name);
  return load && lazyProgram(() => load(lab));
}
