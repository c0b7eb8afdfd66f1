export { type KubeconfigResult, loadKubeconfig, requestError } from './load-kubeconfig.ts';
export { credentialsPart } from './part.ts';
