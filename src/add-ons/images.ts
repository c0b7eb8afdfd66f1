import { parseImageReference } from '../formats/index.ts';
import { words } from '../linux/lib/index.ts';
import type { AddOnImage } from '../images/index.ts';
import { argoCdImages } from './argo-cd/images.ts';
import { bitnamiImages } from './bitnami/images.ts';
import { certgenImages } from './certgen/images.ts';
import { grafanaImages } from './grafana/images.ts';
import { sidecarImages } from './k8s-sidecar/images.ts';
import { ingressNginxImages } from './ingress-nginx/images.ts';
import { metalLbImages } from './metallb/images.ts';
import { metricsServerImages } from './metrics-server/images.ts';
import { networkPluginImages } from './network-plugins/images.ts';
import { prometheusImages } from './prometheus-operator/images.ts';

// biome-ignore format: one add-on in each line
const addOnImages: readonly AddOnImage[] = [
  ...argoCdImages,
  ...bitnamiImages,
  ...certgenImages,
  ...grafanaImages,
  ...sidecarImages,
  ...ingressNginxImages,
  ...metalLbImages,
  ...metricsServerImages,
  ...networkPluginImages,
  ...prometheusImages,
];

const byRepository = new Map(
  addOnImages.flatMap((image) =>
    words(image.repositories).map((name) => [parseImageReference(name).repository, image] as const),
  ),
);

/** The add-on's image in a repository, whose name includes the registry. */
export function findAddOnImage(repository: string): AddOnImage | undefined {
  return byRepository.get(repository);
}
