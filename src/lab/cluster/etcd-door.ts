import { type EtcdCertificates, loadOrCreateEtcdCertificates } from '../../control-plane/apiserver/http/index.ts';
import {
  createMutex,
  type Disposable,
  decodeText,
  encodeText,
  etcdCertificatesFolder,
  etcdEndpointsFile,
  messageOf,
  lazyLoad,
} from '../../base/index.ts';
import { Door } from '../../control-plane/etcd/door/index.ts';
import type { Members } from '../../control-plane/etcd/index.ts';
import type { World } from '../../platform/index.ts';

export interface EtcdDoorOptions {
  /** Its disk is the lab's folder. */
  readonly world: World;
  readonly etcd: {
    /** Undefined if etcd is outside of the lab. */
    readonly members: Members | undefined;
    /** Fires when members have come, gone, stopped or started. */
    onChange(listener: () => void): Disposable;
    /** Adds a line to a member's own log. */
    readonly logOfMember?: (member: string, line: string) => void;
  };
  /** The certificates are made after this, so that the cluster's start does not wait for them. */
  readonly ready: Promise<void>;
  readonly log: (line: string) => void;
}

/** Lets clients of etcd reach its members, and tells them where by a file in the lab's folder. Returns how to close. */
export function openEtcdDoor({ world, etcd, ready, log }: EtcdDoorOptions): () => Promise<void> {
  const { disk } = world;
  const inTurn = createMutex();
  const certificates = lazyLoad<EtcdCertificates>(() =>
    loadOrCreateEtcdCertificates(disk, etcdCertificatesFolder, world, log),
  );
  const tls = async () => {
    const { ca, server } = await certificates();
    return { ca: ca.certificatePem, cert: server.certificatePem, key: server.keyPem };
  };
  let door: Door | undefined;
  let written = '';
  let [isReady, isClosed] = [false, false];
  const update = async () => {
    if (isClosed) return;
    if (etcd.members === undefined) return disk.remove(etcdEndpointsFile);
    if (door === undefined) {
      written = decodeText((await disk.read(etcdEndpointsFile)) ?? new Uint8Array());
      door = new Door({ world, tls, log, logOfMember: etcd.logOfMember, endpointsBefore: written.split(',') });
    }
    const endpoints = (await door.serve(etcd.members)).join(',');
    if (!isReady) return;
    await certificates(); // a client reads its certificate before it connects
    if (endpoints !== written) await disk.writeAtomic(etcdEndpointsFile, encodeText(endpoints));
    written = endpoints;
  };
  const updateSoon = () => void inTurn(update).catch((error) => log(`etcdctl can't reach etcd: ${messageOf(error)}`));
  const changes = etcd.onChange(updateSoon);
  updateSoon();
  ready.then(
    async () => {
      await world.clock.sleep(0);
      isReady = true;
      updateSoon();
    },
    () => undefined,
  );
  return async () => {
    isClosed = true;
    changes.dispose();
    await inTurn(async () => door?.serve(undefined));
  };
}
