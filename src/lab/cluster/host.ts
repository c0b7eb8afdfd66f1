import { createDeferred, encodeText, messageOf } from '../../base/index.ts';
import {
  type Certificates,
  createCertificateSigner,
  createOutbound,
  createTokenSigner,
  type HttpOutbound,
  type PortForwards,
  jsonWebSignatures,
  kubeconfigText,
  loadOrCreateCertificates,
  openAuditLog,
  startHttpServer,
  verifySignature,
} from '../../control-plane/apiserver/http/index.ts';
import { addressPoolsFile } from '../../formats/index.ts';
import { connectError } from '../../linux/kernel/net/index.ts';
import { ComputerPorts, DiskError, subDisk } from '../../platform/index.ts';
import { checkEncryption } from './check-encryption.ts';
import { type Cluster, startCluster } from './cluster.ts';
import type { ClusterSpec } from './cluster-spec.ts';
import { folderHome, memoryHome, pastFolder } from './control-planes/index.ts';
import { cannotWriteError, watchDiskAtStart } from './disk-at-start.ts';
import { openEtcdDoor } from './etcd-door.ts';
import { type OuterEtcd, openOuterEtcd } from './external-etcd.ts';
import { refuseNewerData, upgradeFolder, upgradeStore } from './format-version.ts';
import type { HostOptions } from './host-options.ts';
import { listenAsBefore, portFile } from './host-port.ts';
import { createDialFromComputer } from './dial-from-computer.ts';
import { type LabDocker, type LabDockerOptions, startLabDocker } from './lab-docker.ts';
import { folderCertificateRefusal } from './migrations/folder-certificates.ts';
import { listOpenPorts } from './open-ports.ts';
import { hasEmptyMachines } from './lab-kind.ts';
import { LessonContainers } from './lesson-containers.ts';
import { type OnOpen, openInOrder } from './open-in-order.ts';
import { AppliedFiles } from './applied-files.ts';
import { AppliedSources } from './applied-sources.ts';
import { RunAnswers } from './run-answers.ts';
import { RecentCommands } from './recent-commands.ts';
import { labFactsOf } from './restore/restore-objects.ts';
import { createTrialConditions, type TrialConditions } from './trial-conditions.ts';
import { LabTrustHold } from './trust-hold.ts';
import { version } from './version.ts';

const dockerFolder = 'docker';
const keysFolder = 'pki/encryption';
const undoFolder = 'before-restore';
const volumesFolder = 'volumes';
/** It is outside of that folder, so that the loss of the whole folder is noticed too. */
const inventoryFolder = 'volumes-inventory';

/** A running cluster that other programs can reach. */
export interface ClusterHost {
  readonly cluster: Cluster;
  /** https://127.0.0.1:PORT */
  readonly server: string;
  /** The administrator's kubeconfig, as text. */
  readonly kubeconfig: string;
  /** Resolves when all nodes are Ready and the system's pods run. */
  readonly ready: Promise<void>;
  /**
   * Resolves with one line for the user if the host can't go on: its disk has failed before it was ready, or another
   * process has taken over its etcd. It has then begun to stop, and stop() waits for the end.
   */
  readonly failed?: Promise<Error> | undefined;
  /** Gives the computer its ports back and ends port-forwards, or takes the ports again. */
  setPortsReleased?(isReleased: boolean): Promise<void>;
  stop(): Promise<void>;
}

/**
 * Opens the lab's folder and serves its cluster over HTTPS. Rejects if the folder is in use or damaged, or if the port
 * is taken.
 */
export async function startHost(options: HostOptions): Promise<ClusterHost> {
  const host = await openInOrder((onOpen) => openHost(options, onOpen)).catch((error: unknown) => {
    throw error instanceof DiskError && error.code === 'ENOSPC'
      ? cannotWriteError(options.folder, error.message)
      : error;
  });
  host.failed?.then(host.stop).catch((error: unknown) => options.log(`the lab can't stop: ${messageOf(error)}`));
  return host;
}

/** The steps of a start. The host stops in the opposite order. */
async function openHost(given: HostOptions, onOpen: OnOpen): Promise<Omit<ClusterHost, 'stop'>> {
  const trial = given.isForTrial === true ? createTrialConditions(given.world) : undefined;
  onOpen(() => trial?.dispose());
  const options = { ...given, world: trial?.world ?? given.world };
  const { world, log } = options;
  const start = await openLabFolder(options, onOpen);
  const computerPorts = trial?.computerPorts ?? new ComputerPorts(world, options.neighbours);
  if (trial === undefined) onOpen(listOpenPorts(computerPorts, options));
  const outerEtcd = await connectOuterEtcd(start);
  const trustHold = new LabTrustHold(options);
  onOpen(() => trustHold.dispose());
  const lessons = new LessonContainers(world.clock);
  const runtime = { ...runtimeOptions(options, lessons), trustHold };
  const started = createDeferred<Cluster>();
  const https: HttpsParts = {};
  const docker = await startDocker(start, { runtime, https, computerPorts }, started.promise);
  const diskWatch = watchDiskAtStart(options.folder);
  const portForwards: PortForwards = new Map();
  const foundation = {
    trial,
    outerEtcd,
    trustHold,
    computerPorts,
    portForwards,
    runtime,
    docker,
    https,
    onDiskFailure: diskWatch.onFailure,
  };
  const cluster = await startKubernetes(start, foundation).catch(diskWatch.explain);
  started.resolve(cluster);
  onOpen(() => lessons.dispose());
  if (options.strictInit !== false) lessons.watch(cluster.labTransport);
  onOpen(docker.stopContainers);
  if (trial === undefined) onOpen(openEtcdDoor({ world, etcd: cluster.controlPlanes, ready: cluster.ready, log }));
  https.port = await serveHttps(start, cluster, foundation);
  const server = `https://127.0.0.1:${https.port}`;
  const { authority, admin } = start.certificates;
  const kubeconfig = kubeconfigText({ server, authorityPem: authority.certificatePem, client: admin });
  return {
    cluster,
    server,
    kubeconfig,
    ready: cluster.ready,
    failed: outerEtcd?.lost ?? diskWatch.failsBefore(cluster.ready),
    setPortsReleased(isReleased) {
      if (isReleased) for (const forward of [...portForwards.values()]) forward.end();
      return computerPorts.setReleased(isReleased);
    },
  };
}

/** What every step of a start has. */
interface Start {
  readonly options: HostOptions;
  readonly onOpen: OnOpen;
  readonly certificates: Certificates;
  /** True if the folder has data of an earlier start. */
  readonly hasRun: boolean;
}

/** What the cluster and its HTTPS server need of each other. Each is set when it is known. */
interface HttpsParts {
  port?: number;
  outbound?: HttpOutbound;
}

/** What the cluster is built on. */
interface Foundation {
  readonly trial: TrialConditions | undefined;
  readonly outerEtcd: OuterEtcd | undefined;
  readonly trustHold: LabTrustHold;
  readonly runtime: LabDockerOptions['runtime'];
  readonly docker: LabDocker;
  readonly computerPorts: ComputerPorts;
  readonly portForwards: PortForwards;
  readonly https: HttpsParts;
  readonly onDiskFailure: (cause: string) => void;
}

/** Locks the lab's folder, and loads or makes its certificates. */
export async function openLabFolder(options: HostOptions, onOpen: OnOpen): Promise<Start> {
  const { world } = options;
  await refuseNewerData(world.disk); // even the lock would change the folder
  const lock = await world.disk.lock();
  onOpen(() => lock.dispose());
  await refuseNewerData(world.disk); // a newer Drydock may have held the lock until now
  if (options.persistent) await upgradeFolder(options);
  const certificates = await loadOrCreateCertificates(world.disk, 'pki', world, options.log);
  const hasRun = (await world.disk.read(portFile)) !== undefined; // it is written after the store's first data
  return { options, onOpen, certificates, hasRun };
}

/** Connects to the etcd of --etcd-servers, if there is one. */
export async function connectOuterEtcd({
  options,
  onOpen,
  certificates,
  hasRun,
}: Start): Promise<OuterEtcd | undefined> {
  const outerEtcd = await openOuterEtcd(options, certificates.authority.certificatePem, hasRun);
  onOpen(() => outerEtcd?.close());
  return outerEtcd;
}

/** Docker and the nodes run their containers in the same way. */
function runtimeOptions(options: HostOptions, lessons: LessonContainers): Foundation['runtime'] {
  const { unknownImages, preloadPath, programsFolder: rootFolder, packages, log } = options;
  const onUnconfined = sayOnce(log, unconfinedText);
  const notes = { onVersionNote: log, onUnconfined, onAddonsAllowed: sayOnce(log, addonsAllowedText) };
  return {
    unknownImages,
    lenientPlaceholders: options.isForTrial === true,
    volumesHideMounts: options.isForTrial === true,
    strictInit: options.strictInit !== false,
    isOfLesson: (owner) => lessons.includes(owner),
    ...(options.untrusted === true
      ? { untrusted: true }
      : { processFiles: { preloadPath, rootFolder, packages, jq: options.jq, ...notes } }),
  };
}

async function startDocker(
  { options, onOpen, certificates }: Start,
  { runtime, https, computerPorts }: Pick<Foundation, 'runtime' | 'https' | 'computerPorts'>,
  cluster: Promise<Cluster>,
): Promise<LabDocker> {
  const { world, log } = options;
  const docker = await startLabDocker({
    world: { ...world, disk: { ...world.disk, ...subDisk(world.disk, dockerFolder) } },
    folder: options.folder && `${options.folder}/${dockerFolder}`,
    salvage: options.salvage,
    buildCache: options.buildCache,
    labFolder: options.folder,
    runtime,
    computerPorts,
    certificates,
    cluster,
    async connectToApi() {
      if (https.port === undefined) throw connectError('ECONNREFUSED', 'kubernetes.default.svc', 443);
      return world.sockets.connect(https.port);
    },
    log,
  });
  onOpen(() => docker.dispose());
  return docker;
}

async function startKubernetes(
  start: Start,
  { trial, outerEtcd, trustHold, runtime, computerPorts, portForwards, docker, https, onDiskFailure }: Foundation,
): Promise<Cluster> {
  const { options, onOpen, certificates, hasRun } = start;
  const { world, log, nodes, encryption, controlPlanes, repoServer } = options;
  const folder = { disk: world.disk, hadData: hasRun, salvage: options.salvage === true, log, onDiskFailure };
  const spec: ClusterSpec = {
    ...{ nodes, controlPlanes, encryption, log },
    repoServer: repoServer && trustHold.guard(repoServer),
    ...credentialsSpec(start),
    ...disksSpec(options),
    ...trial?.spec,
    emptyMachines: await hasEmptyMachines(options, hasRun),
    isNew: !(hasRun && options.persistent) && outerEtcd === undefined && options.snapshot === undefined,
    folder: options.folder,
    binPacking: options.binPacking === true,
    isAudited: options.audit !== undefined,
    etcdHealth: outerEtcd?.health,
    checkStore: storeCheck(start, trustHold),
    checkTrust: trustHold.checkRestore,
    runtime: {
      ...runtime,
      pushedImage: docker.pushedImage,
      loadedImage: docker.loadedImage,
      ownImages: docker.ownImages,
    },
    docker: docker.lists,
    computerPorts,
    localPort: (port) => docker.publishedPort(port) ?? portForwards.get(port),
    userImages: docker.userImages,
    apiPort: () => https.port,
    savePools: (ranges) =>
      ranges.length === 0
        ? world.disk.remove(addressPoolsFile)
        : world.disk.writeAtomic(addressPoolsFile, encodeText(JSON.stringify(ranges))),
    outbound(dialer) {
      const opened = createOutbound({ clock: world.clock, dialer, frontProxy: certificates.frontProxy.client });
      onOpen(() => opened.dispose());
      return (https.outbound = opened);
    },
  };
  const store = outerEtcd ?? (options.persistent ? folderHome(folder) : memoryHome());
  const cluster = await startCluster({ world, store, spec });
  onOpen(() => cluster.stop());
  return cluster;
}

/** Who signs certificates and tokens, and who may log in. */
function credentialsSpec({
  options: { world, authentication },
  certificates,
}: Start): Pick<
  ClusterSpec,
  'authorityPem' | 'frontProxyCa' | 'tokenSigner' | 'certificateSigner' | 'verifySignature' | 'authentication'
> {
  return {
    authorityPem: certificates.authority.certificatePem,
    frontProxyCa: certificates.frontProxy.authority.certificatePem,
    tokenSigner: createTokenSigner(certificates.tokenKeyPem),
    certificateSigner: createCertificateSigner(certificates.authority, world),
    verifySignature,
    ...(authentication === undefined ? {} : { authentication: { ...authentication, signatures: jsonWebSignatures } }),
  };
}

function disksSpec({
  persistent,
  world: { disk },
}: HostOptions): Pick<
  ClusterSpec,
  'momentsDisk' | 'clockDisk' | 'volumesDisk' | 'inventoryDisk' | 'keysDisk' | 'undoDisk'
> {
  if (!persistent) return {};
  return {
    momentsDisk: subDisk(disk, pastFolder),
    clockDisk: disk,
    volumesDisk: subDisk(disk, volumesFolder),
    inventoryDisk: subDisk(disk, inventoryFolder),
    undoDisk: subDisk(disk, undoFolder),
    keysDisk: subDisk(disk, keysFolder),
  };
}

/** Before the API server starts: migrates the objects, restores the snapshot, if there is one, and checks that the keys fit the data. */
function storeCheck({ options, certificates }: Start, trustHold: LabTrustHold): NonNullable<ClusterSpec['checkStore']> {
  return async (store, catchUp, encryption) => {
    await trustHold.load(store, encryption);
    await upgradeStore(store, encryption, options);
    if (options.snapshot !== undefined) {
      const lab = labFactsOf({ ...options, encryption, authorityPem: certificates.authority.certificatePem });
      const { restoreAtStart } = await import('./restore/restorer.ts');
      const machineClock = options.world.clock;
      const { undoDisk } = disksSpec(options);
      const { revision, items, undoRevision } = await restoreAtStart(store, options.snapshot, {
        lab,
        undoDisk,
        machineClock,
        catchUp,
        checkTrust: trustHold.checkRestore,
        log: options.log,
      });
      options.log(`restored a snapshot of revision ${revision} with ${items.length} keys`);
      if (undoRevision !== undefined) options.log(`To go back: drydock restore --revision ${undoRevision}`);
    }
    await checkEncryption(store, { ...options, encryption });
    if (options.trust === true) await trustHold.trustAll();
    trustHold.announce();
  };
}

/** Resolves with the port. */
async function serveHttps(
  { options, onOpen, certificates }: Start,
  cluster: Cluster,
  { docker, portForwards, https: { outbound } }: Foundation,
): Promise<number> {
  const { world } = options;
  const audit = openAudit(options, onOpen);
  const sources = await AppliedSources.open(options.persistent ? world.disk : undefined, options.log);
  onOpen(() => sources.saved);
  const answers = await RunAnswers.open(options.persistent ? world.disk : undefined, options.log);
  onOpen(() => answers.saved);
  const http = await listenAsBefore(world.disk, options, (wanted) =>
    startHttpServer({
      apiServer: cluster.apiServer,
      world,
      clusterClock: cluster.clock,
      port: wanted,
      certificates,
      otherAuthority: cluster.nodeAuthority.authenticate,
      certificateRefusal: folderCertificateRefusal,
      kubelets: cluster.kubelets,
      dialer: cluster.network,
      portForwards,
      privateLists: [new RecentCommands(world.clock), new AppliedFiles((file) => sources.add(file)), sources, answers],
      dialFromComputer: createDialFromComputer(cluster, docker),
      version,
      ...(outbound === undefined ? {} : { outbound }),
      ...(audit === undefined ? {} : { audit }),
    }),
  );
  onOpen(() => http.close());
  return http.port;
}

/** Opens the audit log, if there is one. */
export function openAudit({ audit, world, log }: HostOptions, onOpen: OnOpen) {
  if (audit === undefined) return undefined;
  const sink = openAuditLog(audit.file, world.clock, log);
  onOpen(() => sink.close());
  return { policy: audit.policy, sink };
}

const unconfinedText =
  "A program in a container can reach this user's files, because its Node.js has no permission model. Run only programs that you trust.";

const addonsAllowedText =
  "Programs in containers are confined less than usual: this VS Code starts them only with --allow-addons. Node.js still keeps them away from this user's files, but would let them load native code. Run only programs that you trust.";

function sayOnce(log: (line: string) => void, line: string): () => void {
  let isSaid = false;
  return () => {
    if (!isSaid) log(line);
    isSaid = true;
  };
}
