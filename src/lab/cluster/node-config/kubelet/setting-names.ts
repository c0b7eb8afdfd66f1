import type { FlagTable } from '../components/index.ts';

/** The kubelet's flags. */
export const kubeletFlags: FlagTable = {
  text: `address authorization-mode boot-id-file bootstrap-kubeconfig cert-dir cgroup-driver cgroup-root
    client-ca-file cloud-provider cluster-domain config config-dir container-hints container-log-max-size
    container-runtime-endpoint containerd containerd-namespace cpu-manager-policy event-storage-age-limit
    event-storage-event-limit experimental-mounter-path hairpin-mode healthz-bind-address hostname-override
    image-credential-provider-bin-dir image-credential-provider-config image-service-endpoint
    kube-api-content-type kube-reserved-cgroup kubeconfig kubelet-cgroups lock-file
    log-json-info-buffer-size log-text-info-buffer-size logging-format machine-id-file manifest-url
    memory-manager-policy node-ip pod-cidr pod-infra-container-image pod-manifest-path provider-id
    reserved-cpus reserved-memory resolv-conf root-dir runtime-cgroups storage-driver-db storage-driver-host
    storage-driver-password storage-driver-table storage-driver-user system-cgroups system-reserved-cgroup
    tls-cert-file tls-min-version tls-private-key-file topology-manager-policy topology-manager-scope
    vmodule volume-plugin-dir`,
  list: `allowed-unsafe-sysctls cluster-dns cpu-manager-policy-options enforce-node-allocatable eviction-hard
    eviction-minimum-reclaim eviction-soft eviction-soft-grace-period feature-gates kube-reserved
    manifest-url-header node-labels qos-reserved register-with-taints system-reserved tls-cipher-suites
    topology-manager-policy-options`,
  bool: `anonymous-auth authentication-token-webhook cgroups-per-qos contention-profiling cpu-cfs-quota
    enable-controller-attach-detach enable-debugging-handlers enable-load-reader enable-server
    exit-on-lock-contention experimental-allocatable-ignore-eviction fail-cgroupv1 fail-swap-on help
    kernel-memcg-notification local-storage-capacity-isolation log-cadvisor-usage log-json-split-stream
    log-text-split-stream make-iptables-util-chains protect-kernel-defaults register-node
    rotate-certificates rotate-server-certificates runonce seccomp-default serialize-image-pulls
    storage-driver-secure version`,
  int: `application-metrics-count-limit container-log-max-files event-burst event-qps
    eviction-max-pod-grace-period healthz-port image-gc-high-threshold image-gc-low-threshold kube-api-burst
    kube-api-qps max-open-files max-pods maximum-dead-containers maximum-dead-containers-per-container
    node-status-max-images oom-score-adj pod-max-pids pods-per-core port read-only-port registry-burst
    registry-qps v`,
  duration: `authentication-token-webhook-cache-ttl authorization-webhook-cache-authorized-ttl
    authorization-webhook-cache-unauthorized-ttl cpu-cfs-quota-period cpu-manager-reconcile-period
    eviction-pressure-transition-period file-check-frequency global-housekeeping-interval
    housekeeping-interval http-check-frequency log-flush-frequency minimum-container-ttl-duration
    minimum-image-ttl-duration node-status-update-frequency runtime-request-timeout
    storage-driver-buffer-duration streaming-connection-idle-timeout sync-frequency volume-stats-agg-period`,
};

/** The fields of a KubeletConfiguration, by their type in Go. */
export const configFields: Readonly<Record<string, string>> = {
  bool: `cgroupsPerQOS cpuCFSQuota enableContentionProfiling enableControllerAttachDetach enableDebugFlagsHandler
    enableDebuggingHandlers enableProfilingHandler enableServer enableSystemLogHandler enableSystemLogQuery
    failCgroupV1 failSwapOn kernelMemcgNotification localStorageCapacityIsolation makeIPTablesUtilChains
    mergeDefaultEvictionSettings protectKernelDefaults registerNode rotateCertificates runOnce
    seccompDefault serializeImagePulls serverTLSBootstrap singleProcessOOMKill`,
  string: `address apiVersion cgroupDriver cgroupRoot clusterDomain configMapAndSecretChangeDetectionStrategy
    containerLogMaxSize containerRuntimeEndpoint contentType cpuManagerPolicy hairpinMode healthzBindAddress
    imagePullCredentialsVerificationPolicy imageServiceEndpoint kind kubeReservedCgroup kubeletCgroups
    memoryManagerPolicy podCIDR podLogsDir providerID reservedSystemCPUs resolvConf
    showHiddenMetricsForVersion staticPodPath staticPodURL systemCgroups systemReservedCgroup tlsCertFile
    tlsMinVersion tlsPrivateKeyFile topologyManagerPolicy topologyManagerScope volumePluginDir`,
  duration: `containerLogMonitorInterval cpuCFSQuotaPeriod cpuManagerReconcilePeriod evictionPressureTransitionPeriod
    fileCheckFrequency httpCheckFrequency imageMaximumGCAge imageMinimumGCAge nodeStatusReportFrequency
    nodeStatusUpdateFrequency runtimeRequestTimeout shutdownGracePeriod shutdownGracePeriodCriticalPods
    streamingConnectionIdleTimeout syncFrequency volumeStatsAggPeriod`,
  'map[string]string': `cpuManagerPolicyOptions evictionHard evictionMinimumReclaim evictionSoft
    evictionSoftGracePeriod kubeReserved qosReserved systemReserved topologyManagerPolicyOptions`,
  'map[string]bool': 'featureGates',
  'map[string][]string': 'staticPodURLHeader',
  int32: `containerLogMaxFiles containerLogMaxWorkers eventBurst eventRecordQPS evictionMaxPodGracePeriod
    healthzPort imageGCHighThresholdPercent imageGCLowThresholdPercent iptablesDropBit iptablesMasqueradeBit
    kubeAPIBurst kubeAPIQPS maxParallelImagePulls maxPods nodeLeaseDurationSeconds nodeStatusMaxImages
    oomScoreAdj podsPerCore port readOnlyPort registryBurst registryPullQPS`,
  '[]string': `allowedUnsafeSysctls clusterDNS enforceNodeAllocatable preloadedImagesVerificationAllowlist
    tlsCipherSuites`,
  int64: 'maxOpenFiles podPidsLimit',
  float64: 'memoryThrottlingFactor',
  '[]v1.Taint': 'registerWithTaints',
  '[]v1beta1.MemoryReservation': 'reservedMemory',
  '[]v1beta1.ShutdownGracePeriodByPodPriority': 'shutdownGracePeriodByPodPriority',
  'v1.LoggingConfiguration': 'logging',
  'v1.TracingConfiguration': 'tracing',
  'v1beta1.CrashLoopBackOffConfig': 'crashLoopBackOff',
  'v1beta1.KubeletAuthentication': 'authentication',
  'v1beta1.KubeletAuthorization': 'authorization',
  'v1beta1.MemorySwapConfiguration': 'memorySwap',
  'v1beta1.UserNamespaces': 'userNamespaces',
};

/** The types of the nested fields, by their struct in Go. */
export const configStructs: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'v1.LoggingConfiguration': { format: 'string', verbosity: 'v1.VerbosityLevel' },
  'v1.Taint': { key: 'string', value: 'string', effect: 'string' },
  'v1.TracingConfiguration': { endpoint: 'string', samplingRatePerMillion: 'int32' },
  'v1beta1.CrashLoopBackOffConfig': { maxContainerRestartPeriod: 'duration' },
  'v1beta1.KubeletAnonymousAuthentication': { enabled: 'bool' },
  'v1beta1.KubeletAuthentication': {
    anonymous: 'v1beta1.KubeletAnonymousAuthentication',
    webhook: 'v1beta1.KubeletWebhookAuthentication',
    x509: 'v1beta1.KubeletX509Authentication',
  },
  'v1beta1.KubeletAuthorization': { mode: 'string', webhook: 'v1beta1.KubeletWebhookAuthorization' },
  'v1beta1.KubeletWebhookAuthentication': { enabled: 'bool', cacheTTL: 'duration' },
  'v1beta1.KubeletWebhookAuthorization': { cacheAuthorizedTTL: 'duration', cacheUnauthorizedTTL: 'duration' },
  'v1beta1.KubeletX509Authentication': { clientCAFile: 'string' },
  'v1beta1.MemoryReservation': { numaNode: 'int32', limits: 'v1.ResourceList' },
  'v1beta1.MemorySwapConfiguration': { swapBehavior: 'string' },
  'v1beta1.ShutdownGracePeriodByPodPriority': { priority: 'int32', shutdownGracePeriodSeconds: 'int64' },
  'v1beta1.UserNamespaces': { idsPerPod: 'int64' },
};
