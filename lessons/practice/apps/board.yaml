# A page with what the API server tells a ServiceAccount.
number: 5
values:
  web: [board, monitor, overview, status]
  account: [watcher, reporter, observer, lookout]
  resource: [pods, services, configmaps]
title: { en: The status board, ko: 상태판 }
story:
  en: "In `{{web}}`, one container queries the API server for the namespace's {{resource}}, and another serves what it has found. It should have no other permissions."
  ko: "`{{web}}`에서는 한 컨테이너가 API 서버에서 이 네임스페이스의 {{resource}} 목록을 조회하고, 다른 컨테이너가 그 결과를 보여 줍니다. 그 밖의 권한은 없어야 합니다."
visit: curl -sS -m 2 http://{{web}}
answer: All {{resource}} are listed
symptoms: { "{{web}}": refused, rights: noData }
lessons: [rbac]
keeps:
  - id: least
    # It asks for its rights. A request that is refused would show in Why?.
    exec: >-
      cd /var/run/secrets/kubernetes.io/serviceaccount;
      lacks() { curl -s -m 2 --cacert ca.crt -H "Authorization: Bearer $(cat token)" -H 'Content-Type: application/json'
      -d '{"spec":{"resourceAttributes":{"namespace":"{{namespace}}","verb":"'$1'","resource":"'$2'"}}}'
      https://kubernetes.default.svc/apis/authorization.k8s.io/v1/selfsubjectaccessreviews | grep -q '"allowed": *false'; };
      lacks get secrets && lacks delete {{resource}} && echo least
    from: app={{web}}
    container: asker
    contains: least
    text:
      en: "`{{web}}` may now do much more than it needs. It should only read {{resource}}."
      ko: "`{{web}}`의 권한이 필요 이상으로 넓어졌습니다. {{resource}} 읽기만 허용해야 합니다."
  - id: others
    access: list {{resource}}
    user: system:serviceaccount:{{namespace}}:default
    allowed: false
    text:
      en: "Now every pod of the namespace has these permissions. Grant them only to the ServiceAccount of `{{web}}`."
      ko: "이제 네임스페이스의 모든 파드가 이 권한을 가집니다. `{{web}}`의 서비스어카운트에만 주세요."
objects:
  - apiVersion: v1
    kind: ServiceAccount
    metadata: { name: "{{account}}", labels: { app: "rights" } }
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: { name: "reader", labels: { app: "rights" } }
    rules: [{ apiGroups: [""], resources: ["{{resource}}"], verbs: [list] }]
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: { name: "{{account}}-reads", labels: { app: "rights" } }
    roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader }
    subjects: [{ kind: ServiceAccount, name: "{{account}}", namespace: "{{namespace}}" }]
  - apiVersion: v1
    kind: Service
    metadata: { name: "{{web}}", labels: { app: "{{web}}" } }
    spec:
      selector: { app: "{{web}}" }
      ports: [{ port: 80, targetPort: http, protocol: TCP }]
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: "{{web}}", labels: { app: "{{web}}" } }
    spec:
      replicas: 1
      selector: { matchLabels: { app: "{{web}}" } }
      template:
        metadata: { labels: { app: "{{web}}" } }
        spec:
          terminationGracePeriodSeconds: 1
          serviceAccountName: "{{account}}"
          containers:
            - name: asker
              image: curlimages/curl:8.11.0
              command: [sh, -c]
              args:
                - |
                  echo "Nothing is known" > /site/index.html
                  cd /var/run/secrets/kubernetes.io/serviceaccount || exit 1
                  while true; do
                    reply=$(curl -sS -m 2 --cacert ca.crt -H "Authorization: Bearer $(cat token)" \
                      "https://kubernetes.default.svc/api/v1/namespaces/$(cat namespace)/{{resource}}?limit=1" 2>&1)
                    case "$reply" in
                      *'"items"'*) echo "All {{resource}} are listed" ;;
                      *) echo "$reply" >&2; echo "Nothing is known" ;;
                    esac > /site/next
                    mv /site/next /site/index.html
                    sleep 2
                  done
              resources: { requests: { cpu: 10m, memory: 32Mi }, limits: { memory: 64Mi } }
              volumeMounts: [{ name: site, mountPath: /site }]
            - name: nginx
              image: nginx:1.27
              ports: [{ name: http, containerPort: 80 }]
              readinessProbe: { tcpSocket: { port: 80 }, periodSeconds: 2 }
              volumeMounts: [{ name: site, mountPath: /usr/share/nginx/html }]
          volumes: [{ name: site, emptyDir: {} }]
