/** The parts of bootstrap(), with the names in upstream's health checks. */
export const bootstrapHooks = [
  'poststarthook/start-system-namespaces-controller',
  'poststarthook/start-cluster-authentication-info-controller',
  'poststarthook/rbac/bootstrap-roles',
  'poststarthook/scheduling/bootstrap-system-priority-classes',
  'poststarthook/bootstrap-controller',
  'poststarthook/start-kubernetes-service-cidr-controller',
];
/** The same for the aggregator. */
export const aggregationHooks = [
  'poststarthook/apiservice-registration-controller',
  'poststarthook/apiservice-status-remote-available-controller',
  'poststarthook/apiservice-discovery-controller',
  'poststarthook/kube-apiserver-autoregistration',
  'autoregister-completion',
];
/** The same for flow control. */
export const flowControlHooks = [
  'poststarthook/priority-and-fairness-config-consumer',
  'poststarthook/priority-and-fairness-filter',
  'poststarthook/priority-and-fairness-config-producer',
];
