# Puzzles with the same symptom share their title, text, checks and first hint, so that these don't tell the cause.
- id: kubelet-disabled
  number: 101
  lesson: join-node
  step: what-makes-a-node
  teaches: [systemctl enable kubelet]
  reason: kubelet-stopped
  minutes: 4
  values: { node: &workers [node-2, node-3] }
  setUp:
    - { ssh: "{{node}}", run: systemctl disable kubelet && systemctl stop kubelet }
    # The node controller would write this after its grace period. Nobody should wait for that.
    - &markSilent
      ssh: node-1
      run: >-
        kubectl patch node {{node}} --subresource=status -p
        '{"status":{"conditions":[{"type":"Ready","status":"Unknown","reason":"NodeStatusUnknown","message":"Kubelet stopped posting node status."}]}}'
  title: &nodeTitle { en: A node is NotReady, ko: 노드가 NotReady입니다 }
  text: &nodeText
    en: "Since its maintenance, `{{node}}` is `NotReady`. Repair it, so that it also works after a reboot."
    ko: "점검 이후로 `{{node}}` 노드가 `NotReady`입니다. 재부팅한 뒤에도 동작하도록 고치세요."
  checks: &nodeChecks
    - { id: reports, cel: "object.status.kubelet.state == 'Running'", of: "nodeconfigs.lab.drydock.dev/{{node}}", text: { en: The node reports to the cluster, ko: 노드가 클러스터에 상태를 보고합니다 } }
    - { id: ready, condition: Ready, of: "nodes/{{node}}", text: { en: It is ready, ko: 노드가 준비되었습니다 } }
    - { id: lasts, ssh: "{{node}}", exec: systemctl is-enabled kubelet, contains: enabled, text: { en: It will come back after a reboot, ko: 재부팅해도 다시 돌아옵니다 } }
  hints:
    - &nodeHint
      en: "A node's status comes from its kubelet. After `ssh {{node}}`, read `systemctl status kubelet` and `journalctl -u kubelet`."
      ko: "노드의 상태는 kubelet이 보고합니다. `ssh {{node}}` 명령으로 접속해 `systemctl status kubelet`과 `journalctl -u kubelet`을 읽어 보세요."
    - { en: "The status has two things to repair: `inactive` and `disabled`.", ko: "상태에 고칠 것이 둘 있습니다. `inactive`와 `disabled`입니다." }
  result:
    en: "The kubelet was stopped and disabled. `start` runs it now, and `enable` at each boot."
    ko: "kubelet이 중지되고 비활성화되어 있었습니다. `start`는 지금 실행하고, `enable`은 부팅할 때마다 실행되게 합니다."
  solution: [{ ssh: "{{node}}", run: [systemctl enable kubelet, systemctl start kubelet] }]
  otherSolution: [{ ssh: "{{node}}", run: systemctl enable --now kubelet }]
  shortCut: [{ ssh: "{{node}}", run: systemctl start kubelet }]

- id: kubelet-binary
  number: 102
  lesson: join-node
  step: what-makes-a-node
  teaches: [daemon-reload]
  reason: kubelet-fails
  minutes: 6
  values: { node: *workers, folder: [/usr/local/bin, /opt/bin] }
  setUp:
    - { ssh: "{{node}}", run: "sed -i 's|/usr/bin/kubelet|{{folder}}/kubelet|' /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf && systemctl daemon-reload" }
    - &restartKubelet { ssh: "{{node}}", run: systemctl restart kubelet }
    - *markSilent
  title: *nodeTitle
  text: *nodeText
  checks: *nodeChecks
  hints:
    - *nodeHint
    - { en: "Compare `ExecStart` in `systemctl cat kubelet` with `whereis kubelet`.", ko: "`systemctl cat kubelet`의 `ExecStart`를 `whereis kubelet`의 결과와 비교해 보세요." }
  result:
    en: "A drop-in named a program that does not exist (`203/EXEC`). systemd sees a changed unit only after `daemon-reload`."
    ko: "드롭인 파일이 없는 프로그램을 가리키고 있었습니다(`203/EXEC`). systemd는 `daemon-reload`를 해야 바뀐 유닛을 읽습니다."
  solution:
    - &fixDropIn { ssh: "{{node}}", run: "sed -i 's|{{folder}}/kubelet|/usr/bin/kubelet|' /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf" }
    - { ssh: "{{node}}", run: [systemctl daemon-reload, systemctl restart kubelet] }
  shortCut: [*fixDropIn, *restartKubelet]

- id: kubelet-ca-file
  number: 103
  lesson: join-node
  step: what-makes-a-node
  teaches: [/var/lib/kubelet/config.yaml]
  reason: kubelet-fails
  minutes: 5
  values: { node: *workers, file: [ca.pem, client-ca.crt, root.crt] }
  setUp:
    - { ssh: "{{node}}", run: "sed -i 's|pki/ca.crt|pki/{{file}}|' /var/lib/kubelet/config.yaml" }
    - *restartKubelet
    - *markSilent
  title: *nodeTitle
  text: *nodeText
  checks: *nodeChecks
  hints:
    - *nodeHint
    - { en: "Compare `/var/lib/kubelet/config.yaml` with `ls /etc/kubernetes/pki`.", ko: "`/var/lib/kubelet/config.yaml`을 `ls /etc/kubernetes/pki`의 결과와 비교해 보세요." }
  result:
    en: "`clientCAFile` named a file that does not exist. The kubelet exited at each start, and systemd kept starting it."
    ko: "`clientCAFile`이 없는 파일을 가리키고 있었습니다. kubelet은 시작할 때마다 종료되었고, systemd는 계속 다시 시작했습니다."
  solution: [{ ssh: "{{node}}", run: ["sed -i 's|pki/{{file}}|pki/ca.crt|' /var/lib/kubelet/config.yaml", systemctl restart kubelet] }]
  otherSolution: [{ ssh: "{{node}}", run: "cp /etc/kubernetes/pki/ca.crt /etc/kubernetes/pki/{{file}}" }]

- id: kubelet-server-port
  number: 104
  lesson: join-node
  step: what-makes-a-node
  teaches: [kubelet.conf]
  reason: kubelet-no-server
  minutes: 6
  values: { node: *workers, port: &wrongPorts [6433, 6444, 8443] }
  setUp:
    - { ssh: "{{node}}", run: "sed -i 's/:6443/:{{port}}/' /etc/kubernetes/kubelet.conf" }
    - *restartKubelet
    - *markSilent
  title: *nodeTitle
  text: *nodeText
  checks: *nodeChecks
  hints:
    - *nodeHint
    - { en: "Compare `server` in `/etc/kubernetes/kubelet.conf` with that of a healthy node.", ko: "`/etc/kubernetes/kubelet.conf`의 `server`를 정상 노드의 값과 비교해 보세요." }
  result:
    en: The kubelet ran, but its kubeconfig had the wrong port of the API server. It reads that file only at its start.
    ko: kubelet은 실행 중이었지만 kubeconfig에 적힌 API 서버의 포트가 틀렸습니다. kubelet은 이 파일을 시작할 때만 읽습니다.
  solution: [{ ssh: "{{node}}", run: [&fixPort "sed -i 's/:{{port}}/:6443/' /etc/kubernetes/kubelet.conf", systemctl restart kubelet] }]
  shortCut: [{ ssh: "{{node}}", run: *fixPort }]

- id: node-was-reset
  number: 105
  lesson: join-node
  step: token
  teaches: [--print-join-command]
  reason: kubelet-not-joined
  minutes: 6
  values: { node: *workers }
  setUp: [{ ssh: "{{node}}", run: kubeadm reset --force }, *markSilent]
  title: *nodeTitle
  text: *nodeText
  checks: *nodeChecks
  hints:
    - *nodeHint
    - { en: "The kubelet has neither its `config.yaml` nor a kubeconfig. `kubeadm join` writes both.", ko: "kubelet의 `config.yaml`도 kubeconfig도 없습니다. 둘 다 `kubeadm join`이 만드는 파일입니다." }
  result:
    en: "`kubeadm reset` had removed the node's credentials. It leaves the Node object, which then stays `NotReady`."
    ko: "`kubeadm reset`이 노드의 자격 증명을 지웠습니다. 노드 오브젝트는 지우지 않으므로 `NotReady`로 남습니다."
  solution:
    - { ssh: node-1, run: kubeadm token create --print-join-command }
    - { ssh: "{{node}}", paste: kubeadm join }

- id: scheduler-moved
  number: 106
  lesson: static-pods
  step: back
  teaches: [kube-scheduler.yaml]
  reason: manifest-missing
  minutes: 5
  values: { name: &names [shop, portal, catalog], folder: [/root, /etc/kubernetes] }
  start: &oneApp [{ make: "Deployment {{name}}" }]
  setUp:
    - { ssh: node-1, run: "mv /etc/kubernetes/manifests/kube-scheduler.yaml {{folder}}" }
    - &untilBroken { ssh: node-1, until: "kubectl get nodeconfig node-1 -o yaml | grep -Eq 'state: (Failed|Invalid|Missing)|NotServing'" }
    - &scaleUp { ssh: node-1, run: "kubectl -n {{namespace}} scale deployment {{name}} --replicas=3" }
  title: &scaleTitle { en: An app does not scale up, ko: 앱의 파드가 늘어나지 않습니다 }
  text: &scaleText
    en: "The Deployment `{{name}}` was scaled to 3, but only one pod runs. The Deployment is right. Repair the cluster."
    ko: "디플로이먼트 `{{name}}`의 레플리카를 3개로 늘렸는데 파드가 하나만 실행됩니다. 디플로이먼트는 올바릅니다. 클러스터를 고치세요."
  checks: &scaleChecks
    - { id: ready, pods: "app={{name}}", ready: 3, text: { en: 3 pods are ready, ko: 파드 3개가 준비되었습니다 } }
    - &planeWorks
      id: healthy
      cel: object.status.staticPods.all(p, !has(p.component) || p.state == 'Running')
      of: nodeconfigs.lab.drydock.dev/node-1
      text: { en: The whole control plane works, ko: 컨트롤 플레인 전체가 동작합니다 }
  hints:
    - &scaleHint
      en: "Are the new pods missing, or `Pending`? Look for the component with that job in `kubectl get pods -n kube-system`."
      ko: "새 파드가 아예 없나요, `Pending`인가요? 그 일을 맡은 컴포넌트를 `kubectl get pods -n kube-system`에서 찾아보세요."
    - { en: "On `node-1`, `/etc/kubernetes/manifests` should have four files. Try `find /etc /root -name 'kube-*.yaml'`.", ko: "`node-1`의 `/etc/kubernetes/manifests`에는 파일이 네 개 있어야 합니다. `find /etc /root -name 'kube-*.yaml'`로 찾아보세요." }
  result:
    en: "The scheduler's manifest had been moved away. Without a scheduler, pods stay `Pending` and have no events."
    ko: "스케줄러의 매니페스트가 다른 곳으로 옮겨져 있었습니다. 스케줄러가 없으면 파드는 이벤트도 없이 `Pending`으로 남습니다."
  solution: [{ ssh: node-1, run: "mv {{folder}}/kube-scheduler.yaml /etc/kubernetes/manifests" }]

- id: scheduler-image
  number: 107
  lesson: static-pods
  step: which-component
  teaches: [/etc/kubernetes/manifests]
  reason: static-pod-fails
  minutes: 5
  values: { name: *names, version: [v11, v7] }
  start: *oneApp
  setUp:
    - { ssh: node-1, run: "sed -i 's/scheduler:v1/scheduler:{{version}}/' /etc/kubernetes/manifests/kube-scheduler.yaml" }
    - *untilBroken
    - *scaleUp
  title: *scaleTitle
  text: *scaleText
  checks: *scaleChecks
  hints:
    - *scaleHint
    - { en: "On `node-1`, compare the tags: `grep image: /etc/kubernetes/manifests/*`.", ko: "`node-1`에서 `grep image: /etc/kubernetes/manifests/*` 명령으로 태그를 비교해 보세요." }
  result:
    en: The scheduler's image had a tag that does not exist. The pod that kubectl shows is only a mirror, so the repair belongs in the file.
    ko: 스케줄러의 이미지에 없는 태그가 적혀 있었습니다. kubectl에 보이는 파드는 미러 파드일 뿐이므로 파일을 고쳐야 합니다.
  solution: [{ ssh: node-1, run: "sed -i 's/scheduler:{{version}}/scheduler:v1/' /etc/kubernetes/manifests/kube-scheduler.yaml" }]
  shortCut: [{ edit: "deployment {{name}}", set: { pod.nodeName: node-2 } }]

- id: scheduler-server-port
  number: 108
  lesson: static-pods
  step: which-component
  teaches: [scheduler.conf]
  reason: component-idle
  minutes: 7
  values: { name: *names, port: *wrongPorts }
  start: *oneApp
  setUp:
    - { ssh: node-1, run: "sed -i 's/:6443/:{{port}}/' /etc/kubernetes/scheduler.conf" }
    - { ssh: node-1, run: &stopScheduler "crictl stop $(crictl ps -q --name kube-scheduler)" }
    - *untilBroken
    - *scaleUp
  title: *scaleTitle
  text: *scaleText
  checks: *scaleChecks
  hints:
    - *scaleHint
    - { en: "The scheduler's log names an address from `/etc/kubernetes/scheduler.conf`. It reads this file only at its start.", ko: "스케줄러의 로그에 나오는 주소는 `/etc/kubernetes/scheduler.conf`에 적힌 것입니다. 이 파일은 시작할 때만 읽습니다." }
  result:
    en: "The scheduler was `Running`, but its kubeconfig had the wrong port. The kubelet watches only the manifest, so you had to restart the container."
    ko: "스케줄러는 `Running`이었지만 kubeconfig의 포트가 틀렸습니다. kubelet은 매니페스트만 지켜보므로 컨테이너를 직접 다시 시작해야 합니다."
  solution: [{ ssh: node-1, run: ["sed -i 's/:{{port}}/:6443/' /etc/kubernetes/scheduler.conf", *stopScheduler] }]

- id: controllers-command
  number: 109
  lesson: static-pods
  step: which-component
  teaches: [/etc/kubernetes/manifests]
  reason: static-pod-fails
  minutes: 5
  values: { name: *names, command: [kube-controler-manager, kube-controller-manger] }
  start: *oneApp
  setUp:
    - { ssh: node-1, run: "sed -i 's/- kube-controller-manager/- {{command}}/' /etc/kubernetes/manifests/kube-controller-manager.yaml" }
    - *untilBroken
    - *scaleUp
  title: *scaleTitle
  text: *scaleText
  checks: *scaleChecks
  hints:
    - *scaleHint
    - { en: "A program that never started has no log. Read `kubectl describe pod -n kube-system kube-controller-manager-node-1`.", ko: "시작조차 못 한 프로그램에는 로그가 없습니다. `kubectl describe pod -n kube-system kube-controller-manager-node-1`을 읽어 보세요." }
  result:
    en: The controller manager's command was misspelt. The API server stored the new number of replicas, but nobody acted on it.
    ko: 컨트롤러 매니저의 명령에 오타가 있었습니다. API 서버는 새 레플리카 수를 저장했지만 그에 맞춰 파드를 만들 컨트롤러가 없었습니다.
  solution: [{ ssh: node-1, run: "sed -i 's/{{command}}/kube-controller-manager/' /etc/kubernetes/manifests/kube-controller-manager.yaml" }]

- id: controllers-volume
  number: 110
  lesson: static-pods
  step: which-component
  teaches: [/etc/kubernetes/manifests]
  reason: static-pod-fails
  minutes: 7
  values: { name: *names, folder: [certs, ssl, tls] }
  start: *oneApp
  setUp:
    - { ssh: node-1, run: "sed -i 's| path: /etc/kubernetes/pki| path: /etc/kubernetes/{{folder}}|' /etc/kubernetes/manifests/kube-controller-manager.yaml" }
    - *untilBroken
    - *scaleUp
  title: *scaleTitle
  text: *scaleText
  checks: *scaleChecks
  hints:
    - *scaleHint
    - { en: "The controller manager's log misses a file that the node has. Look at `volumes` in its manifest.", ko: "컨트롤러 매니저의 로그는 노드에 분명히 있는 파일이 없다고 합니다. 매니페스트의 `volumes`를 보세요." }
  result:
    en: "A `hostPath` mounted an empty directory instead of the certificates. The paths in a component's flags are those inside its container."
    ko: "`hostPath`가 인증서 디렉터리 대신 빈 디렉터리를 마운트하고 있었습니다. 컴포넌트의 플래그에 적힌 경로는 컨테이너 안의 경로입니다."
  solution: [{ ssh: node-1, run: "sed -i 's|/etc/kubernetes/{{folder}}|/etc/kubernetes/pki|' /etc/kubernetes/manifests/kube-controller-manager.yaml" }]

- id: api-server-flag
  number: 111
  lesson: static-pods
  step: fix
  teaches: [kube-apiserver.yaml]
  reason: static-pod-fails
  minutes: 6
  values: { flag: [authorization-mode, client-ca-file, secure-port] }
  setUp:
    - { ssh: node-1, run: "sed -i 's/--{{flag}}=/--{{flag}}s=/' /etc/kubernetes/manifests/kube-apiserver.yaml" }
    - &untilDown { ssh: node-1, until: "! kubectl get namespaces" }
  title: &apiTitle { en: kubectl no longer works, ko: kubectl이 동작하지 않습니다 }
  text: &apiText
    en: "Since somebody worked on `node-1`, even `kubectl get nodes` fails. Bring the cluster back."
    ko: "누군가 `node-1`에서 작업한 뒤로 `kubectl get nodes`조차 실패합니다. 클러스터를 되살리세요."
  checks: &apiChecks
    - *planeWorks
    - { id: answers, ssh: node-1, exec: "kubectl get namespace {{namespace}}", contains: Active, text: { en: kubectl gets a response, ko: kubectl이 응답을 받습니다 } }
  hints:
    - &apiHint
      en: "`crictl` needs no API server. After `ssh node-1`, try `crictl ps -a` and `crictl logs ID`."
      ko: "`crictl`은 API 서버 없이도 동작합니다. `ssh node-1`로 접속해 `crictl ps -a`와 `crictl logs ID`를 실행해 보세요."
    - { en: "The API server's log names a flag. Check its spelling in `/etc/kubernetes/manifests/kube-apiserver.yaml`.", ko: "API 서버의 로그에 플래그 하나가 나옵니다. `/etc/kubernetes/manifests/kube-apiserver.yaml`에서 철자를 확인하세요." }
  result:
    en: "The API server exited because of an unknown flag. `crictl ps` shows such a container only with `-a`."
    ko: "API 서버가 모르는 플래그 때문에 종료되었습니다. 종료된 컨테이너는 `crictl ps`에 `-a`를 붙여야 보입니다."
  solution: [{ ssh: node-1, run: "sed -i 's/--{{flag}}s=/--{{flag}}=/' /etc/kubernetes/manifests/kube-apiserver.yaml" }]

- id: api-server-etcd-port
  number: 112
  lesson: static-pods
  step: which-component
  teaches: ["2379"]
  reason: component-idle or static-pod-fails
  minutes: 6
  values: { port: [2397, 2479, 4001] }
  setUp:
    - { ssh: node-1, run: "sed -i 's/:2379/:{{port}}/' /etc/kubernetes/manifests/kube-apiserver.yaml" }
    - *untilDown
  title: *apiTitle
  text: *apiText
  checks: *apiChecks
  hints:
    - *apiHint
    - { en: "Compare the API server's `--etcd-servers` with etcd's `--listen-client-urls`.", ko: "API 서버의 `--etcd-servers`를 etcd의 `--listen-client-urls`와 비교해 보세요." }
  result:
    en: The API server looked for etcd on the wrong port. It stores nothing itself, so it can't serve without etcd.
    ko: API 서버가 엉뚱한 포트에서 etcd를 찾고 있었습니다. API 서버는 직접 저장하는 것이 없어서 etcd 없이는 응답하지 못합니다.
  solution: [{ ssh: node-1, run: "sed -i 's/:{{port}}/:2379/' /etc/kubernetes/manifests/kube-apiserver.yaml" }]

- id: api-server-yaml
  number: 113
  lesson: static-pods
  step: which-component
  teaches: [/etc/kubernetes/manifests]
  reason: manifest-invalid
  minutes: 6
  values: { key: [metadata, spec] }
  setUp:
    - { ssh: node-1, run: "sed -i 's/^{{key}}:/{{key}};/' /etc/kubernetes/manifests/kube-apiserver.yaml" }
    - *untilDown
  title: *apiTitle
  text: *apiText
  checks: *apiChecks
  hints:
    - *apiHint
    - { en: "If there is no container at all, read the kubelet's log: `journalctl -u kubelet | grep manifest`.", ko: "컨테이너가 아예 없다면 `journalctl -u kubelet | grep manifest`로 kubelet의 로그를 보세요." }
  result:
    en: The API server's manifest was not valid YAML. Then there is no pod and no container, and only the kubelet's journal says why.
    ko: API 서버의 매니페스트가 올바른 YAML이 아니었습니다. 이때는 파드도 컨테이너도 생기지 않고, 이유는 kubelet의 로그에만 남습니다.
  solution: [{ ssh: node-1, run: "sed -i 's/^{{key}};/{{key}}:/' /etc/kubernetes/manifests/kube-apiserver.yaml" }]

- id: etcd-certificate
  number: 114
  lesson: static-pods
  step: which-component
  teaches: [/etc/kubernetes/manifests]
  reason: static-pod-fails
  minutes: 6
  values: { file: [server.pem, etcd-server.crt, tls.crt] }
  setUp:
    - { ssh: node-1, run: "sed -i 's|etcd/server.crt|etcd/{{file}}|' /etc/kubernetes/manifests/etcd.yaml" }
    - *untilDown
  title: *apiTitle
  text: *apiText
  checks: *apiChecks
  hints:
    - *apiHint
    - { en: "Compare the file in etcd's log with `ls /etc/kubernetes/pki/etcd`.", ko: "etcd의 로그에 나오는 파일을 `ls /etc/kubernetes/pki/etcd`의 결과와 비교해 보세요." }
  result:
    en: etcd did not find its certificate. The API server had no mistake of its own, but it needs etcd.
    ko: etcd가 인증서를 찾지 못했습니다. API 서버에는 잘못이 없었지만 etcd가 없으면 동작하지 못합니다.
  solution: [{ ssh: node-1, run: "sed -i 's|etcd/{{file}}|etcd/server.crt|' /etc/kubernetes/manifests/etcd.yaml" }]

- id: static-pod-path
  number: 115
  lesson: static-pods
  step: folder
  teaches: [/var/lib/kubelet/config.yaml]
  reason: manifest-folder
  minutes: 7
  values: { folder: [manifest, static-pods, kubelet.d] }
  setUp:
    - { ssh: node-1, run: "sed -i 's|kubernetes/manifests|kubernetes/{{folder}}|' /var/lib/kubelet/config.yaml && systemctl restart kubelet" }
    - *untilDown
  title: *apiTitle
  text: *apiText
  checks: *apiChecks
  hints:
    - *apiHint
    - { en: "All four components are gone, but their manifests are there. Read `/var/lib/kubelet/config.yaml`.", ko: "매니페스트는 그대로인데 컴포넌트 넷이 모두 사라졌습니다. `/var/lib/kubelet/config.yaml`을 읽어 보세요." }
  result:
    en: "The kubelet's `staticPodPath` named another directory, so it ran none of the control plane."
    ko: "kubelet의 `staticPodPath`가 다른 디렉터리를 가리키고 있어서 컨트롤 플레인이 하나도 실행되지 않았습니다."
  solution: [{ ssh: node-1, run: ["sed -i 's|kubernetes/{{folder}}|kubernetes/manifests|' /var/lib/kubelet/config.yaml", systemctl restart kubelet] }]
  otherSolution: [{ ssh: node-1, run: ["cp -r /etc/kubernetes/manifests /etc/kubernetes/{{folder}}", systemctl restart kubelet] }]
