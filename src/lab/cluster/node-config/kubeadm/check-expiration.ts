// Kubernetes: cmd/kubeadm/app/cmd/certs.go.
import { messageOf } from '../../../../base/index.ts';
import { alignRows } from '../../../../formats/index.ts';
import { type Command, defineSubcommand, flag, printResult } from '../../../../linux/lib/index.ts';
import { authorities } from '../credentials/key-pairs.ts';
import { kubeconfigs, kubernetesFolder, leaves, pkiFolder } from '../credentials/layout.ts';
import { readClientSettings, type ReadFile } from '../credentials/read-kubeconfig.ts';
import { fileReader, globalFlags, KubeadmError, type KubeadmHost } from './host.ts';
import { shortDuration } from './short-duration.ts';

/** `kubeadm certs check-expiration`. It reads only files. */
export function checkExpirationCommand({ cluster }: KubeadmHost): Command {
  const { tls } = cluster.world;
  return defineSubcommand({
    summary: "Show when this node's certificates expire",
    flags: { ...globalFlags, folder: flag.text('--cert-dir FOLDER', `Default: ${pkiFolder}`) },
    run(process, { folder = pkiFolder }) {
      const read = fileReader(process);
      const row = (name: string, signer: string): string[] => {
        const path = kubeconfigs.has(name) ? `${kubernetesFolder}/${name}` : `${folder}/${name}.crt`;
        const text = read(path);
        if (text === undefined) return [`!MISSING! ${shownName(name)}`, '', '', '', ''];
        const endMs = tls.readCertificate(kubeconfigs.has(name) ? certificateIn(read, path) : text)?.notAfterMs;
        if (endMs === undefined)
          throw new KubeadmError(`error reading ${path}: data does not contain any valid RSA or ECDSA certificates`);
        const isExternal = read(`${folder}/${signer}.key`) === undefined;
        return [
          shownName(name),
          formatDate(endMs),
          shortDuration(endMs - tls.nowMs()),
          shownName(signer),
          isExternal ? 'yes' : 'no',
        ];
      };
      const signed = [...leaves, ...[...kubeconfigs.keys()].map((name) => [name, 'ca'] as const)]
        .sort(([a], [b]) => (a < b ? -1 : 1))
        .map(([name, signer]) => row(name, signer));
      const signers = Object.keys(authorities).map((name) => row(name, name).toSpliced(3, 1));
      const tables = [
        [['CERTIFICATE', 'EXPIRES', 'RESIDUAL TIME', 'CERTIFICATE AUTHORITY', 'EXTERNALLY MANAGED'], ...signed],
        [['CERTIFICATE AUTHORITY', 'EXPIRES', 'RESIDUAL TIME', 'EXTERNALLY MANAGED'], ...signers],
      ];
      return printResult(
        process,
        tables
          .map((rows) => alignRows(rows, { minWidth: 10, padding: 3 }))
          .join('\n')
          .trimEnd(),
      );
    },
  });
}

function certificateIn(read: ReadFile, path: string): string {
  try {
    return readClientSettings(read, path).certificatePem;
  } catch (error) {
    throw new KubeadmError(`failed to load kubeConfig file ${path}: ${messageOf(error)}`);
  }
}

const shownName = (name: string) => name.replace('/', '-');

function formatDate(timeMs: number): string {
  const [, day, month, year, time = ''] = new Date(timeMs).toUTCString().split(' ');
  return `${month} ${day}, ${year} ${time.slice(0, 5)} UTC`;
}
