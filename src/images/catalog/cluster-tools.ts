import type { ImageFamily } from '../family.ts';
import type { ImageConfig, ImageSpec, Layer } from '../image.ts';
import { words } from '../../linux/lib/index.ts';
import { alpineLayer, commandsIn, debianLayer, script } from './base-layers.ts';
import type { PublishedVersions } from './published.ts';

/** Releases of Kubernetes and of Helm. The real repositories follow them, but lack some. */
const olderKubernetes = `1.14.0-10 1.15.0-12 1.16.0-15 1.17.0-17 1.18.0-20 1.19.0-16 1.20.0-15 1.21.0-14 1.22.0-17
  1.23.0-17 1.24.0-17 1.25.0-16 1.26.0-15 1.27.0-16`;
export const newerKubernetes = '1.28.0-15 1.29.0-15 1.30.0-14 1.31.0-14 1.32.0-11 1.33.0-7 1.34.0-3 1.35.0 1.36.0';
const kubernetes = `${olderKubernetes} ${newerKubernetes}`;
const helm = `3.0.0-3 3.1.0-3 3.2.0-4 3.3.0-4 3.4.0-2 3.5.0-4 3.6.0-3 3.7.0-2 3.8.0-2 3.9.0-4 3.10.0-3 3.11.0-3 3.12.0-3
  3.13.0-3 3.14.0-4 3.15.0-4 3.16.0-4 3.17.0-4 3.18.0-6 3.19.0-4 4.0.0-4`;

/** Puts a v before each version. */
export const withV = (versions: string): string => versions.replace(/\S+/g, 'v$&');

/** Repositories that have the same image under all their tags. */
export function families(
  repositories: string,
  tags: Omit<PublishedVersions, 'variants'>,
  config: Partial<ImageConfig>,
  ...layers: readonly Layer[]
): ImageFamily[] {
  const published = { ...tags, variants: {} };
  return words(repositories).map((repository) => ({ repository, published, image: () => ({ config, layers }) }));
}

const bitnamiFolder = '/opt/bitnami/kubectl/bin';
const shellAndCurl = commandsIn('/usr/bin', ['bash', 'curl']);

/** Images whose main program is kubectl or helm. All their tags run the built-in ones. */
export const clusterToolFamilies: readonly ImageFamily[] = [
  ...families(
    'bitnami/kubectl bitnamilegacy/kubectl',
    { versions: kubernetes, names: 'latest:1' },
    {
      entrypoint: ['kubectl'],
      command: ['--help'],
      user: '1001',
      environment: { HOME: '/', PATH: `${bitnamiFolder}:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin` },
    },
    debianLayer,
    { ...commandsIn(bitnamiFolder, ['kubectl']), ...commandsIn('/usr/bin', ['curl']), '/.kube/': { owner: 1001 } },
  ),
  ...families(
    'registry.k8s.io/kubectl',
    { isWhole: true, versions: withV(newerKubernetes), names: '' },
    { entrypoint: ['kubectl'] },
    { ...commandsIn('/usr/local/bin', ['kubectl']), '/tmp/': '' },
  ),
  ...families(
    'rancher/kubectl',
    { isWhole: true, versions: withV(kubernetes), names: '' },
    { entrypoint: ['kubectl'], command: ['help'] },
    commandsIn('/bin', ['kubectl']),
  ),
  ...families(
    'alpine/kubectl',
    { isWhole: true, versions: newerKubernetes, names: 'latest:1' },
    { entrypoint: ['kubectl'] },
    alpineLayer,
    commandsIn('/usr/local/bin', ['kubectl']),
  ),
  ...families(
    'alpine/helm',
    { versions: helm, names: 'latest:4' },
    { entrypoint: ['helm'], command: ['--help'], workingFolder: '/apps' },
    alpineLayer,
    { ...shellAndCurl, ...commandsIn('/usr/bin', ['helm']), '/apps/': '' },
  ),
  ...families(
    'alpine/k8s',
    { isWhole: true, versions: kubernetes, names: '' },
    { command: ['/bin/sh'], workingFolder: '/apps' },
    alpineLayer,
    { ...shellAndCurl, ...commandsIn('/usr/bin', ['kubectl', 'helm']), '/apps/': '' },
  ),
];

/** The ambassador of Kubernetes in Action: other containers of its pod reach the API at localhost:8001. */
export const kubectlProxyImage: ImageSpec = {
  names: ['luksa/kubectl-proxy', 'luksa/kubectl-proxy:1.6.2'],
  config: { entrypoint: ['/kubectl-proxy.sh'] },
  layers: [alpineLayer, { '/kubectl': { program: 'kubectl' }, '/kubectl-proxy.sh': script('exec /kubectl proxy') }],
};
