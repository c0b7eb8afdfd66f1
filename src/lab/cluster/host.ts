import { createDeferred, createTurns, decodeText, encodeText, messageOf } from '../../base/index.ts';
import type { ApiServerOptions, AuditPolicy } from '../../control-plane/apiserver/index.ts';
import {
  createCertificateSigner,
  createOutbound,
  createTokenSigner,
  type HttpOutbound,
  jsonWebSignatures,
  kubeconfigText,
  loadOrCreateCertificates,
  openAuditLog,
  startHttpServer,
  verifySignature,
} from '../../control-plane/apiserver/http/index.ts';
import { StoreError } from '../../control-plane/etcd/index.ts';
import { type Disk, type Packages, type RepoServer, SocketError, subDisk, type World } from '../../platform/index.ts';
import { checkEncryption } from './check-encryption.ts';
import { type Cluster, startCluster } from './cluster.ts';
import { folderHome, memoryHome, pastFolder } from './control-planes/index.ts';
import { openEtcdDoor } from './etcd-door.ts';
import { startLabDocker } from './lab-docker.ts';
import { openOuterEtcd, type OuterEtcdOptions } from './external-etcd.ts';
import { labFactsOf } from './restore/restore-objects.ts';
import { version } from './version.ts';

const dockerFolder = 'docker';
const volumesFolder = 'volumes';

/** This file in the lab's folder keeps the port of the last start. */
export const portFile = 'port';
const portMax = 65_535;

export interface HostOptions extends OuterEtcdOptions, Pick<ApiServerOptions, 'encryption'> {
  /** Its disk is the lab's folder. */
  readonly world: World;
  /** The place of that folder on this machine. Without it, Docker has no socket. */
  readonly folder?: string;
  /** If false, the state stays in memory, and only keys and certificates are written to the disk. */
  readonly persistent: boolean;
  /** If the store is damaged, opens it with everything that can be read, and logs what is lost. */
  readonly salvage?: boolean;
  /** A snapshot of etcd that replaces what the store has. */
  readonly snapshot?: Uint8Array;
  readonly port: number;
  readonly nodes: number;
  /** 1, 3 or 5. Default: as many as the last time, or one. */
  readonly controlPlanes?: number | undefined;
  /** Whether the default scheduler prefers the fullest node. Default: the emptiest. */
  readonly binPacking?: boolean;
  readonly unknownImages: 'error' | 'placeholder';
  readonly preloadPath: string;
  /** A folder on the real machine for the files of pods' Node.js programs. */
  readonly programsFolder: string;
  /** Where `npm install` and other versions of Node.js come from. Default: nowhere. */
  readonly packages?: Packages;
  /** Reads git repositories. Default: the cluster has no Applications. */
  readonly repoServer?: RepoServer;
  readonly log: (line: string) => void;
  /** Users who may log in besides the administrator. Kubernetes: --token-auth-file, --authentication-config. */
  readonly authentication?: Pick<ApiServerOptions, 'tokens' | 'authenticationConfiguration'>;
  /** Which requests to the API server are recorded, and in which file of the machine. Default: none. */
  readonly audit?: { readonly policy: AuditPolicy; readonly file: string };
}

/** The cluster's data is damaged. */
export class DamagedDataError extends Error {
  /** Says which file is damaged, where, and what is lost. */
  readonly report: string;
  constructor(report: string) {
    super(
      `The cluster's data is damaged: ${report}. To start with everything that can be read, run: drydock up --salvage`,
    );
    this.report = report;
  }
}

/** A running cluster that other programs can reach. */
export interface ClusterHost {
  readonly cluster: Cluster;
  /** https://127.0.0.1:PORT */
  readonly server: string;
  /** The administrator's kubeconfig, as text. */
  readonly kubeconfig: string;
  /** Resolves when all nodes are Ready. */
  readonly ready: Promise<void>;
  /**
   * Only on an etcd of other processes. Resolves with one line for the user if the host can't go on. It has then begun
   * to stop, and stop() waits for the end.
   */
  readonly failed?: Promise<Error> | undefined;
  stop(): Promise<void>;
}

/**
 * Opens the lab's folder and serves its cluster over HTTPS. Rejects if the folder is in use or damaged, or if the port
 * is taken.
 */
export async function startHost(options: HostOptions): Promise<ClusterHost> {
  const host = await openInOrder((onOpen) => openHost(options, onOpen));
  host.failed?.then(host.stop).catch((error: unknown) => options.log(`the lab can't stop: ${messageOf(error)}`));
  return host;
}

/** Opens the parts of a host. If one fails, those before it are closed. */
export async function openInOrder<T>(
  open: (onOpen: (close: Closer) => void) => Promise<T>,
): Promise<T & { stop(): Promise<void> }> {
  const closers: Closer[] = [];
  const inTurn = createTurns();
  /** Closes what was opened, the last first. A second call waits for the first. */
  const stop = () =>
    inTurn(async () => {
      for (let close = closers.pop(); close !== undefined; close = closers.pop()) await close();
    });
  try {
    return { ...(await open((close) => closers.push(close))), stop };
  } catch (error) {
    await stop();
    throw error instanceof StoreError && error.code === 'corrupt' ? new DamagedDataError(error.message) : error;
  }
}

type Closer = () => Promise<void> | void;

/** Starts the parts of the host one after the other, and calls onOpen with how to close each. */
async function openHost(options: HostOptions, onOpen: (close: Closer) => void): Promise<Omit<ClusterHost, 'stop'>> {
  const { world } = options;
  const lock = await world.disk.lock();
  onOpen(() => lock.dispose());
  const certificates = await loadOrCreateCertificates(world.disk, 'pki', world);
  const hasRun = (await world.disk.read(portFile)) !== undefined; // it is written after the store's first data
  const outerEtcd = await openOuterEtcd(options, certificates.authority.certificatePem, hasRun);
  onOpen(() => outerEtcd?.close());
  const folder = { disk: world.disk, hadData: hasRun, salvage: options.salvage === true, log: options.log };
  const store = outerEtcd ?? (options.persistent ? folderHome(folder) : memoryHome());
  let port: number | undefined;
  let outbound: HttpOutbound | undefined;
  const runtime = {
    unknownImages: options.unknownImages,
    processFiles: {
      preloadPath: options.preloadPath,
      rootFolder: options.programsFolder,
      packages: options.packages,
      onVersionNote: options.log,
      onUnconfined: sayOnce(options.log, unconfinedText),
    },
  };
  const started = createDeferred<Cluster>();
  const docker = await startLabDocker({
    world: { ...world, disk: { ...world.disk, ...subDisk(world.disk, dockerFolder) } },
    folder: options.folder && `${options.folder}/${dockerFolder}`,
    runtime,
    certificates,
    cluster: started.promise,
    log: options.log,
  });
  onOpen(() => docker.dispose());
  const cluster = await startCluster({
    world,
    store,
    spec: {
      nodes: options.nodes,
      encryption: options.encryption,
      etcdHealth: outerEtcd?.health,
      controlPlanes: options.controlPlanes,
      async checkStore(opened, catchUp) {
        if (options.snapshot !== undefined) {
          const lab = labFactsOf({ ...options, authorityPem: certificates.authority.certificatePem });
          const { restoreAtStart } = await import('./restore/restorer.ts');
          const { revision, items } = await restoreAtStart(opened, options.snapshot, {
            lab,
            machineClock: world.clock,
            catchUp,
          });
          options.log(`restored a snapshot of revision ${revision} with ${items.length} keys`);
        }
        await checkEncryption(opened, options);
      },
      binPacking: options.binPacking === true,
      authorityPem: certificates.authority.certificatePem,
      tokenSigner: createTokenSigner(certificates.tokenKeyPem),
      apiPort: () => port,
      ...(options.persistent ? { momentsDisk: subDisk(world.disk, pastFolder), clockDisk: world.disk } : {}),
      ...(options.persistent ? { volumesDisk: subDisk(world.disk, volumesFolder) } : {}),
      log: options.log,
      certificateSigner: createCertificateSigner(certificates.authority, world),
      verifySignature,
      ...(options.authentication === undefined
        ? {}
        : { authentication: { ...options.authentication, signatures: jsonWebSignatures } }),
      frontProxyCa: certificates.frontProxy.authority.certificatePem,
      outbound(dialer) {
        const opened = createOutbound({ clock: world.clock, dialer, frontProxy: certificates.frontProxy.client });
        onOpen(() => opened.dispose());
        return (outbound = opened);
      },
      runtime: { ...runtime, pushedImage: docker.pushedImage },
      docker: docker.lists,
      repoServer: options.repoServer,
    },
  });
  onOpen(() => cluster.stop());
  started.resolve(cluster);
  onOpen(docker.stopContainers);
  onOpen(openEtcdDoor({ world, etcd: cluster.controlPlanes, ready: cluster.ready, log: options.log }));
  const audit = openAudit(options, onOpen);
  const http = await listenAsBefore(world.disk, options, (wanted) =>
    startHttpServer({
      apiServer: cluster.apiServer,
      world,
      clusterClock: cluster.clock,
      port: wanted,
      certificates,
      kubelets: cluster.kubelets,
      dialer: cluster.network,
      version,
      ...(outbound === undefined ? {} : { outbound }),
      ...(audit === undefined ? {} : { audit }),
    }),
  );
  onOpen(() => http.close());
  port = http.port;
  const server = `https://127.0.0.1:${port}`;
  return {
    cluster,
    server,
    ready: cluster.ready,
    failed: outerEtcd?.lost,
    kubeconfig: kubeconfigText({
      server,
      authorityPem: certificates.authority.certificatePem,
      client: certificates.admin,
    }),
  };
}

/** Opens the audit log, if there is one. */
export function openAudit({ audit, world, log }: HostOptions, onOpen: (close: Closer) => void) {
  if (audit === undefined) return undefined;
  const sink = openAuditLog(audit.file, world.clock, log);
  onOpen(() => sink.close());
  return { policy: audit.policy, sink };
}

const unconfinedText =
  "A program in a container can reach this user's files, because its Node.js has no permission model. Run only programs that you trust.";

function sayOnce(log: (line: string) => void, line: string): () => void {
  let isSaid = false;
  return () => {
    if (!isSaid) log(line);
    isSaid = true;
  };
}

/**
 * If any port will do, uses the port of the last start, so that programs with the old address find the cluster again.
 */
async function listenAsBefore<T extends { readonly port: number }>(
  disk: Disk,
  options: HostOptions,
  listen: (port: number) => Promise<T>,
): Promise<T> {
  const remembered = options.port === 0 && options.persistent ? await readPort(disk) : options.port;
  let http: T;
  try {
    http = await listen(remembered);
  } catch (error) {
    if (options.port !== 0 || !(error instanceof SocketError)) throw error;
    http = await listen(0); // another program uses the old port now
  }
  if (options.persistent && http.port !== remembered) await disk.writeAtomic(portFile, encodeText(String(http.port)));
  return http;
}

/** Returns the port of the last start. Returns 0 if the file is missing or has no port. */
async function readPort(disk: Disk): Promise<number> {
  const port = Number(decodeText((await disk.read(portFile)) ?? new Uint8Array()));
  return Number.isInteger(port) && port > 0 && port <= portMax ? port : 0;
}
