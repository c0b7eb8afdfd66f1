export { cronJobSchedule, parseCronSchedule, type CronSchedule, type ParsedSchedule } from './cron-schedule.ts';
export { cronJobs } from './cron-job.ts';
export { completionsText, jobs } from './job.ts';
export { hasJobCondition, isJobFinished, jobCondition } from './job-conditions.ts';
export { formatZonedTime, loadTimeZone, type TimeZone, utc } from './time-zone.ts';
