/** A built-in tool whose own file the editor checks. */
export type FileTool = 'kustomize' | 'compose';

const usualComposeName = /(?:^|[\\/])(?:docker-)?compose(\.override)?\.ya?ml$/;
/** Such as compose.dev.yaml or db.docker-compose.yml. */
const otherComposeName = /(^|[/._-])compose([._-][^/]*)?\.ya?ml$/i;
/** Workflows and Ansible's tasks are often named after what they run. */
const foreignFolder = /\/(\.git(hub|ea)\/workflows|roles\/[^/]+\/tasks)\/[^/]+$/;

/** True for the file names that kustomize looks for. */
export const isKustomizationFile = (file: string): boolean => /(^|\/)kustomization(\.ya?ml)?$/i.test(file);

/** What Compose takes a file for without `-f`. Undefined for any other name. */
export function composeRoleOf(file: string): 'main' | 'override' | undefined {
  const match = usualComposeName.exec(file);
  return match === null ? undefined : match[1] === undefined ? 'main' : 'override';
}

/** The tool that reads the file at a URI or path. `text` is called only if the name fits. */
export function toolOfFile(file: string, text: () => string): FileTool | undefined {
  if (isKustomizationFile(file)) return hasForeignHeader(text()) ? undefined : 'kustomize';
  if (!otherComposeName.test(file) || foreignFolder.test(file)) return undefined;
  const written = text();
  if (/^apiVersion:/m.test(written)) return undefined;
  const mayBeCompose = /^\ufeff?(services|include):/m.test(written) || !written.includes(':');
  return usualComposeName.test(file) || mayBeCompose ? 'compose' : undefined;
}

/** Flux has a kind Kustomization too, which is a manifest. */
const hasForeignHeader = (text: string): boolean => /^apiVersion: +["']?[\w.]+\.fluxcd\.io\//m.test(text);
