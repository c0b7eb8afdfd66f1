// Apart from the folder's other exports, because the site would load all of Helm with them.
export { releaseJobs } from './release-jobs.ts';
