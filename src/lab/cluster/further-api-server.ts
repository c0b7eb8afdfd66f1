import { createApiServer } from '../../control-plane/apiserver/index.ts';
import {
  createTokenSigner,
  jsonWebSignatures,
  kubeconfigText,
  startHttpServer,
  verifySignature,
} from '../../control-plane/apiserver/http/index.ts';
import { assertDefined } from '../../base/index.ts';
import { SocketError } from '../../platform/index.ts';
import { checkEncryption } from './check-encryption.ts';
import { type ClusterHost, connectOuterEtcd, openAudit, openLabFolder } from './host.ts';
import type { HostOptions } from './host-options.ts';
import { apiAddress } from './node-settings.ts';
import { openInOrder } from './open-in-order.ts';
import { portabilityRules } from './portability-rules.ts';
import { folderCertificateRefusal } from './migrations/folder-certificates.ts';
import { version } from './version.ts';

/**
 * One more API server for the cluster in the etcd of --etcd-servers. Nodes, controllers and the pods' network are in
 * the other process, so it can't serve logs, exec or proxies, and it can't call webhooks.
 */
export function startFurtherApiServer(options: HostOptions): Promise<Omit<ClusterHost, 'cluster'>> {
  const { world, log } = options;
  return openInOrder(async (onOpen) => {
    const start = await openLabFolder(options, onOpen);
    const { certificates } = start;
    const authorityPem = certificates.authority.certificatePem;
    const store = assertDefined(await connectOuterEtcd(start), 'the etcd of --etcd-servers');
    await checkEncryption(store, options);
    const apiServer = createApiServer({
      world,
      store,
      address: apiAddress,
      admission: { podTopologyLabels: false, portability: portabilityRules },
      encryption: options.encryption,
      tokenSigner: createTokenSigner(certificates.tokenKeyPem),
      clientCa: authorityPem,
      frontProxyCa: certificates.frontProxy.authority.certificatePem,
      verifySignature,
      signatures: jsonWebSignatures,
      ...options.authentication,
      components: store.health,
      onProblem: log,
      checksApiServices: false,
    });
    onOpen(() => apiServer.stop());
    await apiServer.start();
    const audit = openAudit(options, onOpen);
    const http = await startHttpServer({
      apiServer,
      world,
      port: options.port,
      certificates,
      certificateRefusal: folderCertificateRefusal,
      kubelets: { connect: () => undefined },
      dialer: { dial: () => Promise.reject(new SocketError('ECONNREFUSED', 'the pods run in another process')) },
      version,
      ...(audit === undefined ? {} : { audit }),
    });
    onOpen(() => http.close());
    const server = `https://127.0.0.1:${http.port}`;
    return {
      server,
      ready: Promise.resolve(),
      kubeconfig: kubeconfigText({ server, authorityPem, client: certificates.admin }),
    };
  });
}
