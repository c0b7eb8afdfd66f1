import type { Ipv4Range } from '../../formats/index.ts';
import type {
  ApiServerOptions,
  Encryption,
  Outbound,
  SignatureVerifier,
  TokenSigner,
  UserInfo,
} from '../../control-plane/apiserver/index.ts';
import type { ClusterDialer, Transport } from '../../kubernetes/client/index.ts';
import type { CertificateSigner, ControllersOptions } from '../../control-plane/controllers/index.ts';
import type { Store } from '../../control-plane/etcd/index.ts';
import type { Disk, ComputerPorts, RepoServer } from '../../platform/index.ts';
import type { MachinesSpec } from './boot-machine.ts';
import type { DockerLists, LocalPort } from '../controllers/index.ts';
import type { RestorerOptions } from './restore/restorer.ts';
import type { UserImages } from './stale-inputs.ts';

/** What a cluster is made of. */
export interface ClusterSpec extends MachinesSpec, Pick<ApiServerOptions, 'encryption'> {
  /** The health of the members of an etcd in other processes. */
  readonly etcdHealth?: ApiServerOptions['components'] | undefined;
  /**
   * Called when etcd is open, before any API server starts. If it rejects, the start fails. catchUp puts the cluster's
   * time forward to at least timeMs.
   */
  readonly checkStore?: (store: Store, catchUp: (timeMs: number) => void, encryption: Encryption) => Promise<void>;
  /** Called before each restore. Default: all that it brings may run. */
  readonly checkTrust?: RestorerOptions['checkTrust'];
  /** The path of the lab's folder, for messages. */
  readonly folder?: string | undefined;
  /** 1, 3 or 5. Default: as many as etcd has members, which is one at first. */
  readonly controlPlanes?: number | undefined;
  /** The certificate authority of the API server, as PEM, for pods. Default: none. */
  readonly authorityPem?: string;
  /** Whether the default scheduler prefers the fullest node. Default: the emptiest. */
  readonly binPacking?: boolean;
  /** What Docker has. Default: nothing. */
  readonly docker?: DockerLists;
  /** The ports that the cluster shares with Docker. Default: its own. */
  readonly computerPorts?: ComputerPorts;
  /** Delays the removal of endpoints. Default: they go at once. */
  readonly scheduleEndpointRemoval?: ControllersOptions['scheduleEndpointRemoval'];
  /** After this time, a connection to an address that no pod has fails. Default: as in Linux. */
  readonly arpTimeoutMs?: number;
  /** Where a port of the computer leads, if Docker or a port-forward has it. */
  readonly localPort?: (port: number) => LocalPort | undefined;
  /** The images that the user has built, pushed or loaded. Default: none. */
  readonly userImages?: () => UserImages;
  /** Reads git repositories. Default: the cluster has no Applications. */
  readonly repoServer?: RepoServer | undefined;
  readonly tokenSigner?: TokenSigner;
  /** Users who may log in besides the administrator: with static tokens, or with tokens of other issuers. */
  readonly authentication?: Pick<ApiServerOptions, 'tokens' | 'authenticationConfiguration' | 'signatures'>;
  /** Signs the certificates of approved requests. Default, and for kubelets: the nodes' own authority. */
  readonly certificateSigner?: CertificateSigner;
  /** Checks that a certificate request is signed with its own key. Default: this is not checked. */
  readonly verifySignature?: SignatureVerifier;
  /** The folder where the moments of the cluster's past are kept. Default: they end with the cluster. */
  readonly momentsDisk?: Disk;
  /** The folder for the encryption keys that manifests have named. Default: they end with the cluster. */
  readonly keysDisk?: Disk;
  /** The folder for the snapshots that undo a restore. Default: they end with the cluster. */
  readonly undoDisk?: Disk;
  /** True if the HTTPS server has an audit policy, which then counts instead of a manifest's. */
  readonly isAudited?: boolean;
  /** The folder for the files of claims, nodes and NFS servers. Default: they end with the cluster. */
  readonly volumesDisk?: Disk;
  /** The folder that lists the files of `volumesDisk`. Default: the loss of one is not noticed. */
  readonly inventoryDisk?: Disk;
  /**
   * The folder with the file that says how far the cluster's time is ahead. Default: each start begins with the
   * machine's time.
   */
  readonly clockDisk?: Disk;
  /**
   * The certificate authority, as PEM, of the certificate that the API server shows to aggregated servers. Default:
   * none.
   */
  readonly frontProxyCa?: string;
  /**
   * How the API server calls webhooks and aggregated servers. The dialer reaches their Services in the cluster's
   * network. Default: it can't call them.
   */
  readonly outbound?: (dialer: ClusterDialer) => Outbound;
  /** True if the store is known to be empty, so no user has changed the cluster. */
  readonly isNew?: boolean;
  /** Saves the ranges of MetalLB's pools for the lab's terminal. Calls do not overlap. */
  readonly savePools?: (ranges: readonly Ipv4Range[]) => Promise<void>;
  /**
   * Wraps the connection of every component to the API server, but not the administrator's: to slow it down, cut it or
   * trace it.
   */
  readonly overTransport?: (transport: Transport, user: UserInfo) => Transport;
}
