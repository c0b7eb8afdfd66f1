// The flags of Kubernetes 1.34.
import type { FlagTable } from './flags.ts';

const shared: FlagTable = {
  bool: `contention-profiling disable-http2-serving help log-json-split-stream log-text-split-stream
    permit-address-sharing permit-port-sharing profiling version`,
  int: `http2-max-streams-per-connection secure-port v`,
  duration: `authentication-token-webhook-cache-ttl authorization-webhook-cache-authorized-ttl
    authorization-webhook-cache-unauthorized-ttl log-flush-frequency`,
  list: `disabled-metrics emulated-version feature-gates requestheader-allowed-names requestheader-extra-headers-prefix
    requestheader-group-headers requestheader-uid-headers requestheader-username-headers tls-cipher-suites`,
  text: `allow-metric-labels allow-metric-labels-manifest bind-address cert-dir client-ca-file log-json-info-buffer-size
    log-text-info-buffer-size logging-format requestheader-client-ca-file show-hidden-metrics-for-version tls-cert-file
    tls-min-version tls-private-key-file tls-sni-cert-key vmodule`,
};

export const apiServerFlags: FlagTable = {
  bool: `${shared.bool} aggregator-reject-forwarding-redirect allow-privileged anonymous-auth
    audit-log-batch-throttle-enable audit-log-compress audit-log-truncate-enabled audit-webhook-batch-throttle-enable
    audit-webhook-truncate-enabled emulation-forward-compatible enable-aggregator-routing enable-bootstrap-token-auth
    enable-garbage-collector enable-logs-handler enable-priority-and-fairness
    encryption-provider-config-automatic-reload runtime-config-emulation-forward-compatible
    service-account-extend-token-expiration service-account-lookup shutdown-send-retry-after watch-cache`,
  int: `${shared.int} audit-log-batch-buffer-size audit-log-batch-max-size audit-log-batch-throttle-burst
    audit-log-maxage audit-log-maxbackup audit-log-maxsize audit-log-truncate-max-batch-size
    audit-log-truncate-max-event-size audit-webhook-batch-buffer-size audit-webhook-batch-max-size
    audit-webhook-batch-throttle-burst audit-webhook-truncate-max-batch-size audit-webhook-truncate-max-event-size
    default-not-ready-toleration-seconds default-unreachable-toleration-seconds delete-collection-workers
    kubernetes-service-node-port lease-reuse-duration-seconds max-connection-bytes-per-sec
    max-mutating-requests-inflight max-requests-inflight min-request-timeout`,
  float: `audit-log-batch-throttle-qps audit-webhook-batch-throttle-qps goaway-chance`,
  duration: `${shared.duration} audit-log-batch-max-wait audit-webhook-batch-max-wait audit-webhook-initial-backoff
    coordinated-leadership-lease-duration coordinated-leadership-renew-deadline coordinated-leadership-retry-period
    etcd-compaction-interval etcd-count-metric-poll-period etcd-db-metric-poll-interval etcd-healthcheck-timeout
    etcd-readycheck-timeout event-ttl kubelet-timeout livez-grace-period request-timeout
    service-account-max-token-expiration shutdown-delay-duration shutdown-watch-termination-grace-period
    storage-initialization-timeout`,
  list: `${shared.list} admission-control api-audiences authorization-mode cors-allowed-origins
    disable-admission-plugins enable-admission-plugins etcd-servers etcd-servers-overrides
    kubelet-preferred-address-types oidc-signing-algs service-account-issuer service-account-key-file
    strict-transport-security-directives watch-cache-sizes`,
  text: `${shared.text} admission-control-config-file advertise-address audit-log-format audit-log-mode audit-log-path
    audit-log-version audit-policy-file audit-webhook-config-file audit-webhook-mode audit-webhook-version
    authentication-config authentication-token-webhook-config-file authentication-token-webhook-version
    authorization-config authorization-policy-file authorization-webhook-config-file authorization-webhook-version
    debug-socket-path egress-selector-config-file encryption-provider-config endpoint-reconciler-type etcd-cafile
    etcd-certfile etcd-keyfile etcd-prefix external-hostname kubelet-certificate-authority kubelet-client-certificate
    kubelet-client-key oidc-ca-file oidc-client-id oidc-groups-claim oidc-groups-prefix oidc-issuer-url
    oidc-required-claim oidc-username-claim oidc-username-prefix peer-advertise-ip peer-advertise-port peer-ca-file
    proxy-client-cert-file proxy-client-key-file runtime-config service-account-jwks-uri
    service-account-signing-endpoint service-account-signing-key-file service-cluster-ip-range service-node-port-range
    storage-backend storage-media-type token-auth-file tracing-config-file`,
};

export const controllerManagerFlags: FlagTable = {
  bool: `${shared.bool} allocate-node-cidrs authentication-skip-lookup authentication-tolerate-lookup-failure
    configure-cloud-routes disable-attach-detach-reconcile-sync disable-force-detach-on-timeout
    enable-dynamic-provisioning enable-garbage-collector enable-hostpath-provisioner enable-leader-migration
    leader-elect use-service-account-credentials`,
  int: `${shared.int} concurrent-cron-job-syncs concurrent-daemonset-syncs concurrent-deployment-syncs
    concurrent-endpoint-syncs concurrent-ephemeralvolume-syncs concurrent-gc-syncs
    concurrent-horizontal-pod-autoscaler-syncs concurrent-job-syncs concurrent-namespace-syncs concurrent-rc-syncs
    concurrent-replicaset-syncs concurrent-resource-quota-syncs concurrent-service-endpoint-syncs
    concurrent-service-syncs concurrent-serviceaccount-token-syncs concurrent-statefulset-syncs
    concurrent-ttl-after-finished-syncs concurrent-validating-admission-policy-status-syncs kube-api-burst
    large-cluster-size-threshold max-endpoints-per-slice mirroring-concurrent-service-endpoint-syncs
    mirroring-max-endpoints-per-subset node-cidr-mask-size node-cidr-mask-size-ipv4 node-cidr-mask-size-ipv6
    pv-recycler-increment-timeout-nfs pv-recycler-minimum-timeout-hostpath pv-recycler-minimum-timeout-nfs
    pv-recycler-timeout-increment-hostpath terminated-pod-gc-threshold`,
  float: `horizontal-pod-autoscaler-tolerance kube-api-qps node-eviction-rate secondary-node-eviction-rate
    unhealthy-zone-threshold`,
  duration: `${shared.duration} attach-detach-reconcile-sync-period cluster-signing-duration controller-start-interval
    endpoint-updates-batch-period endpointslice-updates-batch-period horizontal-pod-autoscaler-cpu-initialization-period
    horizontal-pod-autoscaler-downscale-stabilization horizontal-pod-autoscaler-initial-readiness-delay
    horizontal-pod-autoscaler-sync-period leader-elect-lease-duration leader-elect-renew-deadline
    leader-elect-retry-period legacy-service-account-token-clean-up-period min-resync-period
    mirroring-endpointslice-updates-batch-period namespace-sync-period node-monitor-grace-period node-monitor-period
    node-startup-grace-period pvclaimbinder-sync-period resource-quota-sync-period route-reconciliation-period`,
  list: `${shared.list} authorization-always-allow-paths controllers`,
  text: `${shared.text} authentication-kubeconfig authorization-kubeconfig cidr-allocator-type cloud-config
    cloud-provider cluster-cidr cluster-name cluster-signing-cert-file cluster-signing-key-file
    cluster-signing-kube-apiserver-client-cert-file cluster-signing-kube-apiserver-client-key-file
    cluster-signing-kubelet-client-cert-file cluster-signing-kubelet-client-key-file
    cluster-signing-kubelet-serving-cert-file cluster-signing-kubelet-serving-key-file
    cluster-signing-legacy-unknown-cert-file cluster-signing-legacy-unknown-key-file external-cloud-volume-plugin
    flex-volume-plugin-dir kube-api-content-type kubeconfig leader-elect-resource-lock leader-elect-resource-name
    leader-elect-resource-namespace leader-migration-config master pv-recycler-pod-template-filepath-hostpath
    pv-recycler-pod-template-filepath-nfs root-ca-file service-account-private-key-file service-cluster-ip-range`,
};

export const schedulerFlags: FlagTable = {
  bool: `${shared.bool} authentication-skip-lookup authentication-tolerate-lookup-failure leader-elect`,
  int: `${shared.int} kube-api-burst`,
  float: `kube-api-qps`,
  duration: `${shared.duration} leader-elect-lease-duration leader-elect-renew-deadline leader-elect-retry-period
    pod-max-in-unschedulable-pods-duration`,
  list: `${shared.list} authorization-always-allow-paths`,
  text: `${shared.text} authentication-kubeconfig authorization-kubeconfig config kube-api-content-type kubeconfig
    leader-elect-resource-lock leader-elect-resource-name leader-elect-resource-namespace master write-config-to`,
};
