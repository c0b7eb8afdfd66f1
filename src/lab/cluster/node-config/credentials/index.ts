export { type KubeconfigResult, loadKubeconfig, requestError } from './load-kubeconfig.ts';
export { readerFolders } from './node-users.ts';
export { credentialsPart } from './part.ts';
