import type { SourceFile } from '../support/source-files.ts';

const ground = ['base', 'platform', 'formats', 'kubernetes'];

/** Which wings, or folders in them, a wing may import besides itself. */
const wings: Readonly<Record<string, readonly string[]>> = {
  base: [],
  platform: ['base'],
  formats: ['base'],
  kubernetes: ['base', 'platform', 'formats'],
  'control-plane': ground,
  linux: ['base', 'platform', 'formats'],
  images: [...ground, 'linux'],
  nodes: [...ground, 'linux', 'images'],
  'add-ons': [...ground, 'linux', 'images', 'control-plane/controllers', 'tools'],
  lab: [...ground, 'linux', 'images', 'add-ons', 'control-plane', 'nodes', 'tools'],
  tools: [...ground, 'control-plane/etcd/wire', 'control-plane/etcd/backup'],
  editor: [...ground, 'tools'],
  webview: ['base', 'kubernetes/health', 'editor/protocol', 'editor/graph', 'editor/dashboard'],
};

/**
 * The parts inside the wings, and which other parts each may import, by the last word of their paths. Where its wing
 * allows it, a part may always import base and formats.
 */
const parts: Readonly<Record<string, string>> = {
  base: '',
  platform: '',
  formats: '',
  'formats/messages': '',
  'formats/template': '',
  'kubernetes/api': 'template',
  'kubernetes/cel': 'api',
  'kubernetes/client': 'api platform',
  'kubernetes/health': 'api',
  'kubernetes/health/keeper': 'health api client platform',
  'control-plane/apiserver': 'etcd api client cel platform',
  'control-plane/controllers': 'api client cel platform',
  'control-plane/etcd': 'platform',
  'control-plane/scheduler': 'api client platform',
  linux: 'messages platform',
  images: 'linux template api client messages platform',
  'nodes/containers': 'linux images messages network platform template',
  'nodes/kubelet': 'linux images containers network api client platform',
  'nodes/network': 'linux api client platform',
  'add-ons': 'linux images controller controllers api client platform',
  'add-ons/argo-cd/controller': 'controllers api client platform',
  'add-ons/argo-cd/repo-server': 'shared remote helm kubectl api platform',
  'lab/cli': 'shared cluster jq apiserver etcd api client messages platform',
  'lab/cluster':
    'linux images add-ons shared controllers docker-engine apiserver etcd scheduler containers kubelet network api client messages platform',
  'lab/controllers': 'linux images apiserver etcd scheduler controllers containers kubelet network api client platform',
  'lab/docker-engine': 'linux images add-ons containers kubelet network api platform',
  'lab/library': 'messages',
  'lab/jq': 'linux',
  'lab/terminal': 'linux images jq network shared kubectl docker helm etcdctl minikube why messages platform',
  'tools/docker': 'shared template api platform',
  'tools/etcdctl': 'shared etcd template api platform',
  'tools/helm': 'shared kubectl docker template api client platform',
  'tools/in-container': 'shared helm kubectl etcdctl messages platform',
  'tools/kubectl': 'shared remote template api client messages platform',
  'tools/minikube': 'shared kubectl docker messages api platform',
  'tools/remote': 'shared platform',
  'tools/shared': 'messages platform',
  'tools/why': 'shared kubectl docker messages health keeper api client platform',
  'tools/workflow': 'shared docker messages api platform',
  'editor/book': 'lessons protocol',
  'editor/dashboard': 'health',
  'editor/extension':
    'book language graph traces lessons practice protocol shared kubectl why messages health keeper api client platform',
  'editor/graph': 'health api client',
  'editor/language': 'lessons graph shared docker kubectl helm template health api client platform',
  'editor/lessons': 'graph health api cel client platform',
  'editor/practice': 'lessons api',
  'editor/protocol': 'graph messages health api',
  'editor/traces': 'graph health api client',
  'editor/web': '',
  webview: 'protocol health graph dashboard',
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
  const allowed = ['base', 'formats', ...(parts[from] ?? '').split(' ')];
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
    if (!allowed.includes(to?.split('/').at(-1) ?? target))
      return [`${path} imports ${target}, which its part may not`];
    return target.endsWith('/index.ts') ? [] : [`${path} imports ${target}, and not its index`];
  });
}
