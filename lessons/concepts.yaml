# The five study documents by their headings, with the concepts under each. Steps of lessons name them in `covers`.
# `title` is the heading in the document, and `en` translates a Korean one.
documents:
  - title: k8s - Intro
    concepts:
      where-read: "where to read on: the official tutorial"
    sections:
      - title: 1. 쿠버네티스 시작하기
        en: 1. Getting started with Kubernetes
        sections:
          - title: 01. 컨테이너 오케스트레이션
            en: 01. Container orchestration
            sections:
              - title: 서버 관리
                en: Managing servers
                concepts:
                  different-node-js: "different Node.js versions on one server"
                  vms: "VMs: several per server, slow, hard over several clouds"
              - title: 도커 등장
                en: Docker arrives
                concepts:
                  environment-container-cheaper: "every environment in a container, cheaper than a VM"
              - title: 컨테이너 특징
                en: Features of containers
                concepts:
                  easy-make: "easy to make; any language handled alike; same in development, test, production, laptop, cloud; no vendor; \"works on my PC\""
                  release-rollback-image: "release and rollback by image"
              - title: 개발과정 정형화
                en: A standard development process
                concepts:
                  developer-code-build: "developer's code, Build"
                  ship-registry: "Ship, registry"
                  run: "Run"
                  ever-more-containers: "ever more containers"
              - title: 컨테이너 오케스트레이션
                en: Container orchestration
                concepts:
                  tool-many-containers: "a tool for many containers: manage, operate, serve as a cluster"
          - title: 02. 왜 쿠버네티스인가?
            en: 02. Why Kubernetes?
            concepts:
              deploy-scale-automate: "deploy, scale, automate; open source; scalable; de facto standard"
              eks-aks-gke: "EKS, AKS, GKE"
          - title: 03. 어떤걸 배울가?
            en: 03. What will we learn?
            concepts:
              docker-docker-compose: "docker, docker compose, several containers"
              kubectl-pod-deployment: "kubectl, pod, deployment, service"
              clusterip-nodeport-loadbalancer: "ClusterIP, NodePort, LoadBalancer"
              ingress: "Ingress"
              service-discovery: "service discovery"
              count-load-autoscaling: "replica count by load, autoscaling"
              smallest-resource-request: "minimum resource request"
              helm: "Helm"
      - title: 2. 쿠버네티스 알아보기
        en: 2. Getting to know Kubernetes
        concepts:
          deployment-system-fit: "a deployment system fit for the cloud"
        sections:
          - title: 02. 쿠버네티스 아키텍처
            en: 02. Kubernetes architecture
            sections:
              - title: 원하는 상태
                en: Desired state
                concepts:
                  desired-state: "desired state; 상태 체크 → 차이점 발견 → 조치"
              - title: 구성/설계 Architecture
                en: Structure and design
                sections:
                  - title: 1) Master 상세
                    en: 1) The master in detail
                    sections:
                      - title: etcd
                        concepts:
                          state-data: "all state and data; key (directory) and value"
                          light-fast-exact: "light, fast, exact (consistent)"
                          ttl: "TTL"
                          watch: "watch"
                          backup-must: "backup is a must"
                          distributed-highly-available: "distributed, highly available"
                      - title: API server
                        concepts:
                          changes-reads-state: "changes and reads state, as REST"
                          alone-talks-etcd: "alone talks to etcd"
                          refuses-without-rights: "refuses requests without permission"
                          serves-admins-inner: "serves admins and internal components"
                          scales-out: "scales out"
                      - title: Scheduler
                        concepts:
                          sees-new-pods: "sees new pods, picks a node"
                          node-state-pod: "node's state, pod's needs"
                      - title: Controller
                        concepts:
                          many-logic-process: "logically many, one process"
                          never-stops-checking: "never stops checking"
                  - title: 2) Node 상세
                    en: 2) A node in detail
                    concepts:
                      table-pod-kubelet: "table of pod, kubelet, kube-proxy"
                    sections:
                      - title: kubelet
                        concepts:
                          kubelet-node-starts: "kubelet on every node starts, stops, checks"
                          cri: "CRI"
                      - title: proxy
                        concepts:
                          proxy-load-balancing: "proxy and load balancing"
                          speed-no-proxy: "for speed no proxy program of its own"
              - title: Objects
                concepts:
                  pod: "Pod: smallest unit, own IP, several containers"
                  replicaset-replicas: "ReplicaSet, replicas = 3"
                  deployment: "Deployment: versions, by ReplicaSets"
                  ingress-domain-path: "Ingress by domain or path"
              - title: API 호출
                en: Calling the API
                concepts:
                  desired-state-objects: "desired state as objects (spec), sent as YAML"
  - title: 쿠버네티스 개념 (도커, 쿠버네티스 책 7장)
    en: Kubernetes concepts (chapter 7 of a book on Docker and Kubernetes)
    sections:
      - title: 도커, 쿠버네티스 책을 통해 얻어 갈 수 있는것!
        en: What you get from the book
        concepts:
          web-service: "web service"
          github-actions: "GitHub Actions"
          argo-cd: "Argo CD"
          prometheus: "Prometheus"
          grafana: "Grafana"
          which-metrics: "which metrics"
      - title: 7장 쿠버네티스 개념
        en: "Chapter 7: Kubernetes concepts"
        sections:
          - title: 7.1.1 쿠버네티스란?
            en: 7.1.1 What is Kubernetes?
            concepts:
              automatic-deployment-scaling: "automatic deployment, scaling, management; open source"
          - title: 7.1.2 쿠버네티스의 역할
            en: 7.1.2 The role of Kubernetes
            concepts:
              many-containers-many: "many containers on many servers"
          - title: 7.2.1 쿠버네티스 클러스터
            en: 7.2.1 The Kubernetes cluster
            concepts:
              master-worker-nodes: "master and worker nodes"
              developers-ci-cd: "developers and CI/CD pipelines reach the master, users the workers, where front end, back end and database run; \"is the master a backend server?\""
            sections:
              - title: 마스터 노드의 역할
                en: The role of the master node
                concepts:
                  api-server-scheduler: "API server, scheduler, controller manager, etcd"
              - title: 워커 노드의 역할
                en: The role of a worker node
                concepts:
                  kubelet-kube-proxy: "kubelet, kube-proxy, container runtime"
          - title: 7.2.2 컨트롤 플레인
            en: 7.2.2 The control plane
            concepts:
              manages-cluster-work: "manages the cluster's work"
            sections:
              - title: API 서버(kube-apiserver)
                en: API server (kube-apiserver)
                concepts:
                  front-end-only: "front end, only meeting point"
                  rest-kubectl-http: "REST, kubectl is HTTP"
                  json-yaml-crud: "JSON or YAML, CRUD"
                  authentication: "authentication"
                  authorization: "authorization"
                  admission-no-more: "admission, no more than 10 pods"
                  written-etcd: "written to etcd"
                  watch-2: "watch"
                  deployment-controller-manager: "Deployment → controller manager → ReplicaSet → scheduler → kubelet"
              - title: etcd
                concepts:
                  pod-under-key: "a pod under its key"
                  no-schema-no: "no schema, no JOIN"
                  disk-write-ahead: "on disk, write-ahead log, snapshot, cache in memory"
                  same-masters: "same on all masters"
              - title: 스케줄러
                en: Scheduler
                concepts:
                  node-new-pod: "node for a new pod"
              - title: 컨트롤러 매니저
                en: Controller manager
                concepts:
                  watches-state-controller: "watches the state, one controller per resource type (Deployment, Service, ReplicaSet)"
      - title: 8장 쿠버네티스 실습 환경 구축
        en: "Chapter 8: Setting up a cluster for practice"
        concepts:
          practice-environment: "practice environment"
          control-plane-start: "setting it up: the control plane"
          joining-nodes: "setting it up: the worker nodes"
  - title: Kubernetes 넓게 바라보기
    en: A broad look at Kubernetes
    concepts:
      manifest-app-descriptor: "manifest (app descriptor) posted to the master"
      node-does-not: "the node does not matter to you"
      like-operating-system: "like an operating system"
    sections:
      - title: 쿠버네티스 클러스터 아키텍처 이해
        en: Understanding the cluster architecture
        concepts:
          master-worker: "master, worker"
      - title: 마스터 노드
        en: Master node
        concepts:
          least-three-masters: "at least three masters"
          master-lost: "one master lost: no scheduling, no API"
          etcd-data-risk: "etcd's data at risk"
          load-balancer-front: "load balancer in front"
        sections:
          - title: 컨트롤 플레인
            en: Control plane
            sections:
              - title: API Server
                concepts:
                  request: "every request"
                  authentication-authorization: "authentication, authorization"
                  admission: "admission: validation"
                  generated-values-defaults: "generated values and defaults"
              - title: Scheduler
                concepts:
                  resources-manifest-filtering: "resources in the manifest, filtering"
                  scoring: "scoring"
              - title: etcd
                concepts:
                  distributed-key-value: "distributed key-value store, all resources"
                  raft: "RAFT; leader, follower, candidate"
                  election-votes-new: "election, votes, a new leader"
                  leader-writes-followers: "leader writes, followers copy and read; same order; commit after enough answers"
                  rsm-consensus-safety: "RSM, consensus, Safety, Available, Independent from timing, Reactivity"
              - title: Controller Manager
                concepts:
                  spec-desired-state: "spec is the desired state, as near as possible"
                  deployment-2: "Deployment"
                  replicaset: "ReplicaSet"
                  daemonset: "DaemonSet"
                  job: "Job"
      - title: 워커 노드
        en: Worker node
        concepts:
          runs-watches-apps: "runs and watches apps"
        sections:
          - title: Kubelet
            concepts:
              agent: "agent"
              checks-restarts-containers: "checks and restarts containers, liveness probe"
              reports-api-server: "reports to the API server"
              network-set-up: "network set up"
              storage-set-up: "storage set up"
              kubelet-down: "kubelet down"
          - title: Kube-proxy
            concepts:
              rules-node-watches: "rules of a node, watches Services and endpoints"
              usernamespace-userspace-iptables: "\"usernamespace\" (userspace), iptables, IPVS and what speaks for each"
              clusterip-endpoint-pod: "ClusterIP → endpoint → pod"
              same-label-endpoint: "same label = endpoint"
              clusterip-nodeport-loadbalancer-ip: "ClusterIP, NodePort, LoadBalancer IP"
      - title: 쿠버네티스 특징
        en: Features of Kubernetes
        concepts:
          expose-by-name: "서비스 디스커버리"
          expose-balance: "로드밸런싱"
          volumes-claim: "스토리지 오케스트레이션"
          rollout-release: "롤아웃, 롤백"
          requests-pack: "빈 패킹"
          self-healing: "Self-Healing"
          auto-scaling: "Auto-Scaling"
          nodes: "of nodes"
          job-2: "Job"
          secret-configmap: "Secret, ConfigMap"
  - title: 쿠버네티스를 공부해 본 후기
    en: Looking back on learning Kubernetes
    sections:
      - title: 0. 들어가는 말
        en: 0. Introduction
        concepts:
          learning-doing: "learning by doing; AKS, GKE, own servers"
      - title: 1. 도커
        en: 1. Docker
        concepts:
          other-node-npm: "other node, npm, library versions on the server"
          virtualisation-platform-isolated: "\"virtualisation platform\", isolated process"
          image: "image: files and settings, no state, never changes"
          dockerfile: "Dockerfile"
          docker-hub-cloud: "Docker Hub, cloud registries"
      - title: 2. 쿠버네티스
        en: 2. Kubernetes
        concepts:
          orchestration-docker-swarm: "orchestration, Docker Swarm"
        sections:
          - title: 쿠버네티스의 서버구성
            en: The servers of a cluster
            concepts:
              master-node: "Master and Node"
          - title: 쿠버네티스의 리소스
            en: Kubernetes resources
            sections:
              - title: Node
                concepts:
                  physical-virtual-server: "physical or virtual server"
              - title: Pod
                concepts:
                  unit-deployment: "unit of deployment"
              - title: ReplicaSet
                concepts:
                  given-number: "a given number"
              - title: Deployment
                concepts:
                  unit-release: "unit of release"
              - title: DaemonSet
                concepts:
                  node-monitoring-agents: "one per node, monitoring agents"
              - title: StatefulSet
                concepts:
                  scaling-placing-uniqueness: "scaling, placing, uniqueness"
              - title: Service
                concepts:
                  way-reach-pods: "way to reach pods"
              - title: Ingress
                concepts:
                  rules-access-from: "rules for access from outside"
              - title: ConfigMap
                concepts:
                  settings-files-port: "settings, files, port numbers"
              - title: Secrets
                concepts:
                  aws-keys: "AWS keys"
              - title: Job
                concepts:
                  batch-more-pods: "batch in one or more pods"
              - title: CronJob
                concepts:
                  set-times: "at set times"
              - title: Namespace
                concepts:
                  space-resources: "a scope for resources"
              - title: ResourceQuota
                concepts:
                  upper-limit-namespace: "upper limit per namespace"
              - title: PersistentVolume
                concepts:
                  volumes-made-removed: "volumes provisioned and reclaimed"
              - title: PersistentVolumeClaim
                concepts:
                  used-pods: "used by pods"
              - title: NetworkPolicy
                concepts:
                  which-pods-may: "which pods may connect"
              - title: ServiceAccount
                concepts:
                  pod-account: "a pod's account"
              - title: Role/ClusterRole
                concepts:
                  which-action-which: "which action on which resource"
              - title: RoleBinding/ClusterRoleBinding
                concepts:
                  tied-user-group: "bound to user, group, ServiceAccount"
          - title: 쿠버네티스의 컴포넌트
            en: Kubernetes components
            concepts:
              api-server-scheduler-controller: "API server, scheduler, controller manager, etcd"
              kubelet-kube-proxy-2: "kubelet, kube-proxy"
              kubelet-mounts-storage: "kubelet mounts storage"
            sections:
              - title: 매니페스트 파일
                en: Manifest files
                concepts:
                  apiversion-kind-metadata: "apiVersion, kind, metadata.name, spec"
      - title: 3. 마치는 말
        en: 3. Closing words
        concepts:
          learning-doing: "learning by doing; AKS, GKE, own servers"
  - title: 쿠버네티스 기초 Part 2
    en: Kubernetes basics, part 2
    sections:
      - title: 쿠버네티스 첫번째 앱 (도커 복습)
        en: A first app (Docker review)
        concepts:
          app-js-port: "app.js, port 8080, host name"
          dockerfile-from-add: "Dockerfile FROM, ADD, ENTRYPOINT, `docker build -t`"
          docker-run-name: "`docker run --name -p -d`, localhost:8888"
        sections:
          - title: 이미지 푸시
            en: Pushing the image
            concepts:
              registry-docker-hub: "registry, Docker Hub ID in the name, `docker tag`, same image ID"
              docker-login: "`docker login`"
              docker-push: "`docker push`"
              docker-search: "`docker search`"
      - title: 쿠버네티스 첫번째 앱 실행
        en: Running the first app
        concepts:
          kubectl-run-port: "`kubectl run --port`"
          generator-run-v1: "`--generator=run/v1`, `run-pod/v1`, deprecation; several ways to manage pods"
        sections:
          - title: 생성된 Pod 확인
            en: Checking the new pod
            concepts:
              get-pods: "`get pods`"
              exec-curl-inside: "`exec -it`, curl inside"
              port-forward: "`port-forward`"
          - title: 화면 뒤에 숨겨진 프로세스
            en: Behind the scenes
            concepts:
              image-pushed: "image pushed"
              rest-request: "REST request, ReplicationController"
              pod-made-scheduled: "pod made, scheduled, seen by the kubelet"
              image-missing-pulled: "image missing, pulled"
              container-made-started: "container made and started"
              delete-pod-another: "delete a pod, another is there"
              scale-replicas: "`scale --replicas=3`"
              wide-ip: "`-o wide`, an IP each"
              expose-clusterip-get: "`expose`, ClusterIP, `get svc`"
              load-balancing: "load balancing"
              loadbalancer-nodeport-externalname: "LoadBalancer, NodePort, ExternalName"
              reached-from-container: "reached from a container, minikube VM"
      - title: Kubernetes Building Blocks
        sections:
          - title: Kubernetes Object Model
            concepts:
              lasting-records: "persistent records: what runs where, use, restart, upgrade and fault policies"
              spec-status-control: "spec, status, control plane brings them together"
              json-yaml: "JSON, YAML"
              nginx-deployment-line: "the nginx Deployment, line by line (names, labels, annotations, replicas, selector, template, ports)"
          - title: 앞서 만들어놓은 오브젝트
            en: The objects created so far
            concepts:
              describe-pod-svc: "`describe` pod, svc, rc"
              edit-rc-yaml: "`edit` rc, `-o yaml`"
      - title: Pods
        concepts:
          smallest-object-instance: "smallest object, one instance"
          same-host-network: "same host, network, storage"
          mortal-needs-controller: "mortal, needs a controller"
          node-fault: "by a node's fault"
          hanging-container: "by a hanging container"
      - title: ReplicationController
        concepts:
          part-controller-manager: "part of the controller manager, keeps the number"
      - title: ReplicaSets
        concepts:
          equality-only-against: "equality (`=`, `!=`) only, against `in`, `notin`, `exist`"
        sections:
          - title: 하나의 Pod가 죽었을 때 동작 방식
            en: What happens when a pod dies
            concepts:
              controller-sees-too: "the controller sees one too few and makes another"
      - title: Deployments
        concepts:
          declarative-updates-deploymentcontroller: "declarative updates, DeploymentController"
        sections:
          - title: 롤 아웃 방식 배포
            en: Deploying with a rollout
            concepts:
              only-template-version: "only the template's version changes"
      - title: Namespaces
        concepts:
          teams-projects-sub: "teams and projects, sub-clusters, `get namespaces`, kube-system, default"
          limits-resources: "limits on resources"
      - title: Labels
        concepts:
          key-value-pairs: "key-value pairs on any object, subsets"
      - title: Label Selectors
        concepts:
          notin-exist: "`=`, `!=`, `in`, `notin`, `exist`"
      - title: Network Setup Challenges
        concepts:
          four-requirements: "the four requirements"
          app-reachable-from: "app reachable from outside"
      - title: Assigning a Unique Address to Each Pod
        concepts:
          cni-bridge-macvlan: "CNI, bridge, MACvlan, the runtime asks and gets the IP"
      - title: Container-to-Container Communication Inside a Pod
        concepts:
          network-namespaces-localhost: "network namespaces, localhost"
      - title: Pod-to-Pod Communication Across Nodes
        concepts:
          no-nat: "no NAT"
          routed-gke-software: "routed (GKE) or software-defined (Flannel, Weave, Calico)"
