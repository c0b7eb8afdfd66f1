import { parseIpv4 } from '../../../../formats/index.ts';
import { words } from '../../../../linux/lib/index.ts';
import { apiAddress } from '../../node-settings.ts';
import { readPluginSwitches } from './admission-flags.ts';
import { readAuditor } from './audit-flags.ts';
import { readEncryption } from './encryption-flags.ts';
import { readEtcdClient, serveWithEtcd } from './etcd-client.ts';
import { apiServerFlags } from './flag-tables.ts';
import { invalidValue, itemsOf } from './flags.ts';
import { checkPrivateKey, checkServingFiles, readKeyPair } from './key-files.ts';
import type { Component } from './program.ts';
import { hold, readText, type Run, wrapped } from './run.ts';

const authorizationModes = words('AlwaysAllow AlwaysDeny ABAC Webhook RBAC Node');

export const apiServer: Component = {
  name: 'kube-apiserver',
  flags: apiServerFlags,
  effectiveFlags: words(`audit-log-maxsize audit-log-path audit-policy-file disable-admission-plugins
    enable-admission-plugins encryption-provider-config etcd-cafile etcd-certfile etcd-keyfile etcd-servers
    service-node-port-range`),
  async configure(run) {
    const nodePortRange = parsePortRange(run.flags.get('service-node-port-range') ?? '');
    checkValues(run);
    const plugins = await readPluginSwitches(run);
    checkFiles(run);
    const etcd = readEtcdClient(run);
    const settings = { nodePortRange, plugins, auditor: await readAuditor(run), encryption: await readEncryption(run) };
    return () => serveWithEtcd(run, etcd, () => hold(run, 'kube-apiserver', apiAddress.port, settings));
  },
};

/** Reads PORT, FIRST-LAST or FIRST+OFFSET. Kubernetes: util/net, PortRange. */
function parsePortRange(text: string): readonly [number, number] | undefined {
  if (text === '') return undefined;
  const refuse = (reason: string) => invalidValue('service-node-port-range', text, reason);
  const parts = text.trim().split(/[-+]/);
  if (parts.length > 2) throw refuse(`unable to parse port range: ${text}`);
  const wrong = parts.find((part) => !/^\d+$/.test(part));
  if (wrong !== undefined) throw refuse(`strconv.Atoi: parsing ${JSON.stringify(wrong)}: invalid syntax`);
  const [first = 0, second = first] = parts.map(Number);
  const last = text.includes('+') ? first + second : second;
  if (Math.max(first, last) > 65_535) throw refuse(`the port range cannot be greater than 65535: ${text}`);
  if (last < first) throw refuse(`end port cannot be less than start port: ${text}`);
  return [Math.max(first, 1), last];
}

function checkValues({ flags }: Run): void {
  for (const [index, range] of itemsOf(flags.get('service-cluster-ip-range')).entries()) {
    const [, ip = '', bits] = /^([^/]*)\/(\d+)$/.exec(range) ?? [];
    if (!ip.includes(':') && (parseIpv4(ip) === undefined || Number(bits) > 32))
      throw new Error(`service-cluster-ip-range[${index}] is not a valid cidr`);
  }
  const mode = itemsOf(flags.get('authorization-mode')).find((each) => !authorizationModes.includes(each));
  if (mode !== undefined) throw new Error(`authorization-mode ${JSON.stringify(mode)} is not a valid mode`);
  if (!flags.get('service-account-signing-key-file') || !flags.get('service-account-issuer'))
    throw new Error(
      '--service-account-signing-key-file, --service-account-issuer, and --api-audiences should be specified together',
    );
}

function checkFiles(run: Run): void {
  const { flags } = run;
  wrapped('failed to parse service-account-issuer-key-file: ', () =>
    checkPrivateKey(run, 'service-account-signing-key-file'),
  );
  checkServingFiles(run);
  for (const path of itemsOf(flags.get('service-account-key-file')))
    if (!/(KEY|CERTIFICATE)-----/.test(readText(run, path)))
      throw new Error(
        `error reading public key file ${path}: data does not contain any valid RSA or ECDSA public keys`,
      );
  wrapped('problem initializing API group "": ', () =>
    readKeyPair(run, 'kubelet-client-certificate', 'kubelet-client-key'),
  );
  readKeyPair(run, 'proxy-client-cert-file', 'proxy-client-key-file');
  const mustExist = (flag: string, before: (path: string) => string = () => '', after = '') => {
    const path = flags.get(flag);
    if (path) wrapped(before(JSON.stringify(path)), () => readText(run, path), after);
  };
  mustExist('authentication-config', (path) => `failed to load authentication configuration from file ${path}: `);
  mustExist(
    'admission-control-config-file',
    (path) =>
      `failed to apply admission: failed to read plugin config: unable to read admission control configuration from ${path} [`,
    ']',
  );
  for (const flag of words('token-auth-file authorization-config kubelet-certificate-authority')) mustExist(flag);
}
