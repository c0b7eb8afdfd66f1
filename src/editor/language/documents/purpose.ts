import { isMap, isSeq, type Node } from 'yaml';
import { splitApiVersion } from '../../../kubernetes/api/index.ts';
import { isLocalFileUri } from './local-files.ts';
import { keyText, valueOf } from './nodes.ts';

/**
 * What a document is for. `manifest`: it is meant for the cluster, even if its header is broken. `tool`: it has the form
 * of a manifest, but configures a program or is encrypted. `other`: anything else, also nothing.
 */
export type Purpose = 'manifest' | 'tool' | 'other';

const toolGroups =
  /^(skaffold|kpt\.dev|(kind|kwok)\.x-k8s\.io|(.+\.config|kubeadm|audit)\.k8s\.io|k3d\.io|eksctl\.io|ctlptl\.dev|backstage\.io|k0sctl\.k0sproject\.io)$/;
const toolFiles =
  /(^|[\\/])((application|bootstrap)(-[\w.-]+)?|(docker-)?compose([.-][\w.-]+)?|values([.-][\w.-]+)?|chart|kustomization|skaffold|helmfile|action|openapi|swagger|mkdocs|pubspec|pnpm-[\w-]+|azure-pipelines|buildspec|appspec|cloudbuild|serverless|playbook|taskfile|\.[\w.-]+)\.ya?ml$|[\\/]\.(github|gitea|circleci)[\\/]|[\\/]src[\\/](main|test)[\\/]resources[\\/]/i;
const topKeys: ReadonlySet<string> = new Set(['apiversion', 'kind', 'metadata', 'spec']);
/** A manifest shows what it is in its first lines. */
const searchedCharactersMax = 8 * 1024;

/** True if the name of a file says that it belongs to another tool, such as Spring's application.yml. */
export const isToolFile = (file: string): boolean => toolFiles.test(file);

/** True for the URI of a file that belongs to a chart if there is a Chart.yaml at the right place. */
export const mayBeOfChart = (uri: string): boolean =>
  isLocalFileUri(uri) && /\/(templates\/|(values|Chart)\.yaml$)/.test(uri);

/** A key without the slips that leave it recognisable: capitals, pasted characters, a line number before it. */
export const keyLetters = (key: string): string => key.toLowerCase().replace(/&\w+;|[^a-z]/g, '');

/** True for a manifest that SOPS has encrypted. A custom kind may have the field `sops` for its own controller. */
export const isEncrypted = (apiVersion: string | undefined, root: Node | null): boolean =>
  /^(\w+\/|.+\.k8s\.io\/)?v\d+$/.test(apiVersion ?? '') && valueOf(root, 'sops', 'version') !== undefined;

/** Finds out what a document is for. root: its tree, if the document is valid YAML. */
export function purposeOf(
  { apiVersion, kind }: { readonly apiVersion?: string | undefined; readonly kind?: string | undefined },
  root: Node | null,
  text: string,
): Purpose {
  if (toolGroups.test(splitApiVersion(apiVersion ?? '').group)) return 'tool';
  if (apiVersion === 'builtin') return 'tool'; // a generator or transformer of kustomize
  if (isEncrypted(apiVersion, root)) return 'tool';
  if (kind === 'Config' && (apiVersion ?? 'v1') === 'v1') return 'tool';
  if (apiVersion === undefined && (kind === 'Kustomization' || kind === 'Component')) return 'tool';
  if (apiVersion !== undefined && kind !== undefined) return 'manifest';
  if (isSeq(root)) return 'other';
  const keys = isMap(root) ? root.items.slice(0, 100).map((pair) => keyLetters(keyText(pair))) : keysInText(text);
  return new Set(keys.filter((key) => topKeys.has(key))).size >= 2 ? 'manifest' : 'other';
}

/** True if a file that begins with this text has a manifest, or may get one: it is empty, or its first key is typed. */
export function startsManifest(head: string, file: string): boolean {
  const [apiVersion, kind] = [/^apiVersion: +["']?([\w./-]+)/m, /^kind: +["']?(\w+)\W/m].map(
    (key) => key.exec(head)?.[1],
  );
  const purpose = purposeOf({ apiVersion, kind }, null, head);
  if (purpose !== 'other' || isToolFile(file)) return purpose === 'manifest';
  const [first = '', ...others] = head.split('\n').filter((line) => !/^\s*(#|-{1,3}\s*$|$)/.test(line));
  if (!first.includes(':')) return others.length === 0 && /^\w*$/.test(first.trim());
  const key = keyLetters(first.slice(0, first.indexOf(':')));
  return key === 'apiversion' || (topKeys.has(key) && others.every((line) => !/^\w+:/.test(line)));
}

/** Indented keys count only if the text starts like a manifest. A workflow may have a manifest in one of its scripts. */
function keysInText(text: string): readonly string[] {
  const lines = text
    .slice(0, searchedCharactersMax)
    .split('\n')
    .filter((line) => /[:\uff1a]/.test(line) && !/^\s*(#|- )/.test(line));
  const keyOfLine = (line: string): string => keyLetters(line.replace(/^[\s\d]+:/, '').split(/[:\uff1a]/, 1)[0] ?? '');
  const startsLikeManifest = topKeys.has(keyOfLine(lines[0] ?? ''));
  return lines.filter((line) => startsLikeManifest || !/^[ \t]/.test(line)).map(keyOfLine);
}
