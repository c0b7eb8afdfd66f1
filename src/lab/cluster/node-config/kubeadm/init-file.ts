// Kubernetes: cmd/kubeadm/app/util/config, BytesToInitConfiguration.
import { serverText } from '../../../../base/index.ts';
import { readYamlStream } from '../../../../formats/index.ts';
import { isJsonObject } from '../../../../kubernetes/api/index.ts';
import { words } from '../../../../linux/lib/index.ts';

/** What the file of `--config` says. */
export interface InitFile {
  /** By their keys in InitSettings. */
  readonly settings: Record<string, string>;
  /** The paths of the fields without effect in the lab. Each begins with its document's kind. */
  readonly unused: string[];
  /** One for each field that kubeadm does not have. */
  readonly warnings: string[];
}

/** The newest version of kubeadm's configuration. */
export const apiVersion = 'kubeadm.k8s.io/v1beta4';
const apiVersions: readonly unknown[] = ['kubeadm.k8s.io/v1beta3', apiVersion];
const depthMax = 3;

/** The last word of each is its key in InitSettings. */
const settingPaths =
  /^(?:ClusterConfiguration\.(?:kubernetesVersion|imageRepository|controlPlaneEndpoint|networking\.(?:podSubnet|serviceSubnet|dnsDomain))|InitConfiguration\.(?:localAPIEndpoint\.(?:advertiseAddress|bindPort)|nodeRegistration\.name|bootstrapTokens\.0\.(?:token|ttl)))$/;

/** All fields of the objects that hold those settings. */
const fieldNames: ReadonlyMap<string, readonly string[]> = new Map(
  Object.entries({
    ClusterConfiguration: words(`apiServer caCertificateValidityPeriod certificateValidityPeriod certificatesDir
      clusterName controlPlaneEndpoint controllerManager dns encryptionAlgorithm etcd featureGates imageRepository
      kubernetesVersion networking proxy scheduler`),
    'ClusterConfiguration.networking': words('dnsDomain podSubnet serviceSubnet'),
    InitConfiguration: words(`bootstrapTokens certificateKey dryRun localAPIEndpoint nodeRegistration patches
      skipPhases timeouts`),
    'InitConfiguration.bootstrapTokens.0': words('description expires groups token ttl usages'),
    'InitConfiguration.localAPIEndpoint': words('advertiseAddress bindPort'),
    'InitConfiguration.nodeRegistration': words(`criSocket ignorePreflightErrors imagePullPolicy imagePullSerial
      kubeletExtraArgs name taints`),
  }),
);

/** Throws if the text is no configuration of init, or if a setting has the wrong shape. */
export function parseInitFile(text: string): InitFile {
  const file: InitFile = { settings: {}, unused: [], warnings: [] };
  const kinds = new Set<string>();
  for (const document of readYamlStream(text)) {
    if (document === null) continue;
    if (!isJsonObject(document) || !document['apiVersion'] || typeof document['kind'] !== 'string')
      throw new Error('kind and apiVersion is mandatory information that must be specified');
    const { apiVersion: version, kind, ...fields } = document;
    if (kinds.has(kind)) throw new Error(`invalid configuration: kind ${quoteName(kind)} is specified twice`);
    if (fieldNames.has(kind) && !apiVersions.includes(version))
      throw new Error(serverText('{0} has the apiVersion {1}. Use {2}', kind, JSON.stringify(version), apiVersion));
    kinds.add(kind);
    collectFields(file, kind, fields, 0);
  }
  if (!kinds.has('InitConfiguration') && !kinds.has('ClusterConfiguration'))
    throw new Error('no InitConfiguration or ClusterConfiguration kind was found in the YAML file');
  return file;
}

function collectFields(file: InitFile, path: string, value: unknown, depth: number): void {
  if (value === null) return;
  const names = fieldNames.get(path);
  if (names !== undefined && !isJsonObject(value))
    throw new Error(`${path} must hold fields, each written as "name: value" with a space after the colon`);

  if (settingPaths.test(path)) {
    if (typeof value === 'object') throw new Error(`${path} must be a single value`);
    file.settings[path.slice(path.lastIndexOf('.') + 1)] = String(value);
  } else if (typeof value !== 'object' || depth === depthMax) file.unused.push(path);
  else
    for (const [name, inner] of Object.entries(value ?? {})) {
      if (names === undefined || names.includes(name)) collectFields(file, `${path}.${name}`, inner, depth + 1);
      else
        file.warnings.push(
          serverText('unknown field {0} in {1}. Check its spelling and its indentation', quoteName(name), path),
        );
    }
}

/** Escapes what is not ASCII, so that a pasted no-break space shows. */
const quoteName = (name: string): string =>
  JSON.stringify(name).replace(/[^ -~]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);
