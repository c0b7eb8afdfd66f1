# A Job writes a report to a claim, and nginx serves it.
number: 4
values:
  web: [viewer, reports, archive, reader]
  job: [summary, compute, writer, totals]
  month: [March, April, August, October]
title: { en: The monthly report, ko: 월간 보고서 }
story:
  en: "The Job `{{job}}` writes the report to a PVC, and `{{web}}` serves it from there."
  ko: "잡 `{{job}}`이(가) 보고서를 PVC에 쓰고, `{{web}}`이(가) 그 보고서를 제공합니다."
visit: curl -sS -m 2 http://{{web}}
answer: Report for {{month}}
symptoms: { "{{web}}": refused, storage: refused, "{{job}}": forbidden }
lessons: [jobs, volumes]
keeps:
  - id: written
    cel: objects.exists(job, job.status.succeeded > 0)
    of: jobs.batch
    text:
      en: The report has to come from a Job that has succeeded.
      ko: 보고서는 성공한 잡이 쓴 것이어야 합니다.
objects:
  - apiVersion: v1
    kind: ConfigMap
    metadata: { name: "period", labels: { app: "{{job}}" } }
    data: { month: "{{month}}" }
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: "reports", labels: { app: "storage" } }
    spec: { accessModes: [ReadWriteOnce], storageClassName: standard, resources: { requests: { storage: 100Mi } } }
  - apiVersion: v1
    kind: Service
    metadata: { name: "{{web}}", labels: { app: "{{web}}" } }
    spec:
      selector: { app: "{{web}}" }
      ports: [{ port: 80, targetPort: http, protocol: TCP }]
  - apiVersion: batch/v1
    kind: Job
    metadata: { name: "{{job}}", labels: { app: "{{job}}" } }
    spec:
      parallelism: 1
      completions: 1
      suspend: false
      template:
        metadata: { labels: { app: "{{job}}" } }
        spec:
          restartPolicy: OnFailure
          containers:
            - name: writer
              image: busybox:1.36
              command: [sh, -c, 'echo "Report for $MONTH" > /out/index.html']
              env: [{ name: MONTH, valueFrom: { configMapKeyRef: { name: period, key: month } } }]
              volumeMounts: [{ name: reports, mountPath: /out }]
          volumes: [{ name: reports, persistentVolumeClaim: { claimName: reports } }]
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: "{{web}}", labels: { app: "{{web}}" } }
    spec:
      replicas: 1
      strategy: { type: Recreate } # a new pod on another node could not attach the volume
      selector: { matchLabels: { app: "{{web}}" } }
      template:
        metadata: { labels: { app: "{{web}}" } }
        spec:
          terminationGracePeriodSeconds: 1
          containers:
            - name: nginx
              image: nginx:1.27
              ports: [{ name: http, containerPort: 80 }]
              readinessProbe: { tcpSocket: { port: 80 }, periodSeconds: 2 }
              resources: { requests: { cpu: 10m, memory: 32Mi }, limits: { memory: 64Mi } }
              volumeMounts: [{ name: reports, mountPath: /usr/share/nginx/html }]
          volumes: [{ name: reports, persistentVolumeClaim: { claimName: reports } }]
