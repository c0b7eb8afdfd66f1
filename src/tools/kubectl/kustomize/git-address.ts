import { parseDuration } from '../../../formats/index.ts';

/** A folder in a git repository on a server. */
export interface GitAddress {
  readonly repositoryUrl: string;
  readonly folder: string;
  readonly ref: string;
  readonly timeoutMs: number | undefined;
  readonly asksForSubmodules: boolean;
}

/** `https://HOST/PATH` or `file:///PATH` */
const urlForm = /^(https?:\/\/[^/]+|file:\/\/)\/(.+)/i;
/** `ssh://git@HOST:22/PATH`, `git@HOST:PATH` and `github.com/PATH`. The lab has no keys, and reads them by HTTPS. */
const otherForms = [
  /^ssh:\/\/(?:[^@/]+@)?([^:/]+)(?::\d+)?[:/](.+)/i,
  /^[a-z][a-z\d-]*@([^:/]+)[:/](.+)/i,
  /^(github\.com)[:/](.+)/i,
];
/** The repository ends one name after `_git/`, at `//`, after `.git`, or else after two names. */
const pathForms = [/^(.*?_git\/[^/]+)(.*)/, /^(.+?)\/\/(.*)/, /^(.+?\.git)(\/.*|$)/, /^([^/]+\/[^/]+)(.*)/];

/** Undefined if the text names no repository. Kubernetes: kustomize's RepoSpec. */
export function parseGitAddress(text: string): GitAddress | undefined {
  const [address = '', query] = text.replace(/^git::/i, '').split('?');
  const [server, path = ''] = firstMatch([urlForm, ...otherForms], address);
  const [repository, folder = ''] = firstMatch(pathForms, path);
  if (repository === undefined) return undefined;

  const options = new URLSearchParams(query);
  const timeoutMs = parseDuration((options.get('timeout') ?? '').replace(/^\d+$/, '$&s'));
  const origin = urlForm.test(address) ? server : `https://${server}`;
  return {
    repositoryUrl: `${origin}/${repository}`.replace(/^http:\/\/github\.com\//i, 'https://github.com/'),
    folder: folder.replace(/^\/+/, ''),
    ref: options.get('ref') || options.get('version') || 'HEAD',
    // kustomize ignores invalid values too.
    timeoutMs: timeoutMs > 0 ? timeoutMs : undefined,
    asksForSubmodules: /^(?:1|t|true)$/i.test(options.get('submodules') ?? ''),
  };
}

/** True for an address that kustomize first tries as a file. */
export const isWebAddress = (text: string): boolean => /^https?:\/\//i.test(text);

function firstMatch(patterns: readonly RegExp[], text: string): readonly string[] {
  return (
    patterns
      .map((pattern) => pattern.exec(text))
      .find(Boolean)
      ?.slice(1) ?? []
  );
}
