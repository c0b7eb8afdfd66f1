# A static site behind an Ingress.
number: 2
values:
  web: [pages, website, portal, homepage]
  servicePort: [80, 8080, 8000, 3000]
  section: [news, events, timetable, library]
  school: [Harbour, Hillside, Riverside, Northgate]
title: { en: The school's portal, ko: 학교 포털 }
story:
  en: "Requests come through an Ingress to `{{web}}`, an nginx with static pages."
  ko: "사용자는 인그레스를 거쳐 정적 페이지를 제공하는 nginx `{{web}}`에 접속합니다."
visit: 'curl -sS -m 2 -H "Host: school-{{suffix}}.localhost" http://lab-ingress.kube-system/{{section}}/'
answer: Welcome to {{school}} School
symptoms: { entrance: notFound, "{{web}}": unavailable }
lessons: [ingress]
objects:
  - apiVersion: v1
    kind: ConfigMap
    metadata: { name: "{{section}}-pages", labels: { app: "{{web}}" } }
    data: { index.html: "Welcome to {{school}} School\n" }
  - apiVersion: v1
    kind: Service
    metadata: { name: "{{web}}", labels: { app: "{{web}}" } }
    spec:
      selector: { app: "{{web}}" }
      ports: [{ port: "{{servicePort}}", targetPort: 80, protocol: TCP }]
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: "{{web}}", labels: { app: "{{web}}" } }
    spec:
      replicas: 2
      selector: { matchLabels: { app: "{{web}}" } }
      template:
        metadata: { labels: { app: "{{web}}" } }
        spec:
          terminationGracePeriodSeconds: 1
          containers:
            - name: nginx
              image: nginx:1.27
              ports: [{ containerPort: 80 }]
              readinessProbe: { httpGet: { path: "/{{section}}/index.html", port: 80 }, periodSeconds: 2 }
              livenessProbe: { tcpSocket: { port: 80 }, periodSeconds: 10 }
              resources: { requests: { cpu: 10m, memory: 32Mi }, limits: { memory: 64Mi } }
              volumeMounts: [{ name: pages, mountPath: "/usr/share/nginx/html/{{section}}" }]
          volumes: [{ name: pages, configMap: { name: "{{section}}-pages" } }]
  - apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: { name: "school", labels: { app: "entrance" } }
    spec:
      ingressClassName: nginx
      rules:
        - host: school-{{suffix}}.localhost
          http:
            paths:
              - path: /{{section}}
                pathType: Prefix
                backend: { service: { name: "{{web}}", port: { number: "{{servicePort}}" } } }
