/**
 * The fields that name an object, by its kind. Each is the end of a path without list indices, which starts with the
 * document's kind. No schema is needed, so they also hold in custom kinds, patches and kustomizations.
 */
const fieldsByKind: Readonly<Record<string, string>> = {
  ConfigMap: 'configMap.name configMapRef.name configMapKeyRef.name configMapGenerator.name',
  Secret: `secret.name secretRef.name secretKeyRef.name secretGenerator.name secretName imagePullSecrets.name
    ServiceAccount.secrets.name certificateRefs.name nodePublishSecretRef.name nginx.ingress.kubernetes.io/auth-secret`,
  Service: `service.name spec.serviceName backend.serviceName backendRef.name backendRefs.name spec.subdomain
    Endpoints.metadata.name kubernetes.io/service-name`,
  ServiceAccount: 'serviceAccountName spec.serviceAccount kubernetes.io/service-account.name',
  PersistentVolumeClaim: 'claimName claimRef.name persistentVolumeClaimName',
  PersistentVolume: 'spec.volumeName',
  StorageClass: 'storageClassName',
  IngressClass: 'ingressClassName',
  PriorityClass: 'priorityClassName',
  RuntimeClass: 'runtimeClassName',
  GatewayClass: 'gatewayClassName',
  Gateway: 'parentRefs.name',
  ValidatingAdmissionPolicy: 'ValidatingAdmissionPolicyBinding.spec.policyName',
  Namespace: 'namespace namespaces kubernetes.io/metadata.name',
  'Deployment StatefulSet ReplicaSet ReplicationController': 'Kustomization.replicas.name',
  '*': 'patches.target.name targets.select.name targets.reject.name replacements.source.name',
};

const kindsByField: ReadonlyMap<string, readonly string[]> = new Map(
  Object.entries(fieldsByKind).flatMap(([kinds, fields]) =>
    fields.split(/\s+/).map((field) => [field, kinds.split(' ')]),
  ),
);

/** Maps whose keys the user chooses. Only a key with a prefix has a fixed meaning there. */
const freeMaps = /^(data|stringData|labels|matchLabels|selector|nodeSelector|pairs|annotations|common\w+|parameters)$/;

/** The kinds that the field at a path can name. `*` stands for all. */
export function kindsNamedAt(path: readonly string[]): readonly string[] | undefined {
  if (hasFreeKey(path) && !path.at(-1)?.includes('/')) return undefined;
  return [1, 2, 3].map((count) => kindsByField.get(path.slice(-count).join('.'))).find(Boolean);
}

/** True if the user has chosen the last key of a path. */
export const hasFreeKey = (path: readonly string[]): boolean => freeMaps.test(path.at(-2) ?? '');
