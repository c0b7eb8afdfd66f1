# The order of the course.
chapters:
  - title: { en: Meeting Kubernetes, ko: 처음 만나는 쿠버네티스 }
    lessons: [why-containers, many-containers, desired-state, cluster-tour]
  - title: { en: Kubernetes concepts, ko: 쿠버네티스 개념 }
    lessons:
      [api-rest, access, admission, etcd-keys, etcd-backup, real-clusters, web-service, gitops, monitoring]
  - title: { en: The wide view, ko: 넓게 바라보기 }
    lessons: [raft, quorum, scheduler, requests, probes, node-down, kube-proxy, autoscaling]
  - title: { en: A tour of the resources, ko: 리소스 한 바퀴 }
    lessons:
      [manifest, configuration, jobs, daemonset, volumes, statefulset, ingress, network-policy, rbac]
  - title: { en: The basics, ko: 쿠버네티스 기초 }
    lessons:
      - docker-build
      - docker-push
      - first-app
      - heal-and-scale
      - expose
      - service-types
      - behind-the-scenes
      - object-model
      - pods
      - labels
      - rollout
      - namespaces
      - pod-network
path:
  - title: { en: First deployment, ko: 첫 배포 }
    lessons:
      - why-containers
      - docker-build
      - docker-push
      - many-containers
      - first-app
      - heal-and-scale
      - desired-state
      - expose
      - quiet-shop
      - cluster-tour
      - behind-the-scenes
  - title: { en: Working with objects, ko: 오브젝트 다루기 }
    lessons:
      - manifest
      - object-model
      - pods
      - labels
      - one-in-four
      - rollout
      - configuration
      - namespaces
      - wrong-address
      - probes
      - half-a-release
      - service-types
  - title: { en: Scheduling and workloads, ko: 스케줄링과 워크로드 }
    lessons:
      - requests
      - restless
      - scheduler
      - no-room
      - node-down
      - jobs
      - daemonset
      - volumes
      - statefulset
      - autoscaling
  - title: { en: Inside the control plane, ko: 컨트롤 플레인 속으로 }
    lessons:
      - api-rest
      - access
      - rbac
      - locked-out
      - admission
      - etcd-keys
      - etcd-backup
      - raft
      - quorum
      - frozen-cluster
  - title: { en: Inside the network, ko: 네트워크 속으로 }
    lessons: [pod-network, kube-proxy, ingress, network-policy]
  - title: { en: Towards production, ko: 운영 환경으로 }
    lessons: [real-clusters, web-service, gitops, monitoring]
# Lessons that can be taken in several ways, with the name on each way's button. The lists above have the first way.
ways:
  - { docker-build: Node.js, docker-build-python: Python }
  - { web-service: Node.js, web-service-python: Python }
# What the graph offers to read beside a problem: the lesson that explains it. The reasons are those of src/kubernetes/health.
explains:
  - lesson: pods
    title: { en: When a container dies, ko: 컨테이너가 죽으면 }
    reasons: [crash, crash-killed, crash-stopped, crash-segfault, crash-no-start, crash-post-start, init-waits,
      hook-waits, port-shared, log-repeats]
  - lesson: jobs
    title: { en: Jobs and CronJobs, ko: 잡과 크론잡 }
    reasons: [crash-done, job-failed, job-deadline, cron-missed, cron-never, job-suspended, job-no-parallelism,
      pod-deadline]
  - lesson: requests
    title: { en: Requests and limits, ko: 요청과 한도 }
    reasons: [pending-cpu, pending-memory, crash-memory, node-memory, node-disk, node-processes, evicted,
      evicted-storage]
  - lesson: autoscaling
    title: { en: Autoscaling, ko: 오토스케일링 }
    reasons: [autoscaler-requests, autoscaler-maximum, autoscaler-target, autoscaler-blind]
  - lesson: probes
    title: { en: Liveness and readiness, ko: 활성 프로브와 준비성 프로브 }
    reasons: [probe-port, probe-delay, probe-restart, probe-port-name, probe-scheme, probe-host, probe-command,
      probe-status, not-ready, service-not-ready]
  - lesson: expose
    title: { en: How Services find pods, ko: 서비스가 파드를 찾는 방법 }
    reasons: [service-label, service-no-pods, service-scaled-down, name-unknown, calls-localhost, nginx-upstream,
      name-dns-policy, nginx-resolver, service-variable]
  - lesson: service-types
    title: { en: The ports of a Service, ko: 서비스의 포트 }
    reasons: [service-port, service-port-name, call-wrong-port, call-refused, listens-locally]
  - lesson: ingress
    title: { en: Ingress routing, ko: 인그레스 라우팅 }
    reasons: [ingress-class, ingress-service, ingress-port, ingress-secret, ingress-no-rule, ingress-conflict,
      ingress-pattern]
  - lesson: network-policy
    title: { en: NetworkPolicies, ko: 네트워크폴리시 }
    reasons: [policy-no-pods, policy-dns, policy-drops]
  - lesson: configuration
    title: { en: ConfigMaps and Secrets, ko: 컨피그맵과 시크릿 }
    reasons: [config-missing, config-key, mount-sub-path, mount-on-file, mount-hides, database-password, config,
      mount-nested, mount-on-folder, mount-etc, command-variable, server-config, script-mode]
  - lesson: volumes
    title: { en: Claims and volumes, ko: 클레임과 볼륨 }
    reasons: [claim-missing, claim-class, claim-provisioner, claim-no-volume, claim-waits, claim-unused, pending-claim,
      volume-released, data-ephemeral, volume-taken, volume-elsewhere, volume-path, volume-unavailable, volume-failed,
      claim-mismatch, claim-new, claim-lost, claim-unbound, deletion-in-use, postgres-folder, postgres-mount,
      postgres-version, write-denied, write-read-only]
  - lesson: rollout
    title: { en: When an update gets stuck, ko: 업데이트가 멈췄을 때 }
    reasons: [rollout-stuck, rollout-paused]
  - lesson: manifest
    title: { en: How manifests are written, ko: 매니페스트 쓰는 법 }
    reasons: [refused-manifest]
  - lesson: scheduler
    title: { en: How a node is chosen, ko: 노드를 고르는 방법 }
    reasons: [pending-cordon, pending-selector, pending-port, pending-spread, pending-affinity, pending-anti-affinity,
      pending, pending-repelled, pending-gate, pending-scheduler]
  - lesson: node-down
    title: { en: Node failure and eviction, ko: 노드 장애와 축출 }
    reasons: [node-silent, node-not-ready, pod-lost, budget-blocks]
  - lesson: daemonset
    title: { en: DaemonSets, ko: 데몬셋 }
    reasons: [daemon-no-node, daemon-taint]
  - lesson: statefulset
    title: { en: StatefulSets, ko: 스테이트풀셋 }
    reasons: [set-waits, set-old-pod, set-name-taken, set-no-service]
  - lesson: gitops
    title: { en: GitOps with Argo CD, ko: 깃옵스와 Argo CD }
    reasons: [application-source, application-sync, application-drift, application-left-over, application-trust,
      application-not-shared]
  - lesson: namespaces
    title: { en: Names across namespaces, ko: 네임스페이스 너머의 이름 }
    reasons: [name-elsewhere]
  - lesson: rbac
    title: { en: RBAC permissions, ko: RBAC 권한 }
    reasons: [request-forbidden]
  - lesson: admission
    title: { en: Quotas and admission, ko: 쿼터와 어드미션 컨트롤 }
    reasons: [refused-quota, quota-raised, refused]
  - lesson: daemonset
    title: { en: Taints and tolerations, ko: 테인트와 톨러레이션 }
    reasons: [pending-taint]
  - lesson: first-app
    title: { en: Running an image in a pod, ko: 파드로 이미지 실행하기 }
    reasons: [image-name, image-invalid, trust]
  - lesson: docker-push
    title: { en: Registries and tags, ko: 레지스트리와 태그 }
    reasons: [image-tag, image-never-pulled, image-unreachable]
  - lesson: docker-build
    title: { en: An image and its command, ko: 이미지와 실행 명령 }
    reasons: [crash-no-command, crash-not-executable, command-install, command-no-bash, command-one-string,
      command-arguments, script-bash, script-crlf, script-interpreter, script-shebang, postgres-command]
  - lesson: why-containers
    title: { en: A container is a process, ko: 컨테이너는 프로세스 }
    reasons: [nginx-daemon, server-daemon]
  - lesson: web-service
    title: { en: nginx as a front end, ko: 프런트엔드로 쓰는 nginx }
    reasons: [nginx-config, nginx-context, nginx-events, nginx-index, nginx-page-mode, nginx-templates, nginx-variable,
      nginx-unread]
  - lesson: admission
    title: { en: What a pod may do, ko: 파드에 허용되는 것 }
    reasons: [capability-missing, needs-root, runs-as-root, sysctl]
  - lesson: object-model
    title: { en: Reading an object, ko: 오브젝트 읽는 법 }
    reasons: [other, deletion-finalizer]
  - lesson: namespaces
    title: { en: Namespaces, ko: 네임스페이스 }
    reasons: [deletion-namespace]
  - lesson: desired-state
    title: { en: How controllers work, ko: 컨트롤러의 동작 원리 }
    reasons: [no-controller]
  - lesson: etcd-keys
    title: { en: What etcd stores, ko: etcd에 저장되는 것 }
    reasons: [store-full]
  - lesson: quorum
    title: { en: Quorum, ko: 정족수 }
    reasons: [no-quorum, member-out]
  - lesson: real-clusters
    title: { en: On to real clusters, ko: 실제 클러스터로 }
    reasons: [image-built-in, image-language, image-not-here, crash-lab-full]
