/** The lab's CSI driver and provisioner. Its volumes are like the disks of a cloud: every node can attach them. */
export const labDriver = 'disk.lab.drydock.dev';
/** The name of the driver's ServiceAccount in kube-system, and of its ClusterRole and ClusterRoleBinding. */
export const labDriverAccount = 'lab-disk-driver';

/** The default StorageClass of the lab. */
export const labStorageClass = 'standard';

/**
 * The provisioners of minikube, kind and k3s, Docker Desktop and MicroK8s. They only make a folder on one machine, so
 * the lab's provisioner can stand in for them. It does not stand in for those of clouds.
 */
const localProvisioners = [
  'k8s.io/minikube-hostpath',
  'rancher.io/local-path',
  'docker.io/hostpath',
  'microk8s.io/hostpath',
];

/** True if the lab makes volumes for classes with this provisioner. */
export const isLabProvisioner = (name: string | undefined): boolean =>
  name === labDriver || localProvisioners.includes(name ?? '');
