import type { SourceFile } from '../support/source-files.ts';

const ground = ['base', 'platform', 'formats', 'kubernetes'];

/** Which wings, or folders in them, a wing may import besides itself. */
const wings: Readonly<Record<string, readonly string[]>> = {
  base: [],
  platform: ['base'],
  formats: ['base'],
  kubernetes: ['base', 'platform', 'formats'],
  why: ground,
  'control-plane': ground,
  linux: ['base', 'platform', 'formats'],
  images: [...ground, 'linux'],
  nodes: [...ground, 'linux', 'images'],
  'add-ons': [...ground, 'linux', 'images', 'control-plane/controllers', 'tools'],
  lab: [...ground, 'linux', 'images', 'add-ons', 'control-plane', 'nodes', 'tools', 'project'],
  tools: [
    ...ground,
    'why',
    'control-plane/etcd/wire',
    'control-plane/etcd/backup',
    'editor/language/file-checks',
    'project',
  ],
  project: [...ground, 'why', 'tools', 'editor/language/fixes'],
  editor: [...ground, 'why', 'tools', 'project'],
  webview: ['base', 'why', 'editor/protocol', 'editor/graph', 'editor/dashboard'],
};

/** The parts inside the wings, and which other parts each may import. Where its wing allows it, so may base and formats. */
const parts: Readonly<Record<string, readonly string[]>> = {
  base: [],
  platform: [],
  formats: [],
  'formats/messages': [],
  'formats/shell': [],
  'formats/template': [],
  'kubernetes/api': ['formats/template'],
  'kubernetes/cel': ['kubernetes/api'],
  'kubernetes/client': ['kubernetes/api', 'platform'],
  'kubernetes/portability': ['kubernetes/api'],
  why: ['kubernetes/api', 'kubernetes/portability', 'formats/messages'],
  'why/keeper': ['why', 'kubernetes/api', 'kubernetes/client', 'platform'],
  'control-plane/apiserver': [
    'control-plane/etcd',
    'kubernetes/api',
    'kubernetes/client',
    'kubernetes/cel',
    'kubernetes/portability',
    'platform',
  ],
  'control-plane/controllers': [
    'kubernetes/api',
    'kubernetes/client',
    'kubernetes/cel',
    'kubernetes/portability',
    'platform',
  ],
  'control-plane/etcd': ['platform'],
  'control-plane/scheduler': ['kubernetes/api', 'kubernetes/client', 'platform'],
  linux: ['formats/messages', 'platform'],
  images: ['linux', 'formats/template', 'kubernetes/api', 'kubernetes/client', 'formats/messages', 'platform'],
  'nodes/containers': ['linux', 'images', 'formats/messages', 'nodes/network', 'platform', 'formats/template'],
  'nodes/kubelet': [
    'kubernetes/portability',
    'linux',
    'images',
    'nodes/containers',
    'nodes/network',
    'kubernetes/api',
    'kubernetes/client',
    'platform',
  ],
  'nodes/network': ['linux', 'kubernetes/api', 'kubernetes/client', 'platform'],
  'add-ons': [
    'linux',
    'images',
    'add-ons/argo-cd/controller',
    'control-plane/controllers',
    'kubernetes/api',
    'kubernetes/client',
    'platform',
  ],
  'add-ons/argo-cd/controller': ['control-plane/controllers', 'kubernetes/api', 'kubernetes/client', 'platform'],
  'add-ons/argo-cd/repo-server': [
    'tools/shared',
    'tools/remote',
    'tools/helm',
    'tools/kubectl',
    'kubernetes/api',
    'platform',
  ],
  'lab/cli': [
    'tools/shared',
    'lab/cluster',
    'lab/jq',
    'control-plane/apiserver',
    'control-plane/etcd',
    'kubernetes/api',
    'kubernetes/client',
    'formats/messages',
    'platform',
  ],
  'lab/cluster': [
    'linux',
    'images',
    'add-ons',
    'tools/shared',
    'control-plane/controllers',
    'lab/controllers',
    'lab/docker-engine',
    'control-plane/apiserver',
    'control-plane/etcd',
    'control-plane/scheduler',
    'nodes/containers',
    'nodes/kubelet',
    'nodes/network',
    'kubernetes/api',
    'kubernetes/client',
    'kubernetes/portability',
    'formats/messages',
    'platform',
  ],
  'lab/controllers': [
    'linux',
    'images',
    'control-plane/apiserver',
    'control-plane/etcd',
    'control-plane/scheduler',
    'control-plane/controllers',
    'nodes/containers',
    'nodes/kubelet',
    'nodes/network',
    'kubernetes/api',
    'kubernetes/client',
    'platform',
  ],
  'lab/docker-engine': [
    'linux',
    'images',
    'add-ons',
    'nodes/containers',
    'nodes/kubelet',
    'nodes/network',
    'kubernetes/api',
    'platform',
  ],
  'lab/library': ['formats/messages'],
  'lab/jq': ['linux'],
  'lab/terminal': [
    'linux',
    'images',
    'lab/jq',
    'nodes/network',
    'tools/shared',
    'tools/kubectl',
    'tools/docker',
    'tools/helm',
    'tools/etcdctl',
    'tools/minikube',
    'project',
    'tools/why',
    'formats/messages',
    'platform',
  ],
  'tools/docker': ['tools/shared', 'formats/template', 'kubernetes/api', 'platform'],
  'tools/etcdctl': ['tools/shared', 'control-plane/etcd', 'formats/template', 'kubernetes/api', 'platform'],
  'tools/helm': [
    'tools/shared',
    'tools/kubectl',
    'tools/docker',
    'formats/messages',
    'formats/template',
    'kubernetes/api',
    'kubernetes/client',
    'platform',
  ],
  'tools/in-container': [
    'tools/shared',
    'tools/helm',
    'tools/kubectl',
    'tools/etcdctl',
    'formats/messages',
    'platform',
  ],
  'tools/kubectl': [
    'tools/shared',
    'tools/remote',
    'formats/template',
    'kubernetes/api',
    'kubernetes/client',
    'formats/messages',
    'platform',
  ],
  'tools/minikube': ['tools/shared', 'tools/kubectl', 'tools/docker', 'formats/messages', 'kubernetes/api', 'platform'],
  project: [
    'kubernetes/portability',
    'editor/language',
    'project/logs',
    'tools/why',
    'project/apply',
    'why',
    'why/keeper',
    'tools/shared',
    'tools/docker',
    'tools/kubectl',
    'tools/helm',
    'formats/messages',
    'kubernetes/api',
    'kubernetes/client',
    'platform',
  ],
  'project/apply': ['tools/kubectl', 'why', 'kubernetes/api', 'kubernetes/client', 'platform'],
  'project/logs': ['formats/messages', 'kubernetes/api', 'kubernetes/client', 'platform', 'why'],
  'tools/remote': ['tools/shared', 'platform'],
  'tools/shared': ['formats/messages', 'platform'],
  'tools/why': [
    'editor/language',
    'tools/shared',
    'project',
    'tools/kubectl',
    'tools/docker',
    'formats/messages',
    'why',
    'why/keeper',
    'kubernetes/api',
    'kubernetes/client',
    'platform',
  ],
  'tools/workflow': ['tools/shared', 'tools/docker', 'formats/messages', 'kubernetes/api', 'platform'],
  'editor/book': ['editor/lessons', 'editor/protocol'],
  'editor/dashboard': ['why'],
  'editor/extension': [
    'editor/book',
    'editor/language',
    'editor/graph',
    'editor/traces',
    'editor/lessons',
    'editor/practice',
    'editor/protocol',
    'tools/shared',
    'tools/kubectl',
    'project',
    'project/apply',
    'project/logs',
    'tools/helm',
    'tools/why',
    'formats/messages',
    'why',
    'why/keeper',
    'kubernetes/api',
    'kubernetes/client',
    'platform',
  ],
  'editor/graph': ['why', 'kubernetes/api', 'kubernetes/client'],
  'editor/language': [
    'formats/messages',
    'editor/lessons',
    'editor/graph',
    'tools/shared',
    'tools/docker',
    'tools/kubectl',
    'tools/helm',
    'project',
    'formats/messages',
    'formats/template',
    'why',
    'kubernetes/api',
    'kubernetes/client',
    'platform',
  ],
  'editor/lessons': ['editor/graph', 'why', 'kubernetes/api', 'kubernetes/cel', 'kubernetes/client', 'platform'],
  'editor/practice': ['editor/lessons', 'kubernetes/api'],
  'editor/protocol': ['editor/graph', 'formats/messages', 'why', 'kubernetes/api'],
  'editor/traces': ['editor/graph', 'why', 'kubernetes/api', 'kubernetes/client'],
  'editor/web': [],
  webview: ['editor/protocol', 'why', 'editor/graph', 'editor/dashboard'],
};

/** The folders of all wings and parts below src. */
export const sourceFolders = [...new Set([...Object.keys(wings), ...Object.keys(parts)])].filter(
  (folder) => folder !== 'webview',
);

/** In a browser tab, one thread runs what are separate programs on the desktop. So this part may import any file. */
const webEntry = 'editor/web';

const isIn = (file: string, folder: string): boolean => file.replace(/^src\//, '').startsWith(`${folder}/`);
const partOf = (file: string) => Object.keys(parts).findLast((part) => isIn(file, part));

/** In linux, the kernel is below lib, and that is below the shell and the commands. */
const layerOf = (file: string): number => (isIn(file, 'linux/kernel') ? 0 : isIn(file, 'linux/lib') ? 1 : 2);

/** What is wrong with the imports of a file. */
export function wrongImports({ path, imports }: Pick<SourceFile, 'path' | 'imports'>): string[] {
  const from = partOf(path);
  if (from === undefined) return [`${path} is in no part`];
  if (from === webEntry) return [];
  const [wing = ''] = from.split('/');
  const allowed = ['base', 'formats', 'formats/shell', ...(parts[from] ?? [])];
  return imports.flatMap(({ target }) => {
    if (target === undefined || /\.(json|css)$/.test(target)) return [];
    if (isIn(target, 'platform/browser') && !isIn(path, 'platform/browser'))
      return [`${path} imports ${target}, which is only for a browser`];
    const to = partOf(target);
    if (to === from)
      return from === 'linux' && layerOf(target) > layerOf(path)
        ? [`${path} imports ${target}, which is above it`]
        : [];
    if (![wing, ...(wings[wing] ?? [])].some((folder) => isIn(target, folder)))
      return [`${path} imports ${target}, which its wing may not`];
    if (!allowed.includes(to ?? target)) return [`${path} imports ${target}, which its part may not`];
    return target.endsWith('/index.ts') ? [] : [`${path} imports ${target}, and not its index`];
  });
}
