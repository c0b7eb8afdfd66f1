# The order of the course.
chapters:
  - title: { en: Meeting Kubernetes, ko: 처음 만나는 쿠버네티스 }
    lessons: [why-containers, many-containers, desired-state, cluster-tour]
  - title: { en: Kubernetes concepts, ko: 쿠버네티스 개념 }
    lessons:
      [api-rest, access, admission, etcd-keys, etcd-backup, real-clusters, static-pods, join-node, build-cluster,
        web-service, gitops, monitoring, helm, kustomize, operators]
  - title: { en: The wide view, ko: 넓게 바라보기 }
    lessons: [raft, quorum, scheduler, requests, probes, node-down, kube-proxy, autoscaling, release-strategies]
  - title: { en: A tour of the resources, ko: 리소스 한 바퀴 }
    lessons:
      [manifest, configuration, jobs, daemonset, volumes, statefulset, ingress, network-policy, rbac, gateway-api,
        sidecars, security-context]
  - title: { en: The basics, ko: 쿠버네티스 기초 }
    lessons:
      - docker-build
      - dockerfile
      - docker-push
      - docker-compose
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
      - debugging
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
      - dockerfile
      - docker-compose
  - title: { en: Working with objects, ko: 오브젝트 다루기 }
    lessons:
      - manifest
      - object-model
      - pods
      - labels
      - one-in-four
      - project-1
      - rollout
      - configuration
      - namespaces
      - debugging
      - wrong-address
      - project-2
  - title: { en: What an app needs, ko: 앱에 필요한 것들 }
    lessons:
      - service-types
      - ingress
      - volumes
      - probes
      - half-a-release
      - requests
      - restless
      - real-clusters
      - project-3
  - title: { en: "State, security and scaling", ko: "상태, 보안, 스케일링" }
    lessons:
      - statefulset
      - project-4
      - project-5
      - network-policy
      - project-6
      - autoscaling
      - project-7
  - title: { en: Scheduling and workloads, ko: 스케줄링과 워크로드 }
    lessons:
      - scheduler
      - no-room
      - node-down
      - project-8
      - jobs
      - daemonset
      - sidecars
  - title: { en: Inside the control plane, ko: 컨트롤 플레인 속으로 }
    lessons:
      - api-rest
      - access
      - rbac
      - locked-out
      - admission
      - security-context
      - etcd-keys
      - etcd-backup
      - raft
      - quorum
      - frozen-cluster
  - title: { en: Inside the network, ko: 네트워크 속으로 }
    lessons: [pod-network, kube-proxy]
  - title: { en: Towards production, ko: 운영 환경으로 }
    lessons: [release-strategies, helm, kustomize, web-service, operators, gitops, monitoring, gateway-api]
  - title: { en: Running the cluster itself, ko: 클러스터 직접 운영하기 }
    lessons: [static-pods, build-cluster, join-node]
# What a beginner needs, in the order of the path.
core: [why-containers, docker-build, docker-push, many-containers, first-app, heal-and-scale, desired-state, expose,
  quiet-shop, cluster-tour, manifest, pods, labels, project-1, rollout, configuration, namespaces, debugging, project-2,
  service-types, ingress, volumes, probes, requests, real-clusters, project-3]
# What the welcome page skips for one who knows Docker.
docker: [why-containers, docker-build, docker-build-python, docker-push, many-containers, dockerfile, docker-compose]
# Lessons that can be taken in several ways, with the name on each way's button. The lists above have the first way.
ways:
  - { docker-build: Node.js, docker-build-python: Python }
  - { web-service: Node.js, web-service-python: Python }
# The earlier lessons whose ideas a lesson uses without explaining them. Its first step names those that are not done.
# A core lesson builds only on core lessons.
buildsOn:
  docker-push: [docker-build]
  heal-and-scale: [first-app]
  quiet-shop: [expose]
  dockerfile: [docker-build]
  one-in-four: [labels]
  project-1: [manifest]
  wrong-address: [namespaces]
  project-2: [configuration]
  service-types: [expose]
  half-a-release: [rollout, probes]
  restless: [requests]
  project-3: [ingress]
  statefulset: [volumes]
  project-4: [volumes]
  project-5: [rollout, probes]
  project-6: [network-policy]
  autoscaling: [requests]
  project-7: [autoscaling]
  no-room: [scheduler]
  project-8: [node-down]
  locked-out: [rbac]
  etcd-backup: [etcd-keys]
  quorum: [raft]
  frozen-cluster: [behind-the-scenes]
  release-strategies: [rollout]
  gateway-api: [ingress]
# The question that a recap repeats, as earlier-lesson/question. Learners have stored answers to it, so never change one.
# If a core lesson recalls one outside the core that the learner has not done, it asks the question that this one recalls.
# real-clusters has none, because its stored answers are about a lesson that now comes later.
recalls:
  heal-and-scale: why-containers/shared
  desired-state: docker-build/change
  expose: docker-push/from
  cluster-tour: many-containers/server
  behind-the-scenes: first-app/forward
  manifest: heal-and-scale/fewer
  object-model: desired-state/order
  pods: expose/outside
  labels: cluster-tour/store
  rollout: behind-the-scenes/created
  configuration: manifest/gone
  namespaces: object-model/wish
  debugging: pods/share
  service-types: pods/share
  ingress: labels/owner
  volumes: rollout/empty
  statefulset: configuration/image
  probes: namespaces/name
  network-policy: service-types/choose
  requests: ingress/empty
  autoscaling: volumes/which
  scheduler: statefulset/gives
  node-down: probes/slow
  jobs: network-policy/add
  daemonset: requests/idle
  sidecars: autoscaling/share
  api-rest: autoscaling/share
  access: scheduler/later
  rbac: node-down/survive
  admission: jobs/night
  security-context: sidecars/when
  etcd-keys: daemonset/same
  etcd-backup: api-rest/tool
  raft: access/expired
  quorum: rbac/reach
  pod-network: admission/where
  kube-proxy: etcd-keys/restart
  release-strategies: raft/answer
  helm: quorum/stays
  kustomize: pod-network/ports
  web-service: raft/answer
  operators: real-clusters/before
  gitops: quorum/stays
  monitoring: pod-network/ports
  gateway-api: kube-proxy/ping
  static-pods: real-clusters/before
  join-node: web-service/gone
  build-cluster: gitops/who
