// Kubernetes: cmd/kubeadm/app/util/config, and apis/kubeadm/validation.
import { messageOf, serverText } from '../../../../base/index.ts';
import { parseIpv4, toYaml } from '../../../../formats/index.ts';
import type { Process } from '../../../../linux/kernel/index.ts';
import { addressRange, isLoopback } from '../../../../linux/kernel/net/index.ts';
import { flag, type FlagValues } from '../../../../linux/lib/index.ts';
import { apiAddress, controlPlaneNode, serviceCidr } from '../../node-settings.ts';
import { version } from '../../version.ts';
import { apiEndpoint } from '../credentials/layout.ts';
import { readAsGo } from '../kubelet/read-text.ts';
import { invalidValue, KubeadmError, resolveEndpoint } from './host.ts';
import { apiVersion, type InitFile, parseInitFile } from './init-file.ts';

/** The flags that choose the images. */
export const imageFlags = {
  file: flag.text('--config FILE', 'A file with a ClusterConfiguration or an InitConfiguration'),
  kubernetesVersion: flag.text('--kubernetes-version VERSION', `The lab always uses ${version.gitVersion}`),
  imageRepository: flag.text('--image-repository NAME', 'The lab always uses its own images'),
};

/** The flags of init that a file can replace. */
export const settingFlags = {
  ...imageFlags,
  podSubnet: flag.text('--pod-network-cidr CIDR', "The range of the pods' addresses, /16 or larger"),
  advertiseAddress: flag.text('--apiserver-advertise-address IP', `This machine's address, ${apiAddress.ip}`),
  bindPort: flag.text('--apiserver-bind-port PORT', `The lab always uses ${apiAddress.port}`),
  controlPlaneEndpoint: flag.text('--control-plane-endpoint HOST', 'A name or the address of this machine'),
  serviceSubnet: flag.text('--service-cidr CIDR', `The lab always uses ${serviceCidr}`),
  dnsDomain: flag.text('--service-dns-domain NAME', 'The lab always uses cluster.local'),
  token: flag.text('--token TOKEN', 'The first bootstrap token (default: a random one)'),
  ttl: flag.text('--token-ttl DURATION', 'When that token is deleted (default: 24h; 0: never)'),
};

/** What the user asks of init. */
export type InitSettings = Partial<FlagValues<typeof settingFlags>> & { readonly name?: string | undefined };

const machineCidr = '172.18.0.0/16';
/** The settings that have only one value in the lab. */
const fixed = {
  kubernetesVersion: version.gitVersion,
  imageRepository: 'drydock',
  bindPort: String(apiAddress.port),
  serviceSubnet: serviceCidr,
  dnsDomain: 'cluster.local',
  name: controlPlaneNode,
} as const;

/** Reads the flags and their file, and warns of each setting without effect. Rejects with KubeadmError. */
export async function readInitSettings(process: Process, flags: InitSettings): Promise<InitSettings> {
  const warn = (text: string) => process.write(2, `[config] WARNING: ${text}\n`);
  const file = flags.file === undefined ? undefined : readInitFile(process, flags.file);
  const isMixed = Object.keys(settingFlags).some(
    (key) => key !== 'file' && flags[key as keyof InitSettings] !== undefined,
  );
  if (flags.file !== undefined && isMixed)
    throw new KubeadmError("can not mix '--config' with arguments that the file can hold");
  for (const warning of file?.warnings ?? []) await warn(warning);
  if (file?.unused.length)
    await warn(serverText('these fields have no effect in the lab: {0}', file.unused.join(', ')));
  const settings: InitSettings = { ...flags, ...file?.settings };

  for (const [key, value] of Object.entries(fixed)) {
    const given = settings[key as keyof typeof fixed];
    if (given && given !== value && `v${given}` !== value)
      await warn(serverText('{0} {1} has no effect. The lab always uses {2}', key, JSON.stringify(given), value));
  }
  const { advertiseAddress, controlPlaneEndpoint: endpoint, podSubnet } = settings;
  if (advertiseAddress && ![apiAddress.ip, '0.0.0.0'].includes(advertiseAddress)) throw otherAddress(advertiseAddress);
  if (endpoint && endpoint !== apiEndpoint && endpoint !== apiAddress.ip) {
    const [ip = ''] = (await resolveEndpoint(process, endpoint)).split(':');
    if (ip !== apiAddress.ip && !isLoopback(ip)) throw otherAddress(endpoint);
    await warn(serverText('the lab writes {0} in place of {1}', apiEndpoint, endpoint));
  }
  return { ...settings, podSubnet: podSubnet && checkPodSubnet(podSubnet) };
}

/** The ClusterConfiguration of a cluster of the lab, as YAML. */
export function clusterConfiguration(podSubnet: string): string {
  const { kubernetesVersion, imageRepository, dnsDomain, serviceSubnet } = fixed;
  const networking = { dnsDomain, ...(podSubnet && { podSubnet }), serviceSubnet };
  return toYaml({ apiVersion, imageRepository, kind: 'ClusterConfiguration', kubernetesVersion, networking });
}

/** The output of `kubeadm config print init-defaults`. */
export function defaultInitFile(): string {
  const localAPIEndpoint = { advertiseAddress: apiAddress.ip, bindPort: apiAddress.port };
  const init = { apiVersion, kind: 'InitConfiguration', localAPIEndpoint, nodeRegistration: { name: fixed.name } };
  return `${toYaml(init)}---\n${clusterConfiguration('')}`.trimEnd();
}

const otherAddress = (given: string): KubeadmError =>
  new KubeadmError(
    serverText(
      "the API server could not be reached at {0}\nhint: use this machine's address in place of your guide's: {1}",
      JSON.stringify(given),
      apiAddress.ip,
    ),
  );

/** Returns the range in its normal form. */
function checkPodSubnet(text: string): string {
  const refuse = (detail: string) => new KubeadmError(invalidValue('networking.podSubnet', text, detail));
  if (text.includes(':')) throw refuse(serverText('the lab has no IPv6'));
  const [, ip = '', bits] = /^([\d.]+)\/(\d{1,2})$/.exec(text) ?? [];
  if (parseIpv4(ip) === undefined || Number(bits) > 32) throw refuse("couldn't parse subnet");
  if (Number(bits) > 16) throw refuse(serverText('the lab needs a /16 or a larger range, such as 10.244.0.0/16'));
  const range = addressRange(text);
  const taken = {
    [machineCidr]: 'the machines',
    [serviceCidr]: 'Services',
    '0.0.0.0/8': 'no network',
    '127.0.0.0/8': 'loopback',
  };
  for (const [cidr, owner] of Object.entries(taken)) {
    const { first, last } = addressRange(cidr);
    if (range.first <= last && first <= range.last) throw refuse(`it overlaps with ${cidr}, the range of ${owner}`);
  }
  return range.text;
}

function readInitFile(process: Process, file: string): InitFile {
  try {
    return parseInitFile(readAsGo(process.system.files, process.path(file)));
  } catch (error) {
    throw new KubeadmError(`unable to read config from ${JSON.stringify(file)}: ${messageOf(error)}`);
  }
}
