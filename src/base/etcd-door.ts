/**
 * This file in the lab's folder has the addresses of etcd's members, with commas between them, etcd-1 first. The host
 * writes it a moment after the cluster is ready, when the certificates are there, and again when the members change.
 */
export const etcdEndpointsFile = 'etcd-endpoints';

/** This folder in the lab's folder has etcd's own certificates, as with kubeadm. */
export const etcdCertificatesFolder = 'pki/etcd';

/** The variables that point etcdctl at a lab. endpoints is the text of the endpoints file. */
export function etcdVariables(labFolder: string, endpoints: string) {
  const folder = `${labFolder}/${etcdCertificatesFolder}`;
  return {
    ETCDCTL_ENDPOINTS: endpoints.trim(),
    ETCDCTL_CACERT: `${folder}/ca.crt`,
    ETCDCTL_CERT: `${folder}/admin.crt`,
    ETCDCTL_KEY: `${folder}/admin.key`,
  };
}

/** A member's log has a line for each request of a client, which begins so. Lessons look for these lines. */
export const etcdRequestMark = 'client request: ';
