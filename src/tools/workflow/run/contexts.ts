/** What GitHub would know about a run, made from the user's repository. */
import { ownValue, workflowText } from '../../../base/index.ts';
import type { Workflow } from '../file/workflow.ts';
import type { Repository } from '../git/repository.ts';
import type { PartLog } from './run-log.ts';
import type { GitHubContext, Run, Texts } from './run.ts';

/** What the user has said about a run. */
export interface RunRequest {
  /** The file's text, its path from the top of the repository, and the full path of that top. */
  readonly text: string;
  readonly file: string;
  readonly folder: string;
  /** Empty: push if the workflow has it, or else its first event. */
  readonly event: string;
  readonly secrets: Texts;
  readonly vars: Texts;
  readonly inputs: Texts;
}

/** The user of the lab's GitHub. */
const labUser = 'learner';
/** Numbers of runs are the seconds since then, so that each run has a higher one. */
const firstRunMs = Date.UTC(2026, 0);

/** The contexts that are the same in all jobs. Says in the log what it has made up. Throws if an input is missing. */
export function runContexts(
  workflow: Workflow,
  repository: Repository | undefined,
  request: RunRequest,
  nowMs: number,
  log: PartLog,
): Run['contexts'] {
  const events = Object.keys(workflow.events);
  const event =
    request.event || (['push', 'workflow_dispatch'].find((name) => events.includes(name)) ?? events[0] ?? '');
  if (!events.includes(event))
    throw new Error(workflowText("The workflow does not run on '{0}', only on: {1}", event, events.join(', ')));
  const inputs = inputsOf(workflow, event, request.inputs);
  const secrets = { GITHUB_TOKEN: 'lab-github-token', ...withMadeUp('secrets', request, log) };
  const name = repository?.nameOnGitHub ?? `${labUser}/${nameOfFolder(request.folder)}`;
  const [owner = '', shortName = ''] = name.split('/');
  const { commit: sha = '', branch = '', message = '' } = repository ?? {};
  const ref = branch && `refs/heads/${branch}`;
  const number = String(Math.max(1, Math.floor((nowMs - firstRunMs) / 1000)));
  const github: GitHubContext = {
    actor: owner,
    event: {
      ref,
      repository: { name: shortName, full_name: name, default_branch: branch },
      ...(event === 'push' ? { after: sha, head_commit: { id: sha, message } } : {}),
      inputs: Object.fromEntries(Object.entries(inputs).map(([key, value]) => [key, String(value)])),
    },
    event_name: event,
    ref,
    ref_name: branch,
    ref_type: 'branch',
    repository: name,
    repository_owner: owner,
    run_attempt: '1',
    run_id: number,
    run_number: number,
    server_url: 'https://github.com',
    sha,
    token: secrets.GITHUB_TOKEN,
    workflow: workflow.name ?? request.file,
    workspace: `/home/runner/${['work', shortName, shortName].join('/')}`,
  };
  return { github, secrets, vars: withMadeUp('vars', request, log), inputs };
}

function nameOfFolder(folder: string): string {
  const name = (folder.split(/[\\/]/).at(-1) ?? '').toLowerCase();
  return name.replace(/[^a-z0-9]+/g, '-').replace(/^-|-$/g, '') || 'app';
}

/** The variables that GitHub gives to each step. */
export function defaultVariables(github: GitHubContext): Texts {
  const texts = Object.entries(github).filter(([name, value]) => typeof value === 'string' && name !== 'token');
  const variables = (prefix: string, pairs: readonly [string, unknown][]) =>
    Object.fromEntries(pairs.map(([name, value]) => [prefix + name.toUpperCase(), String(value)]));
  const ofRunner = variables('RUNNER_', Object.entries(runnerContext));
  return { ...variables('GITHUB_', texts), ...ofRunner, CI: 'true', GITHUB_ACTIONS: 'true' };
}

/** The context `runner`. */
export const runnerContext = { name: 'Drydock', os: 'Linux', arch: 'X64', temp: '/tmp' };

/** The lab's registry takes any login. So a workflow runs unchanged if the secrets that it names are made up. */
function withMadeUp(kind: 'secrets' | 'vars', request: RunRequest, log: PartLog): Texts {
  const values = new Map(Object.entries(request[kind]).map(([name, value]) => [name.toUpperCase(), value]));
  const flag = kind === 'secrets' ? '--secret' : '--var';
  const use = new RegExp(`(?:\\{\\{|if:)[^}]*?\\b${kind}\\.(\\w+)`, 'g');
  for (const [index, line] of request.text.split('\n').entries())
    for (const [, written = ''] of line.replace(/^\s*#.*/, '').matchAll(use)) {
      const name = written.toUpperCase();
      if (values.has(name) || name === 'GITHUB_TOKEN') continue;
      const isUser = /USER(_?NAME)?$|(DOCKER|HUB)_ID$/.test(name);
      const value = isUser ? 'lab-user' : kind === 'secrets' ? `lab-${name.toLowerCase().replaceAll('_', '-')}` : '';
      values.set(name, value);
      const option = `${flag} ${name}=…`;
      const notice =
        value === ''
          ? workflowText('{0} is not set, so it is empty. To set it: {1}', `${kind}.${name}`, option)
          : workflowText('{0} is not set, so the lab has made one up. To set it: {1}', `${kind}.${name}`, option);
      log.annotate('notice', notice, {
        line: index + 1,
      });
    }
  return Object.fromEntries(values);
}

function inputsOf(workflow: Workflow, event: string, given: Texts): Readonly<Record<string, unknown>> {
  const declared = ownValue(workflow.events, event)?.inputs ?? {};
  const unknown = Object.keys(given).find((name) => !Object.hasOwn(declared, name));
  if (unknown !== undefined) throw new Error(`The event '${event}' of this workflow has no input '${unknown}'`);
  return Object.fromEntries(
    Object.entries(declared).map(([name, input]) => {
      const value = ownValue(given, name) ?? input?.default;
      if (value === undefined && input?.required === true)
        throw new Error(
          workflowText("Required input '{0}' not provided. Give it a default, or use: --input {0}=…", name),
        );
      const text = String(value ?? '');
      return [name, input?.type === 'boolean' ? text === 'true' : input?.type === 'number' ? Number(text) : text];
    }),
  );
}
