- id: cluster-wide-rights
  number: 58
  lesson: rbac
  step: cluster-wide
  teaches: [kubectl create clusterrolebinding, --verb=list]
  minutes: 3
  values: { user: [mina, jun, sora], resource: [nodes, persistentvolumes, namespaces] }
  resources:
    - clusterrolebindings.rbac.authorization.k8s.io/look-{{suffix}}
    - clusterroles.rbac.authorization.k8s.io/look-{{suffix}}
  title: { en: Cluster-wide permissions, ko: 클러스터 범위의 권한 }
  text:
    en: "Allow the user `{{user}}-{{suffix}}` to `list` `{{resource}}`, and nothing more. Call each object that you create `look-{{suffix}}`."
    ko: "사용자 `{{user}}-{{suffix}}`에게 `{{resource}}`의 `list` 권한만 주세요. 만드는 오브젝트의 이름은 모두 `look-{{suffix}}`(으)로 합니다."
  checks:
    - { id: list, access: "list {{resource}}", namespace: kube-public, user: &user "{{user}}-{{suffix}}", text: { en: The user may list them, ko: 사용자가 목록을 볼 수 있습니다 } }
    - id: named
      after: list
      cel: objects.exists(b, b.metadata.name == 'look-{{suffix}}' && b.roleRef.name == 'look-{{suffix}}')
      of: clusterrolebindings.rbac.authorization.k8s.io
      text: { en: The objects have this name, ko: 오브젝트의 이름이 맞습니다 }
      unmet: { en: "The binding or its role has another name than look-{{suffix}}.", ko: "바인딩이나 그 롤의 이름이 look-{{suffix}}이(가) 아닙니다." }
  keeps:
    - { id: get, after: list, access: "get {{resource}}", user: *user, allowed: false, text: { en: "Grant only `list`.", ko: "`list`만 허용하세요." } }
    - { id: watch, after: list, access: "watch {{resource}}", user: *user, allowed: false, text: { en: The user must not watch., ko: 워치는 할 수 없어야 합니다. } }
    - { id: others, after: list, access: list pods, user: *user, allowed: false, text: { en: The user must not list other resources., ko: 다른 리소스의 목록은 볼 수 없어야 합니다. } }
    - id: narrow
      after: named
      cel: object.rules.all(r, r.resources.all(name, name == '{{resource}}') && r.verbs.all(verb, verb == 'list'))
      of: clusterroles.rbac.authorization.k8s.io/look-{{suffix}}
      text: { en: "The ClusterRole may name only `list` of `{{resource}}`.", ko: "클러스터롤에는 `{{resource}}`의 `list`만 적으세요." }
  hints:
    - { en: "`{{resource}}` belong to no namespace, so a RoleBinding can't grant this permission.", ko: "`{{resource}}`은(는) 네임스페이스에 속하지 않아서 롤바인딩으로는 이 권한을 줄 수 없습니다." }
    - { en: "Use `kubectl create clusterrole` and `kubectl create clusterrolebinding`.", ko: "`kubectl create clusterrole`과 `kubectl create clusterrolebinding`을 쓰세요." }
  result:
    en: A user is not an object. It is only a name in a certificate or a token.
    ko: 사용자는 오브젝트가 아닙니다. 인증서나 토큰에 적힌 이름일 뿐입니다.
  solution:
    - kubectl create clusterrole look-{{suffix}} --verb=list --resource={{resource}}
    - &binding kubectl create clusterrolebinding look-{{suffix}} --clusterrole=look-{{suffix}} --user={{user}}-{{suffix}}
  shortCut: ["kubectl create clusterrole look-{{suffix}} --verb=list --resource={{resource}},endpoints", *binding]

- id: find-who-may
  number: 59
  lesson: rbac
  step: who-may-what
  teaches: [kubectl describe roles, kubectl get rolebindings -o wide]
  minutes: 3
  values: { a: &two { from: 10, to: 99 }, b: *two, c: *two, d: *two, resource: [secrets, configmaps, services] }
  start:
    - { make: "Role set-{{a}}2", rules: [{ apiGroups: [""], resources: ["{{resource}}"], verbs: [get, list] }] }
    - { make: "Role set-{{b}}5", rules: [{ apiGroups: [""], resources: [pods], verbs: ["*"] }] }
    - { make: "Role set-{{c}}7", rules: [{ apiGroups: [""], resources: [events, "{{resource}}"], verbs: ["*"] }] }
    - { make: "Role set-{{d}}9", rules: [{ apiGroups: [apps], resources: ["*"], verbs: [delete] }] }
    - { make: "RoleBinding grant-{{b}}1", roleRef: { kind: Role, name: "set-{{a}}2" }, subjects: [{ kind: User, name: "staff-{{d}}3" }] }
    - { make: "RoleBinding grant-{{c}}3", roleRef: { kind: Role, name: "set-{{b}}5" }, subjects: [{ kind: User, name: "staff-{{a}}8" }] }
    - { make: "RoleBinding grant-{{d}}4", roleRef: { kind: Role, name: "set-{{c}}7" }, subjects: [{ kind: User, name: "staff-{{b}}6" }] }
    - { make: "RoleBinding grant-{{a}}8", roleRef: { kind: Role, name: "set-{{d}}9" }, subjects: [{ kind: User, name: "staff-{{c}}1" }] }
  title: { en: Who could have done it?, ko: 누가 할 수 있었을까 }
  text:
    en: "The RoleBindings of this namespace let exactly one user delete `{{resource}}`. Find out who."
    ko: "이 네임스페이스의 롤바인딩으로 `{{resource}}`을(를) 삭제할 수 있는 사용자는 한 명뿐입니다. 누구인지 알아내세요."
  checks:
    - { id: answer, answer: pods, is: "staff-{{b}}6", text: { en: "The user's name", ko: 사용자 이름 } }
  hints:
    - { en: "`kubectl get rolebindings -o wide` shows users and roles.", ko: "`kubectl get rolebindings -o wide`에 사용자와 롤이 나옵니다." }
    - { en: "Read the roles, where `*` means all. Or run `kubectl auth can-i` with `--as`.", ko: "롤을 읽어 보세요. `*`는 전부를 뜻합니다. `kubectl auth can-i`에 `--as`를 붙여 확인할 수도 있습니다." }
  result:
    en: A rule counts only if its group, resource and verb all match.
    ko: 규칙은 그룹, 리소스, 동사가 모두 맞아야 적용됩니다.
  solution: [kubectl describe roles, kubectl get rolebindings -o wide]
  shortCut: [kubectl describe roles]

- id: define-a-kind
  number: 60
  lesson: operators
  step: inside-a-crd
  teaches: [openAPIV3Schema]
  minutes: 6
  values: { word: [ticket, parcel, sensor], field: [priority, weight, level] }
  resources: ["customresourcedefinitions.apiextensions.k8s.io/{{word}}s.{{suffix}}.example.net"]
  title: { en: Define a custom resource, ko: 커스텀 리소스 정의하기 }
  text:
    en: "Define the kind `{{upper word}}` (plural `{{word}}s`) in the API group `{{suffix}}.example.net`, version `v1`. Its objects belong to a namespace, and have an integer field `spec.{{field}}`."
    ko: "API 그룹 `{{suffix}}.example.net`의 버전 `v1`에 종류 `{{upper word}}`을(를) 정의하세요. 복수형은 `{{word}}s`입니다. 오브젝트는 네임스페이스에 속하고 정수 필드 `spec.{{field}}`을(를) 갖습니다."
  checks:
    - id: names
      object: &definition customresourcedefinitions.apiextensions.k8s.io/{{word}}s.{{suffix}}.example.net
      equals: { spec.names.kind: "{{upper word}}", spec.scope: Namespaced }
      text: { en: The kind is defined for namespaces, ko: 네임스페이스에 속하는 종류가 정의되었습니다 }
    - id: schema
      after: names
      cel: object.spec.versions.exists(v, v.name == 'v1' && v.served && v.schema.openAPIV3Schema.properties.spec.properties.{{field}}.type == 'integer')
      of: *definition
      text: { en: "`v1` is served, with this field", ko: "`v1`이 이 필드와 함께 제공됩니다" }
      unmet: { en: "v1 is not served, or its schema has no integer spec.{{field}}.", ko: "v1이 제공되지 않거나, 스키마에 정수 필드 spec.{{field}}이(가) 없습니다." }
  hints:
    - { en: "Read `kubectl explain crd.spec`. The definition's name is the plural, a dot, and the group.", ko: "`kubectl explain crd.spec`을 읽어 보세요. 정의의 이름은 복수형과 그룹을 점으로 이은 것입니다." }
    - { en: "A version needs `served`, `storage` and `schema.openAPIV3Schema`. Each level of the schema has a `type`.", ko: "버전에는 `served`, `storage`, `schema.openAPIV3Schema`가 필요합니다. 스키마의 단계마다 `type`을 적습니다." }
  result:
    en: "kubectl, RBAC and watches now work for this kind as for any other."
    ko: 이제 kubectl, RBAC, 워치를 이 종류에도 똑같이 쓸 수 있습니다.
  solution:
    - apply: &crd
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: { name: "{{word}}s.{{suffix}}.example.net" }
        spec: &spec
          group: "{{suffix}}.example.net"
          scope: Namespaced
          names: { kind: "{{upper word}}", plural: "{{word}}s" }
          versions:
            - name: v1
              served: true
              storage: true
              schema: { openAPIV3Schema: { type: object, properties: { spec: { type: object, properties: { "{{field}}": { type: integer } } } } } }
  shortCut: [{ apply: { <<: *crd, spec: { <<: *spec, scope: Cluster } } }]

- id: drain-a-node
  number: 74
  lesson: join-node
  step: delete
  teaches: [--delete-emptydir-data]
  minutes: 4
  ownLab: true
  values: { name: [web, front, pages], node: [node-2, node-3] }
  start:
    - { make: "Deployment {{name}}", spec.replicas: 4, pod.volumes: [{ name: cache, emptyDir: {} }] }
    - { make: DaemonSet agent }
    - { make: Pod scratch, pod.nodeName: "{{node}}" }
  title: { en: Empty a node for maintenance, ko: 점검을 위해 노드 비우기 }
  text:
    en: "`{{node}}` gets a new disk. Make it unschedulable, and evict all pods but those of DaemonSets. The pod `scratch` and temporary data may be lost. `{{name}}` must have 4 ready pods afterwards."
    ko: "`{{node}}`의 디스크를 교체하려고 합니다. 노드를 스케줄 불가로 만들고, 데몬셋의 파드만 남기고 모두 축출하세요. `scratch` 파드와 임시 데이터는 없어져도 됩니다. 끝난 뒤 `{{name}}`의 파드 4개가 준비되어 있어야 합니다."
  checks:
    - { id: cordoned, object: "nodes/{{node}}", equals: { spec.unschedulable: true }, text: { en: The node takes no new pods, ko: 노드가 새 파드를 받지 않습니다 } }
    - id: empty
      cel: objects.filter(p, p.spec.?nodeName.orValue('') == '{{node}}').map(p, p.metadata.labels.app) == ['agent']
      of: pods
      text: { en: Only the DaemonSet's pod is left there, ko: 그 노드에 데몬셋의 파드만 남았습니다 }
    - { id: ready, after: empty, pods: "app={{name}}", ready: 4, text: { en: 4 pods are ready elsewhere, ko: 다른 노드에서 파드 4개가 준비되었습니다 } }
  hints:
    - { en: "`kubectl drain` does both.", ko: "`kubectl drain`이 두 가지를 모두 합니다." }
    - { en: Its error names a flag for each sort of pod that it refuses to evict., ko: 축출할 수 없는 파드의 종류마다 필요한 플래그가 오류에 나옵니다. }
  result:
    en: "Nothing recreates a pod without a controller, so drain requires `--force`. After the work, run `kubectl uncordon`."
    ko: "컨트롤러가 없는 파드는 다시 만들어지지 않으므로 `--force`가 필요합니다. 점검이 끝나면 `kubectl uncordon`을 실행합니다."
  solution: ["kubectl drain {{node}} --ignore-daemonsets --delete-emptydir-data --force"]
  shortCut: ["kubectl cordon {{node}}"]

- id: back-up-etcd
  number: 75
  lesson: etcd-backup
  step: node-save
  teaches: [--cacert, snapshot save]
  minutes: 4
  ownLab: true
  values: &snapshots { file: [nightly, snapshot, before-upgrade] }
  title: { en: Back up etcd, ko: etcd 백업하기 }
  text:
    en: "On `node-1`, save a snapshot of etcd as `/root/{{file}}.db`. Use `ssh node-1`."
    ko: "`node-1`에서 etcd의 스냅샷을 `/root/{{file}}.db`에 저장하세요. `ssh node-1` 명령으로 접속합니다."
  checks:
    - id: saved
      ssh: node-1
      exec: test -s /root/{{file}}.db && etcdutl snapshot status /root/{{file}}.db && echo readable
      contains: readable
      text: { en: The file is a snapshot of etcd, ko: 파일이 etcd의 스냅샷입니다 }
  hints:
    - { en: "`/etc/kubernetes/manifests/etcd.yaml` names etcd's address and certificates.", ko: "etcd의 주소와 인증서는 `/etc/kubernetes/manifests/etcd.yaml`에 있습니다." }
    - { en: "`etcdctl snapshot save` needs `--cacert`, `--cert` and `--key`.", ko: "`etcdctl snapshot save`에는 `--cacert`, `--cert`, `--key`가 필요합니다." }
  result:
    en: A snapshot has all objects, including Secrets, but not the files of volumes.
    ko: 스냅샷에는 시크릿을 포함한 모든 오브젝트가 들어 있지만 볼륨의 파일은 없습니다.
  solution:
    - &save
      ssh: node-1
      run: >-
        etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/etc/kubernetes/pki/etcd/ca.crt
        --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key snapshot save /root/{{file}}.db
  shortCut: [{ ssh: node-1, run: "kubectl get all -A -o yaml > /root/{{file}}.db" }]

- id: restore-etcd
  number: 76
  lesson: etcd-backup
  step: switch
  teaches: [etcdutl snapshot restore, /etc/kubernetes/manifests/etcd.yaml]
  minutes: 6
  values: { <<: *snapshots, name: [prices, licences, routes] }
  start: [{ make: "ConfigMap {{name}}", data: { edition: "{{suffix}}" } }]
  setUp:
    - *save
    - { ssh: node-1, run: "kubectl -n {{namespace}} delete configmap {{name}}" }
  title: { en: Restore etcd, ko: etcd 복원하기 }
  text:
    en: "The ConfigMap `{{name}}` was deleted by mistake. On `node-1`, restore the snapshot `/root/{{file}}.db` into `/var/lib/etcd-restored`, and run etcd on that data. Use `ssh node-1`."
    ko: "컨피그맵 `{{name}}`을(를) 실수로 지웠습니다. `node-1`에서 스냅샷 `/root/{{file}}.db`를 `/var/lib/etcd-restored`에 복원하고, etcd가 그 데이터로 실행되게 하세요. `ssh node-1` 명령으로 접속합니다."
  checks:
    - id: folder
      ssh: node-1
      exec: test -d /var/lib/etcd-restored/member && grep -w path /etc/kubernetes/manifests/etcd.yaml
      contains: /var/lib/etcd-restored
      text: { en: A volume of etcd's pod has the restored data, ko: etcd 파드의 볼륨이 복원한 데이터를 가리킵니다 }
    - { id: back, cel: "object.data.edition == '{{suffix}}'", of: "configmaps/{{name}}", text: { en: The ConfigMap is back, ko: 컨피그맵이 돌아왔습니다 } }
  hints:
    - { en: "`etcdutl snapshot restore` writes a new data directory. It does not change the running etcd.", ko: "`etcdutl snapshot restore`는 새 데이터 디렉터리를 만들 뿐, 실행 중인 etcd는 바꾸지 않습니다." }
    - { en: "Change the `hostPath` of the volume `etcd-data` in `/etc/kubernetes/manifests/etcd.yaml`.", ko: "`/etc/kubernetes/manifests/etcd.yaml`에서 `etcd-data` 볼륨의 `hostPath`를 바꾸세요." }
  result:
    en: All changes after the snapshot are lost. In production, stop the API servers first, and restart the other components afterwards.
    ko: 스냅샷 이후의 변경은 모두 사라집니다. 운영 환경에서는 API 서버를 먼저 멈추고, 복원한 뒤 다른 컴포넌트도 다시 시작합니다.
  solution:
    - ssh: node-1
      run:
        - &restore etcdutl snapshot restore /root/{{file}}.db --data-dir /var/lib/etcd-restored
        - "sed -i 's#path: /var/lib/etcd$#path: /var/lib/etcd-restored#' /etc/kubernetes/manifests/etcd.yaml"
  otherSolution: [{ ssh: node-1, run: [*restore, "sed -i 's#/var/lib/etcd#/var/lib/etcd-restored#' /etc/kubernetes/manifests/etcd.yaml"] }]
  shortCut: [{ ssh: node-1, run: *restore }, "kubectl create configmap {{name}} --from-literal=edition={{suffix}}"]

- id: join-a-node
  number: 77
  lesson: join-node
  step: token
  teaches: [--print-join-command]
  minutes: 4
  values: { node: [node-2, node-3] }
  setUp:
    - { ssh: "{{node}}", run: kubeadm reset --force }
    - { ssh: node-1, run: "kubectl delete node {{node}}" }
  title: { en: Join a node, ko: 노드 조인하기 }
  text:
    en: "The machine `{{node}}` has kubeadm and a kubelet, but is not part of the cluster. Join it. The control plane is on `node-1`, and `ssh` reaches both."
    ko: "`{{node}}` 머신에는 kubeadm과 kubelet이 설치되어 있지만 클러스터에 속해 있지 않습니다. 이 머신을 조인하세요. 컨트롤 플레인은 `node-1`에 있고, 둘 다 `ssh`로 접속할 수 있습니다."
  checks:
    - { id: kubelet, cel: "object.status.kubelet.state == 'Running'", of: "nodeconfigs.lab.drydock.dev/{{node}}", text: { en: Its kubelet runs, ko: kubelet이 실행 중입니다 } }
    - { id: ready, condition: Ready, of: "nodes/{{node}}", text: { en: The node is ready, ko: 노드가 준비되었습니다 } }
  hints:
    - { en: "A new node needs a token. See `kubeadm token create --help` on `node-1`.", ko: "새 노드에는 토큰이 필요합니다. `node-1`에서 `kubeadm token create --help`를 보세요." }
    - { en: "`--print-join-command` prints the line to run on `{{node}}`.", ko: "`--print-join-command`를 붙이면 `{{node}}`에서 실행할 명령이 출력됩니다." }
  result:
    en: With the token, the node requests its certificate. With the hash, it knows that it has reached the right cluster.
    ko: 노드는 토큰으로 자기 인증서를 요청하고, 해시로 올바른 클러스터에 접속했는지 확인합니다.
  solution:
    - { ssh: node-1, run: kubeadm token create --print-join-command }
    - { ssh: "{{node}}", paste: kubeadm join }
