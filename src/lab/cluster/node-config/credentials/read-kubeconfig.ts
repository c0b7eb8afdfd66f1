import { aggregateText, decodeBase64, decodeText, messageOf, serverText } from '../../../../base/index.ts';
import { type Kubeconfig, parseKubeconfig } from '../../../../tools/shared/index.ts';

/** The content of a file of a node or container, or undefined if there is none. */
export type ReadFile = (path: string) => string | undefined;

/** What the current context of a kubeconfig says, with its files read. What it lacks is ''. */
export interface ClientSettings {
  readonly server: string;
  readonly skipsVerification: boolean;
  readonly authoritiesPem: string;
  readonly certificatePem: string;
  readonly keyPem: string;
  readonly token: string;
}

/** Throws with client-go's message. Plugins and proxies are ignored. Kubernetes: clientcmd, ConfirmUsable. */
export function readClientSettings(readFile: ReadFile, path: string): ClientSettings {
  const config = parseFile(readFile, path);
  const current = config['current-context'];
  const context = config.contexts.find(({ name }) => name === current)?.context;
  const cluster = config.clusters.find(({ name }) => name === context?.cluster)?.cluster;
  const user = config.users.find(({ name }) => name === context?.user)?.user ?? {};
  if (current !== '' && context === undefined)
    throw invalid([`context was not found for specified context: ${current}`, 'cluster has no server defined']);
  if (cluster === undefined)
    throw invalid(['no configuration has been provided, try setting KUBERNETES_MASTER environment variable']);
  const problems: string[] = [];
  const load = (kind: string, owner = '', data = '', file = '') => {
    if (data !== '' || file === '') return fromBase64(data);
    const absolute = file.startsWith('/') ? file : path.slice(0, path.lastIndexOf('/') + 1) + file;
    const text = readFile(absolute);
    if (text === undefined)
      problems.push(
        `unable to read ${kind} ${absolute} for ${owner} due to open ${absolute}: no such file or directory`,
      );
    return text ?? '';
  };
  const settings = {
    server: cluster.server ?? '',
    skipsVerification: cluster['insecure-skip-tls-verify'] === true,
    certificatePem: load('client-cert', context?.user, user['client-certificate-data'], user['client-certificate']),
    keyPem: load('client-key', context?.user, user['client-key-data'], user['client-key']),
    authoritiesPem: load(
      'certificate-authority',
      context?.cluster,
      cluster['certificate-authority-data'],
      cluster['certificate-authority'],
    ),
    token: user.token ?? '',
  };
  if (settings.server === '') problems.push(`no server found for cluster "${context?.cluster}"`);
  if (problems.length > 0) throw invalid(problems);
  return settings;
}

/** The string in base64 data, or '' if it is invalid. */
export const fromBase64 = (data = ''): string => decodeText(decodeBase64(data) ?? new Uint8Array());

/** A larger file would hold up the lab while it is parsed. */
const kubeconfigLengthMax = 256 * 1024;

function parseFile(readFile: ReadFile, path: string): Kubeconfig {
  const text = readFile(path);
  if (text === undefined) throw new Error(`stat ${path}: no such file or directory`);
  try {
    if (text.length > kubeconfigLengthMax)
      throw new Error(serverText('the lab reads at most {0} characters', kubeconfigLengthMax));
    return parseKubeconfig(text);
  } catch (error) {
    throw new Error(`error loading config file "${path}": ${messageOf(error)}`);
  }
}

const invalid = (problems: readonly string[]) => new Error(`invalid configuration: ${aggregateText(problems)}`);
