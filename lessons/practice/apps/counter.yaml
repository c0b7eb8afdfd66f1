# A page from a Redis with a password and a claim. Policies let only the page's pod talk to it, and to nothing else.
number: 3
values:
  web: [counter, scores, ranking, tally]
  db: [store, redis, database, memory]
  dbPort: [6379, 6380, 7379, 7001]
  team: [Otters, Herons, Foxes, Magpies]
title: { en: The scoreboard, ko: 점수판 }
story:
  en: "In `{{web}}`, one container reads the score from the Redis `{{db}}`, and another serves it. NetworkPolicies keep all other pods away from Redis."
  ko: "`{{web}}`에서는 한 컨테이너가 Redis `{{db}}`에서 점수를 읽고, 다른 컨테이너가 그 점수를 보여 줍니다. 네트워크폴리시가 다른 파드의 Redis 접근을 막습니다."
visit: curl -sS -m 2 http://{{web}}
answer: Points of the {{team}}
symptoms: { "{{web}}": refused, policies: noData, "{{db}}": noData }
lessons: [network-policy]
keeps:
  - id: closed
    exec: nc -z -w 1 {{db}} {{dbPort}} || echo closed
    from: app=visitor
    contains: closed
    text:
      en: "Now every pod can reach `{{db}}`. Only `{{web}}` should."
      ko: "이제 모든 파드가 `{{db}}`에 접근할 수 있습니다. `{{web}}`만 접근해야 합니다."
  - id: confined
    cel: >-
      objects.exists(p, 'Egress' in p.spec.policyTypes && p.spec.podSelector.?matchLabels.?app.orValue('{{web}}') == '{{web}}')
      && objects.all(p, p.spec.?egress.orValue([]).all(rule, has(rule.to) || has(rule.ports)))
    of: networkpolicies.networking.k8s.io
    text:
      en: "Now `{{web}}` may connect to anything. A policy should let it reach only Redis and DNS."
      ko: "이제 `{{web}}`이(가) 어디든 접속할 수 있습니다. 폴리시로 Redis와 DNS만 허용해야 합니다."
  - id: password
    exec: redis-cli -p {{dbPort}} ping || true
    from: app={{db}}
    contains: NOAUTH
    text:
      en: "`{{db}}` has to require its password."
      ko: "`{{db}}`은(는) 비밀번호를 요구해야 합니다."
objects:
  - apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: { name: "{{db}}-in", labels: { app: "policies" } }
    spec:
      podSelector: { matchLabels: { app: "{{db}}" } }
      policyTypes: [Ingress]
      ingress:
        - from: [{ podSelector: { matchLabels: { app: "{{web}}" } } }]
          ports: [{ port: "{{dbPort}}", protocol: TCP }]
  - apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: { name: "{{web}}-out", labels: { app: "policies" } }
    spec:
      podSelector: { matchLabels: { app: "{{web}}" } }
      policyTypes: [Egress]
      egress:
        - to: [{ podSelector: { matchLabels: { app: "{{db}}" } } }]
          ports: [{ port: "{{dbPort}}", protocol: TCP }]
        - to: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } } }]
          ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
  - apiVersion: v1
    kind: Secret
    metadata: { name: "{{db}}-login", labels: { app: "{{db}}" } }
    stringData: { username: default, password: "{{suffix}}{{dbPort}}" }
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: "{{db}}-data", labels: { app: "{{db}}" } }
    spec: { accessModes: [ReadWriteOnce], storageClassName: standard, resources: { requests: { storage: 100Mi } } }
  - apiVersion: v1
    kind: Service
    metadata: { name: "{{db}}", labels: { app: "{{db}}" } }
    spec:
      selector: { app: "{{db}}" }
      ports: [{ port: "{{dbPort}}", targetPort: redis, protocol: TCP }]
  - apiVersion: v1
    kind: Service
    metadata: { name: "{{web}}", labels: { app: "{{web}}" } }
    spec:
      selector: { app: "{{web}}" }
      ports: [{ port: 80, targetPort: 80, protocol: TCP }]
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: "{{db}}", labels: { app: "{{db}}" } }
    spec:
      replicas: 1
      strategy: { type: Recreate } # a new pod on another node could not attach the volume
      selector: { matchLabels: { app: "{{db}}" } }
      template:
        metadata: { labels: { app: "{{db}}" } }
        spec:
          terminationGracePeriodSeconds: 1
          containers:
            - name: redis
              image: redis:7.4
              command: [redis-server, --port, "{{string dbPort}}", --requirepass, $(PASSWORD)]
              env: [{ name: PASSWORD, valueFrom: { secretKeyRef: { name: "{{db}}-login", key: password } } }]
              ports: [{ name: redis, containerPort: "{{dbPort}}" }]
              readinessProbe: { tcpSocket: { port: "{{dbPort}}" }, periodSeconds: 2 }
              resources: { requests: { cpu: 10m, memory: 32Mi }, limits: { memory: 64Mi } }
              volumeMounts: [{ name: data, mountPath: /data }]
          volumes: [{ name: data, persistentVolumeClaim: { claimName: "{{db}}-data" } }]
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
          containers:
            - name: reader
              image: redis:7.4
              command: [sh, -c]
              args:
                - |
                  echo "No score" > /site/index.html
                  while true; do
                    reply=$(timeout 2 redis-cli -h "$DB_HOST" -p {{dbPort}} -a "$DB_PASSWORD" --no-auth-warning incr points 2>&1)
                    case "$reply" in
                      [0-9]*) echo "Points of the {{team}}: $reply" ;;
                      *) echo "cannot read from $DB_HOST:{{dbPort}}: ${reply:-no answer in 2 seconds}" >&2; echo "No score" ;;
                    esac > /site/next
                    mv /site/next /site/index.html
                    sleep 2
                  done
              env:
                - { name: DB_HOST, value: "{{db}}" }
                - { name: DB_PASSWORD, valueFrom: { secretKeyRef: { name: "{{db}}-login", key: password } } }
              resources: { requests: { cpu: 10m, memory: 32Mi }, limits: { memory: 64Mi } }
              volumeMounts: [{ name: site, mountPath: /site }]
            - name: nginx
              image: nginx:1.27
              ports: [{ containerPort: 80 }]
              readinessProbe: { tcpSocket: { port: 80 }, periodSeconds: 2 }
              volumeMounts: [{ name: site, mountPath: /usr/share/nginx/html }]
          volumes: [{ name: site, emptyDir: {} }]
