import { ownValue } from '../../../base/index.ts';
import type { Program } from '../../../linux/kernel/index.ts';
import { lazyProgram } from '../../../linux/lib/index.ts';
import type { ClusterAccess } from '../node-config/types.ts';

const loaders: Readonly<Record<string, (cluster: ClusterAccess) => Promise<Program>>> = {
  'argocd-application-controller': async (cluster) =>
    (await import('./argo-cd/application-controller.ts')).argoCdController(cluster),
  'argocd-server': async (cluster) => (await import('./argo-cd/server.ts')).argoCdServer(cluster),
  'nginx-ingress-controller': async () => (await import('./ingress-nginx.ts')).ingressNginx,
};

/** The program of an add-on that runs a controller of the lab. src/images/add-ons has the images and the others. */
export function findControllerProgram(name: string, cluster: ClusterAccess): Program | undefined {
  const load = ownValue(loaders, name);
  return load && lazyProgram(() => load(cluster));
}
