import { compileRegex, type Difference, patternProblem, workflowDifferences } from '../../../base/index.ts';
import type { Problem } from './read-workflow.ts';
import type { Job, Step, Trigger, Workflow } from './workflow.ts';

const ownToken = /secrets\.GITHUB_TOKEN|github\.token/i;
const otherSecret = /secrets\.(?!GITHUB_TOKEN)|outputs\.token/i;

/** What runs in the lab, but would fail on GitHub. It reads only the file, not the scripts that steps call. */
export function githubDifferences(workflow: Workflow): readonly Problem[] {
  return workflow.jobs.flatMap((job) => [...runnerProblems(job), ...stepProblems(job, workflow)]);
}

/** True if the filters of `on.push` let a push to this branch start a run. */
export function startsOnBranch(push: Trigger, branch: string): boolean {
  if (push.branches !== undefined) return matchesFilter(push.branches, branch);
  if (push['branches-ignore'] !== undefined) return !matchesFilter(push['branches-ignore'], branch);
  return push.tags === undefined && push['tags-ignore'] === undefined;
}

/** The last pattern that matches decides. `?`, `+` and `[]` mean what they do in a regular expression. */
function matchesFilter(patterns: unknown, name: string): boolean {
  const last = [patterns]
    .flat()
    .map(String)
    .findLast((pattern) => {
      const source = pattern.replace(/^!/, '').replace(/\\.|\*\*\/?|[*.(){}|^$]/g, (token) => {
        if (token.startsWith('**')) return token === '**' ? '.*' : '(?:.*/)?';
        return token === '*' ? '[^/]*' : `\\${token.at(-1)}`;
      });
      return patternProblem(source) === undefined && compileRegex(`^${source}$`).test(name);
    });
  return last !== undefined && !last.startsWith('!');
}

function runnerProblems({ 'runs-on': runsOn, line }: Job): readonly Problem[] {
  const [label, ...others] = [runsOn].flat();
  const known = /^(ubuntu-(latest|slim|2[2468]\.04(-arm)?)|self-hosted)$|windows|macos|\$\{\{/i;
  if (typeof label !== 'string' || others.length > 0 || known.test(label)) return [];
  return [{ line, message: workflowDifferences.ownRunner(label).text }];
}

function stepProblems(job: Job, workflow: Workflow): readonly Problem[] {
  // Without `permissions`, the token of a new repository can only read.
  const permissions = job.permissions ?? workflow.permissions ?? 'read-all';
  const problems: Problem[] = [];
  let usesOwnToken = false;
  let gitHasOtherToken = false;
  let isShallow = false;
  for (const step of job.steps) {
    const { line, uses = '' } = step;
    const script = String(step.run ?? '').replace(/^[ \t]*#.*/gm, '');
    const warn = ({ text }: Difference): void => void problems.push({ line, message: text });
    const needs = (scope: string): void => {
      if (typeof permissions === 'string' ? permissions !== 'write-all' : permissions[scope] !== 'write')
        warn(workflowDifferences.tokenScope(scope));
    };
    if (uses.startsWith('actions/checkout@')) {
      isShallow = (inputOf(step, 'fetch-depth') || '1') === '1';
      gitHasOtherToken ||= otherSecret.test(JSON.stringify(step));
    }
    usesOwnToken ||= /login|configure-docker/.test(uses + script) && ownToken.test(JSON.stringify(step));
    if (usesOwnToken && pushesImage(step, script)) needs('packages');
    gitHasOtherToken ||=
      script.includes('@github.com') &&
      script.includes('https://') &&
      otherSecret.test(JSON.stringify([step, job.env, workflow.env]));
    if (/\bgit push\b/.test(script) && !gitHasOtherToken) needs('contents');
    isShallow &&= !/\bgit (fetch|pull|commit)\b/.test(script);
    if (isShallow && /\bHEAD(~|\^(?!\{))|\bgit rev-list --count/.test(script))
      warn(workflowDifferences.shallowCheckout());
  }
  return problems;
}

function pushesImage(step: Step, script: string): boolean {
  if (step.uses?.startsWith('docker/build-push-action@'))
    return !['', 'false'].includes(inputOf(step, 'push')) && !inputOf(step, 'tags').startsWith('localhost');
  return (
    /\bdocker (image )?push (?!"?localhost)/.test(script) ||
    (script.includes('docker build') && script.includes(' --push'))
  );
}

function inputOf(step: Step, name: string): string {
  return String((step.with as Readonly<Record<string, unknown>> | undefined)?.[name] ?? '');
}
