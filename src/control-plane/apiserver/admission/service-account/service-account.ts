import {
  type Container,
  isMirrorPod,
  type KubernetesObject,
  newStatusError,
  type Pod,
  type PodSpec,
  randomSuffix,
  type ServiceAccount,
  type StatusError,
  type Volume,
  type VolumeMount,
  secretNamesOf,
} from '../../../../kubernetes/api/index.ts';
import type { Random } from '../../../../platform/index.ts';
import { deepFreeze } from '../../../../base/index.ts';
import type { ResourceCache } from '../../watchcache/index.ts';
import type { AdmissionPlugin } from '../chain.ts';
import { forbid, forbidEarly } from '../forbidden.ts';
import { Accounts, defaultAccount, type WaitSources } from './accounts.ts';
import { limitsSecrets, unlistedEphemeralSecret, unlistedSecret } from './secret-references.ts';

/** The folder of the service account's token in each container. Kubernetes: serviceaccount.DefaultAPITokenMountPath. */
const mountPath = '/var/run/secrets/kubernetes.io/serviceaccount';
const volumePrefix = 'kube-api-access-';

/** The same for every pod. Only the name of the volume differs. Kubernetes: serviceaccount.TokenVolumeSource. */
const projected = deepFreeze({
  sources: [
    { serviceAccountToken: { expirationSeconds: 3607, path: 'token' } },
    { configMap: { name: 'kube-root-ca.crt', items: [{ key: 'ca.crt', path: 'ca.crt' }] } },
    {
      downwardAPI: { items: [{ path: 'namespace', fieldRef: { apiVersion: 'v1', fieldPath: 'metadata.namespace' } }] },
    },
  ],
  defaultMode: 420,
});

/** Gives each pod a service account and its token. Kubernetes: plugin/pkg/admission/serviceaccount. */
export function serviceAccount(cache: ResourceCache, sources: WaitSources): AdmissionPlugin {
  const { random } = sources;
  const accounts = new Accounts(cache, sources);
  return {
    name: 'ServiceAccount',
    handles: ['CREATE pods', 'UPDATE pods/ephemeralcontainers'],
    admit(call, object) {
      if (call.operation !== 'CREATE') return object;
      const pod = object as Pod;
      const refuse: Refuse = (why) => forbidEarly(call, why);
      if (isMirrorPod(pod)) return checkMirrorPod(pod, refuse);
      const name = pod.spec.serviceAccountName || defaultAccount;
      const account = accounts.get(call.namespace, name);
      if (account !== undefined) return withAccount(pod, account, random, refuse);
      const missing = () => refuse(missingText(call.namespace, name));
      if (name !== defaultAccount) throw missing();
      // If the namespace is new, the controller may not have created the account yet.
      return accounts.whenDefault(call.namespace).then((late) => {
        if (late === undefined) throw missing();
        return withAccount(pod, late, random, refuse);
      });
    },
    validate(call, object) {
      const pod = object as Pod;
      const { namespace, operation } = call;
      const refuse: Refuse = (why) => forbid(call, why);
      if (operation === 'CREATE' && isMirrorPod(pod)) {
        checkMirrorPod(pod, refuse);
        return;
      }
      const name = pod.spec.serviceAccountName ?? '';
      if (name === '') throw refuse(`no service account specified for pod ${namespace}/${pod.metadata.name}`);
      const account = accounts.get(namespace, name);
      if (account === undefined) throw refuse(missingText(namespace, name));
      if (operation === 'CREATE') checkSecrets(pod, account, refuse);
      else if (limitsSecrets(account)) {
        const why = unlistedEphemeralSecret(pod.spec, account);
        // As upstream, this error has no reason.
        if (why !== undefined) throw newStatusError(500, '', why);
      }
    },
  };
}

type Refuse = (why: string) => StatusError;

function missingText(namespace: string, name: string): string {
  return `error looking up service account ${namespace}/${name}: serviceaccount "${name}" not found`;
}

/** A mirror pod describes a pod that its kubelet already runs. So it gets nothing, and must not ask for anything. */
function checkMirrorPod(pod: Pod, refuse: Refuse): KubernetesObject {
  if (pod.spec.serviceAccountName) throw refuse('a mirror pod may not reference service accounts');
  if (secretNamesOf(pod).some(Boolean)) throw refuse('a mirror pod may not reference secrets');
  if (
    pod.spec.volumes?.some((volume) =>
      volume.projected?.sources?.some((source) => source.serviceAccountToken !== undefined),
    )
  ) {
    throw refuse('a mirror pod may not use ServiceAccountToken volume projections');
  }
  return pod as KubernetesObject;
}

function withAccount(pod: Pod, account: ServiceAccount, random: Random, refuse: Refuse): KubernetesObject {
  const { name } = account.metadata;
  let spec: PodSpec =
    pod.spec.serviceAccountName === name && pod.spec.serviceAccount === name
      ? pod.spec
      : { ...pod.spec, serviceAccountName: name, serviceAccount: name };
  if (pod.spec.automountServiceAccountToken ?? account.automountServiceAccountToken ?? true)
    spec = withToken(spec, random);
  if ((spec.imagePullSecrets ?? []).length === 0 && (account.imagePullSecrets ?? []).length > 0) {
    spec = { ...spec, imagePullSecrets: account.imagePullSecrets as NonNullable<PodSpec['imagePullSecrets']> };
  }
  const complete = (spec === pod.spec ? pod : { ...pod, spec }) as Pod;
  checkSecrets(complete, account, refuse);
  return complete as KubernetesObject;
}

function checkSecrets(pod: Pod, account: ServiceAccount, refuse: Refuse): void {
  if (!limitsSecrets(account)) return;
  const why = unlistedSecret(pod, account);
  if (why !== undefined) throw refuse(why);
}

/** Adds the token's volume and mounts. Uses concat: a spread leaves room for 16 more items in each pod's lists. */
function withToken(spec: PodSpec, random: Random): PodSpec {
  const containers = spec.containers ?? [];
  const initContainers = spec.initContainers ?? [];
  const needed = containers.some(lacksMount) || initContainers.some(lacksMount);
  if (!needed) return spec;
  const volumes = spec.volumes ?? [];
  const present = volumes.find((volume) => volume.name.startsWith(volumePrefix))?.name;
  const name = present ?? freeName(volumes, random);
  const mount: VolumeMount = { name, readOnly: true, mountPath };
  const addMount = (container: Container): Container =>
    lacksMount(container)
      ? {
          ...container,
          volumeMounts: (container.volumeMounts ?? []).concat(mount),
        }
      : container;
  return {
    ...spec,
    ...(present === undefined ? { volumes: volumes.concat({ name, projected }) } : {}),
    containers: containers.map(addMount),
    ...(initContainers.length === 0 ? {} : { initContainers: initContainers.map(addMount) }),
  };
}

function lacksMount(container: Container): boolean {
  return container.volumeMounts === undefined || !container.volumeMounts.some((mount) => mount.mountPath === mountPath);
}

function freeName(volumes: readonly Volume[], random: Random): string {
  for (;;) {
    const name = volumePrefix + randomSuffix(5, random.next);
    if (!volumes.some((volume) => volume.name === name)) return name;
  }
}
