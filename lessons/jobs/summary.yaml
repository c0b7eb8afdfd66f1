definition:
  en: A **Job** runs pods until a set number of them succeed, retrying failures up to `backoffLimit`. A **CronJob** creates Jobs on a schedule.
  ko: "**잡**(Job)은 정해진 수의 파드가 성공할 때까지 실행하며, 실패하면 `backoffLimit`만큼 재시도합니다. **크론잡**(CronJob)은 스케줄에 따라 잡을 만듭니다."
atWork:
  en: Use them for work that ends, such as migrations, backups and reports. It may run more than once, so make it safe to repeat.
  ko: 마이그레이션, 백업, 보고서 생성처럼 끝이 있는 작업에 씁니다. 두 번 이상 실행될 수 있으므로 반복해도 안전하게 작성합니다.
file:
  name: job.yaml
  content: |
    apiVersion: batch/v1
    kind: Job
    metadata:
      name: demo
    spec:
      template:
        spec:
          containers:
            - name: work
              image: busybox:1.36
              command: [echo, done]
          restartPolicy: Never
commands:
  - run: kubectl apply -f job.yaml
    purpose: { en: Run the Job, ko: 잡 실행 }
  - run: kubectl logs job/demo
    purpose: { en: Read its output, ko: 출력 확인 }
  - run: kubectl create cronjob nightly --image=busybox --schedule="0 3 * * *" -- date
    purpose: { en: "Run daily at 03:00", ko: 매일 오전 3시에 실행 }
  - run: kubectl delete -f job.yaml
    purpose: { en: Delete the example, ko: 예제 삭제 }
  - run: kubectl delete cronjob nightly
    purpose: { en: Delete the CronJob, ko: 크론잡 삭제 }
page:
  en: https://kubernetes.io/docs/concepts/workloads/controllers/job/
  ko: https://kubernetes.io/ko/docs/concepts/workloads/controllers/job/
