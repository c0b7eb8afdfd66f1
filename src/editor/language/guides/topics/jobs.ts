import type { GuideTopic } from '../guide.ts';

/** Guides for Jobs and CronJobs. */
export const jobsGuides: GuideTopic = {
  'batch.Job batch.JobTemplateSpec': {
    spec: {
      en: 'Which pod the Job runs, how many must succeed, and how often to retry. It needs `template`.',
      ko: '잡이 실행할 파드, 성공해야 하는 횟수, 재시도 횟수를 정합니다. `template`이 필요합니다.',
      example: '{completions: 3, backoffLimit: 2}',
    },
  },
  'batch.JobSpec': {
    template: {
      en: 'The pod that does the work. Its `restartPolicy` must be set to `Never` or `OnFailure`.',
      ko: '작업을 수행할 파드의 템플릿입니다. `restartPolicy`를 반드시 `Never`나 `OnFailure`로 지정해야 합니다.',
      example: '{spec: {restartPolicy: Never}}',
    },
    backoffLimit: {
      en: 'How many retries are allowed before the Job fails; the default is 6. The wait grows with each retry.',
      ko: '잡을 실패로 처리하기 전까지 재시도할 횟수이며 기본값은 6입니다. 재시도할 때마다 대기 시간이 길어집니다.',
      example: '2',
    },
    completions: {
      en: 'How many pods must succeed for the Job to be complete. Without it, one success is enough.',
      ko: '잡이 완료되려면 성공해야 하는 파드의 수입니다. 생략하면 하나만 성공해도 됩니다.',
      example: '5',
    },
    parallelism: {
      en: "How many of the Job's pods may run at once. The default is 1; with 0, none starts.",
      ko: '동시에 실행할 수 있는 파드의 수입니다. 기본값은 1이고, 0이면 파드를 시작하지 않습니다.',
      example: '2',
    },
    suspend: {
      en: 'While `true`, the Job creates no pods and stops its running ones. The default is `false`.',
      ko: '`true`인 동안에는 파드를 만들지 않고 실행 중인 파드도 종료합니다. 기본값은 `false`입니다.',
      example: 'true',
    },
    ttlSecondsAfterFinished: {
      en: 'Deletes the Job and its pods this many seconds after it succeeds or fails. By default there is no such timer.',
      ko: '잡이 성공하거나 실패한 뒤 이 시간(초)이 지나면 잡과 파드를 삭제합니다. 생략하면 시간이 지났다고 삭제하지는 않습니다.',
      example: '300',
    },
    activeDeadlineSeconds: {
      en: 'After this many seconds the Job fails and its pods are stopped, even if retries are left. By default there is no deadline.',
      ko: '이 시간(초)이 지나면 재시도 횟수가 남아 있어도 파드를 종료하고 잡을 실패로 처리합니다. 생략하면 시간 제한이 없습니다.',
      example: '600',
    },
  },
  'batch.CronJob': {
    spec: {
      en: 'When to create Jobs, and what they run. It needs `schedule` and `jobTemplate`.',
      ko: '언제 어떤 잡을 만들지 정합니다. `schedule`과 `jobTemplate`이 필요합니다.',
      example: '{schedule: "0 9 * * *"}',
    },
  },
  'batch.CronJobSpec': {
    schedule: {
      en: 'When to run, in five parts: minute, hour, day of month, month and day of week. Quote it, because a leading `*` has its own meaning in YAML.',
      ko: '실행 일정을 분, 시, 일, 월, 요일 순서로 적습니다. 맨 앞의 `*`는 YAML에서 다른 뜻이므로 따옴표로 감쌉니다.',
      example: '"*/5 * * * *"',
    },
    timeZone: {
      en: 'The time zone of `schedule`. The default is that of the controller manager, usually UTC.',
      ko: '`schedule`의 기준 시간대입니다. 생략하면 컨트롤러 매니저의 시간대(보통 UTC)를 따릅니다.',
      example: 'Asia/Seoul',
    },
    jobTemplate: {
      en: 'The Job to create for each run, with its pod under `spec.template`. A change affects only later runs.',
      ko: '실행할 때마다 만들 잡의 템플릿이며, 파드는 그 안의 `spec.template`에 적습니다. 바꾼 내용은 다음 실행부터 적용됩니다.',
      example: '{spec: {backoffLimit: 2}}',
    },
    concurrencyPolicy: {
      en: 'What happens if the previous Job is still running. `Allow`, the default, runs both, `Forbid` starts no new one meanwhile, and `Replace` stops the old one.',
      ko: '이전 잡이 아직 실행 중일 때의 동작입니다. 기본값인 `Allow`는 함께 실행하고, `Forbid`는 그동안 새 잡을 만들지 않으며, `Replace`는 이전 잡을 새 잡으로 교체합니다.',
      example: 'Forbid',
    },
    successfulJobsHistoryLimit: {
      en: 'How many successful Jobs to keep, with their pods and logs. The default is 3.',
      ko: '성공한 잡을 파드, 로그와 함께 몇 개까지 남길지 정합니다. 기본값은 3입니다.',
      example: '1',
    },
    failedJobsHistoryLimit: {
      en: 'How many failed Jobs to keep. The default is 1.',
      ko: '실패한 잡을 몇 개까지 남길지 정합니다. 기본값은 1입니다.',
      example: '3',
    },
    suspend: {
      en: 'While `true`, no new Jobs are created, but running ones go on. The default is `false`.',
      ko: '`true`인 동안에는 새 잡을 만들지 않지만 이미 시작한 잡은 계속 실행됩니다. 기본값은 `false`입니다.',
      example: 'true',
    },
  },
};
