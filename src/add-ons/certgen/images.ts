import type { AddOnImage } from '../../images/index.ts';

/** kube-webhook-certgen, which the Jobs of ingress-nginx and kube-prometheus-stack run. */
export const certgenImages: readonly AddOnImage[] = [
  {
    repositories: `registry.k8s.io/ingress-nginx/kube-webhook-certgen jettech/kube-webhook-certgen
      ghcr.io/jkroepke/kube-webhook-certgen`,
    newest: 'v1.6.9',
    image: () => ({
      config: { entrypoint: ['/kube-webhook-certgen'], user: '65532:65532' },
      layers: [{ '/kube-webhook-certgen': { program: 'kube-webhook-certgen' } }],
    }),
  },
];
