# What each lesson is the place for. Entries are separated by commas, and each belongs to one lesson.
#   kinds:  hovers and the graph's boxes link to the lesson, and the search finds it.
#   fields: hovers link to it, and the search finds it. `Service.type` holds only in that kind, `metadata.name` only there.
#   words:  only for the search: short names, statuses, commands, synonyms.
# The search ignores case, spacing and plurals, and takes the Korean name of an entry from glossary.md.
why-containers:
  words: container, docker, virtual machine, VM, kernel, cgroups, docker run, docker ps, docker exec, docker cp,
    docker stop, docker rm, system prune, 도커, 가상화
docker-build:
  words: image, docker build, docker images, docker logs, build, layer, base image, build context, dangling, 도커 이미지,
    빌드, 포트 매핑
docker-push:
  fields: imagePullPolicy, imagePullSecrets
  words: registry, tag, push, pull, login, Docker Hub, ImagePullBackOff, ErrImageNeverPull, IfNotPresent, 도커 허브, 푸시,
    이미지 저장소
many-containers:
  words: orchestration, Swarm, Kubernetes, k8s, 쿠버네티스, 스웜
first-app:
  fields: containers.image
  words: kubectl, run, get, get pods, exec, logs, attach, cp, port-forward, Running, ErrImagePull, InvalidImageName,
    포트 포워딩, 포트 포워드, 로그, 큐브컨트롤, 큐브시티엘
heal-and-scale:
  kinds: ReplicationController
  fields: replicas, template
  words: rc, scale, scaling, scale out, delete, self-healing, 스케일, 스케일링, 스케일 아웃, 복제본, 복제 컨트롤러, 셀프 힐링, 자동 복구, 자가 복구
desired-state:
  fields: ownerReferences
  words: desired state, controller, control loop, reconcile, reconciliation, declarative, 원하는 상태, 바라는 상태, 선언적, 선언형,
    제어 루프, 조정, imperative, idempotent, 명령형, 멱등성
expose:
  kinds: Service, Endpoints, EndpointSlice
  fields: Service.selector, clusterIP
  words: svc, ep, expose, DNS, CoreDNS, nslookup, service discovery, load balancing, 클러스터 IP, 클러스터 아이피, 부하 분산, 노출
cluster-tour:
  kinds: ComponentStatus
  words: cs, cluster, component, control plane, master, master node, worker, worker node, controller manager,
    kube-controller-manager, kubelet, cluster-info, architecture, 마스터, 마스터 노드, 워커, 큐블릿, 쿠블릿, 큐블렛, 쿠블렛, 아키텍처, 구성 요소
behind-the-scenes:
  kinds: Event
  words: ev, container runtime, runtime, CRI, containerd, ContainerCreating, Scheduled, Pulling, Pulled, 런타임,
    dockershim, OCI
manifest:
  fields: apiVersion, kind, metadata, metadata.name, annotations
  words: manifest, YAML, field, name, apply, create, diff, explain, annotate, dry-run, indentation, 들여쓰기, 야믈, 애너테이션,
    애노테이션
object-model:
  fields: spec, status, conditions, finalizers, restartPolicy
  words: object, describe, edit, replace, jsonpath, uid, generation, phase, 스펙, 사양, 객체, 스테이터스, 재시작 정책, finalizer,
    condition, 파이널라이저, 컨디션
pods:
  kinds: Pod
  fields: containers, command, args, emptyDir
  words: po, multi-container, restart, Error, RunContainerError, 팟, 재시작
labels:
  fields: labels, selector, matchLabels, matchExpressions
  words: label selector, show-labels, notin, 선택자, 실렉터
rollout:
  kinds: Deployment, ReplicaSet
  fields: strategy, rollingUpdate, maxSurge, maxUnavailable, revisionHistoryLimit, minReadySeconds,
    progressDeadlineSeconds, paused
  words: deploy, rs, rollout, rollout restart, rollback, undo, revision, set image, zero downtime,
    ProgressDeadlineExceeded, 배포, 무중단 배포, 리비전
configuration:
  kinds: ConfigMap, Secret
  fields: env, envFrom, valueFrom, configMap, configMapRef, configMapKeyRef, secret, secretRef, secretKeyRef,
    secretName, data, stringData, subPath, Secret.type
  words: cm, environment variable, base64, Opaque, from-literal, CreateContainerConfigError, 설정, 비밀, 비밀번호
namespaces:
  kinds: Namespace
  fields: namespace
  words: ns, kube-system, all-namespaces, 이름 공간
probes:
  fields: livenessProbe, readinessProbe, startupProbe, httpGet, tcpSocket, initialDelaySeconds, periodSeconds,
    timeoutSeconds, failureThreshold, successThreshold, terminationGracePeriodSeconds, lifecycle, preStop, postStart
  words: probe, liveness, readiness, health check, Ready, Unhealthy, PID 1, SIGTERM, graceful shutdown, 라이브니스, 리브니스,
    레디니스, 헬스 체크, 상태 검사
service-types:
  fields: Service.type, ports, port, targetPort, containerPort, protocol, nodePort, externalName,
    externalTrafficPolicy
  words: type, LoadBalancer, EXTERNAL-IP, 노드 포트, 타깃 포트, 타겟 포트, 서비스 타입, 서비스 유형, 익스터널 네임
requests:
  fields: resources, requests, limits, cpu, memory
  words: OOMKilled, OOM, out of memory, 137, Insufficient, allocatable, QoS, Guaranteed, Burstable, BestEffort,
    throttling, bin packing, 리퀘스트, 리밋, 리미트, 제한, 메모리, 자원
scheduler:
  kinds: PriorityClass, Binding
  fields: nodeSelector, nodeName, schedulerName, affinity, nodeAffinity, podAffinity, podAntiAffinity,
    topologySpreadConstraints, topologyKey, priorityClassName
  words: pc, scheduler, kube-scheduler, scheduling, filtering, scoring, cordon, uncordon, Pending, FailedScheduling,
    Unschedulable, SchedulingDisabled, 스케줄링, 노드 셀렉터, 어피니티, 펜딩, 코든
node-down:
  kinds: Node, Machine, PodDisruptionBudget
  fields: taints, tolerations, tolerationSeconds, minAvailable, PodDisruptionBudget.maxUnavailable
  words: no, pdb, drain, draining, eviction, NotReady, NodeNotReady, Unknown, unreachable, NoExecute, MemoryPressure,
    DiskPressure, 드레인, 노드 장애, 퇴거, NoSchedule
jobs:
  kinds: Job, CronJob
  fields: schedule, completions, parallelism, backoffLimit, activeDeadlineSeconds, ttlSecondsAfterFinished,
    jobTemplate, concurrencyPolicy, suspend, startingDeadlineSeconds, successfulJobsHistoryLimit,
    failedJobsHistoryLimit, Job.restartPolicy, CronJob.restartPolicy
  words: cj, cron, batch, Completed, Succeeded, Failed, OnFailure, BackoffLimitExceeded, DeadlineExceeded, 크론, 배치
daemonset:
  kinds: DaemonSet
  words: ds, 용인
volumes:
  kinds: PersistentVolume, PersistentVolumeClaim, StorageClass
  fields: volumes, volumeMounts, mountPath, hostPath, persistentVolumeClaim, claimName, accessModes,
    storageClassName, storage, capacity, persistentVolumeReclaimPolicy, reclaimPolicy, volumeBindingMode,
    provisioner, allowVolumeExpansion, PersistentVolumeClaim.resources, PersistentVolumeClaim.requests
  words: pv, PVs, pvc, sc, claim, mount, CSI, Bound, Released, Retain, ReadWriteOnce, ReadWriteMany, ReadOnlyMany,
    RWO, RWX, WaitForFirstConsumer, FailedMount, 스토리지, 클레임, 영구 볼륨, 마운트, 프로비저닝
statefulset:
  kinds: StatefulSet, ControllerRevision
  fields: serviceName, volumeClaimTemplates, podManagementPolicy, StatefulSet.updateStrategy
  words: sts, headless, stateful
autoscaling:
  kinds: HorizontalPodAutoscaler, ClusterAutoscaler
  fields: minReplicas, maxReplicas, scaleTargetRef, averageUtilization, targetCPUUtilizationPercentage, behavior,
    stabilizationWindowSeconds, HorizontalPodAutoscaler.metrics
  words: hpa, autoscale, autoscaler, autoscaling, metrics-server, 오토스케일, 오토스케일러, 자동 확장, 자동 스케일링, VPA, KEDA, Karpenter
api-rest:
  fields: resourceVersion
  words: API, API server, kube-apiserver, REST, CRUD, watch, kubectl proxy, api-resources, api-versions
access:
  kinds: CertificateSigningRequest, AccessExplanation
  words: csr, authentication, authorization, authn, authz, auth, whoami, token, certificate, Unauthorized, Forbidden,
    401, 403, OIDC, x509, impersonation
rbac:
  kinds: ServiceAccount, Role, ClusterRole, RoleBinding, ClusterRoleBinding
  fields: serviceAccountName, automountServiceAccountToken, roleRef, subjects, verbs, apiGroups, resourceNames,
    Role.rules, Role.resources, ClusterRole.rules, ClusterRole.resources
  words: sa, RBAC, can-i, auth can-i, permission, least privilege, cluster-admin, 서비스 계정, 권한, 역할, 역할 기반 접근 제어
admission:
  kinds: ResourceQuota, LimitRange, ValidatingWebhookConfiguration, MutatingWebhookConfiguration,
    ValidatingAdmissionPolicy
  fields: hard, LimitRange.limits, defaultRequest
  words: quota, admission, admission control, admission controller, admission webhook, webhook, FailedCreate, 어드미션,
    어드미션 컨트롤러, 승인 제어, 쿼터, 할당량, 웹훅
etcd-keys:
  kinds: Lease
  words: etcd, etcdctl, key, key-value, TTL, 엣시디, 이티시디
etcd-backup:
  words: backup, restore, snapshot, write-ahead log, WAL, etcdutl, Velero, 백업, 복원, 복구, 스냅숏
raft:
  kinds: RaftMember, RaftEntry
  words: Raft, Raft log, leader, follower, candidate, election, heartbeat, term, member, committed, consensus,
    replicated state machine, RSM, 래프트, 라프트, 선출, 합의
quorum:
  kinds: ControlPlane
  words: quorum, high availability, HA, majority, 쿼럼, 과반수
pod-network:
  fields: hostNetwork, podCIDR, podIP, dnsPolicy, hostAliases
  words: network, networking, pod network, network namespace, CNI, NAT, overlay, veth, VXLAN, Flannel, Calico,
    Cilium, Weave, CIDR, Corefile, 네트워크, 네트워킹, 칼리코, 브리지
kube-proxy:
  kinds: PacketTrace
  fields: sessionAffinity
  words: kube-proxy, proxy, iptables, IPVS, nftables, userspace, DNAT, conntrack, service mesh, Istio, 프록시, 큐브 프록시
ingress:
  kinds: Ingress, IngressClass
  fields: ingressClassName, pathType, defaultBackend, tls, Ingress.rules, Ingress.host, Ingress.paths, Ingress.path,
    Ingress.backend, Ingress.port, Ingress.secretName
  words: ing, ingress controller, routing, rules, host, path, 잉그레스, 라우팅
gateway-api:
  kinds: Gateway, GatewayClass, HTTPRoute
  fields: gatewayClassName, listeners, allowedRoutes, parentRefs, backendRefs, HTTPRoute.hostnames,
    HTTPRoute.matches, HTTPRoute.weight
  words: Gateway API, gtw, traffic splitting, ResolvedRefs, NotAllowedByListeners, 가중치, 트래픽 분할
network-policy:
  kinds: NetworkPolicy
  fields: podSelector, namespaceSelector, policyTypes, ipBlock, egress, NetworkPolicy.ingress, NetworkPolicy.ports,
    NetworkPolicy.port
  words: netpol, firewall, default deny, 네트워크 정책, 방화벽, 이그레스
real-clusters:
  words: kubeconfig, kubectl config, context, use-context, current-context, managed cluster, lab, EKS, AKS, GKE,
    minikube, k3s, 미니큐브, 큐브컨피그
static-pods:
  words: static pod, mirror pod, staticPodPath, crictl, repair-nodes, NodeConfig, 정적 파드
join-node:
  words: kubeadm, kubeadm join, kubeadm reset, kubeadm token, join, bootstrap token, TLS bootstrap, 조인, 노드 추가, 노드 제거
build-cluster:
  words: kubeadm init, preflight, swap, swapoff, ip_forward, br_netfilter, modprobe, admin.conf, pod-network-cidr,
    클러스터 구축, 쿠버네티스 설치, 스왑
web-service:
  words: web service, front end, back end, reverse proxy, proxy_pass, Bad Gateway, CORS, 웹 서비스, 프런트엔드, 백엔드
gitops:
  kinds: Application
  fields: syncPolicy, repoURL, targetRevision, selfHeal, prune
  words: GitOps, Argo CD, GitHub Actions, workflow, pipeline, CI, CD, CI/CD, sync, drift, Synced, OutOfSync, 아르고,
    깃허브 액션, 파이프라인
monitoring:
  words: monitoring, metric, Prometheus, PromQL, Grafana, dashboard, alert, golden signals, top, exporter,
    time series, observability, Loki, EFK, 모니터링, 대시보드, 지표
security-context:
  fields: securityContext, privileged, runAsNonRoot, runAsUser, runAsGroup, fsGroup, readOnlyRootFilesystem,
    capabilities, allowPrivilegeEscalation, seccompProfile, sysctls
  words: security context, PodSecurity, Pod Security Standards, Pod Security Admission, PodSecurityPolicy, psp, root,
    non-root, capability, seccomp, baseline, restricted, 보안 컨텍스트, 파드 보안, 특권 컨테이너
dockerfile:
  words: Dockerfile, ENTRYPOINT, CMD, WORKDIR, ARG, dockerignore, build cache, multi-stage, shebang, 도커파일, 빌드 캐시,
    멀티 스테이지
docker-compose:
  words: compose, docker-compose, docker volume, docker network, bind mount, bridge, depends_on, 컴포즈, 바인드 마운트
operators:
  kinds: CustomResourceDefinition
  fields: openAPIV3Schema, CustomResourceDefinition.scope, served, plural
  words: CRD, custom resource, operator, deprecated, no matches for kind
debugging:
  fields: ephemeralContainers
  words: debug, debugging, troubleshooting, previous, exit code, CrashLoopBackOff, BackOff, Evicted, Terminating,
    디버그, 디버깅, 트러블슈팅, 문제 해결, 크래시 루프 백오프, not starting, won’t start, keeps crashing, 안 떠요, 안 뜸,
    안 뜨는, 죽어요
release-strategies:
  words: blue-green deployment, blue-green, canary, canary release, Recreate, deployment strategy, A/B testing,
    set selector, 블루 그린, 카나리, 배포 전략
helm:
  words: Helm, helm install, helm upgrade, helm rollback, helm template, helm uninstall, chart, chart repository,
    release, values, appVersion, Tiller, 헬름
kustomize:
  kinds: Kustomization
  words: Kustomize, base, patch, namePrefix, configMapGenerator, secretGenerator, 커스터마이즈
sidecars:
  fields: initContainers
  words: sidecar, native sidecar, init container, Init, PodInitializing, ambassador, adapter, 사이드카, 초기화 컨테이너
