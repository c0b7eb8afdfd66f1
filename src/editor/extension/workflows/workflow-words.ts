import { message, type Translate } from '../../../base/index.ts';

/** What a run says most often about a workflow. Like other programs, the runner itself speaks only English. */
export const workflowMessages = [
  message('Process completed with exit code {0}.'),
  message('A job gets only what is committed. Your changes in these files are not: {0}'),
  message('{0} is not a git repository. Run: {1}, then {2} and {3}'),
  message('{0} has no commit yet. Run: {1} and {2}'),
  message('Git is not installed, or not on the PATH. Install it from {0}, and restart VS Code.'),
  message('{0} is not set, so the lab has made one up. To set it: {1}'),
  message('This lab cannot run {0} programs.'),
  message('The lab cannot run {0}.'),
  message(
    'The job has no access to the cluster. To grant it, create the ServiceAccount {0} with the permissions that it needs:',
  ),
  message('On GitHub it runs an action of this repository. Put its commands into a run step.'),
  message('On GitHub it runs that image. Use docker run in a run step.'),
  message('On GitHub it commits or pushes. Use git commit and git push in a run step.'),
  message('On GitHub it changes YAML files. Use sed -i in a run step.'),
  message('On GitHub it works with a cluster. Here, commit the manifest and let an Application apply it.'),
  message('On GitHub it uses an account of a cloud. For the registry of the lab, use docker/login-action.'),
  message('On GitHub it installs a language or a tool. The lab runs only Node.js, Python and shell scripts.'),
  message("The lab's runner has Python only after this step: {0}"),
  message('The version {0} was not found.'),
  message("YAML reads 3.10 as the number 3.1. Write '3.10', with quotes."),
  message('The lab has only CPython 3, not {0}. Use: {1}'),
  message('On GitHub it downloads and runs a program of the marketplace.'),
  message('To leave the step out in the lab only, give it: {0}'),
  message('The lab has: {0}'),
  message('The lab has no runner for {0}. Use: {1}'),
  message('The input {0} of {1} has no effect in the lab.'),
  message('On GitHub this starts a BuildKit builder. The lab uses its own builder.'),
  message('The working directory {0} does not exist. Is {1} before this step?'),
  message('The action {0} has timed out after {1} minutes.'),
  message('The operation was canceled.'),
  message('Unexpected value {0}. Did you mean {1}?'),
  message('Required property is missing: {0}'),
  message('On GitHub this would wait for a runner of your own with the label {0}. Use: {1}'),
  message('On GitHub this would be denied, unless the token may write. Add to {0}: {1}'),
  message('On GitHub this would be denied by the registry. Log in first, with: {0}'),
  message('On GitHub this would see only the last commit. Give {0} the input: {1}'),
  message('On GitHub this would not start: the filters of {0} leave out the branch {1}.'),
  message('On GitHub this restores files of an earlier run. The lab keeps none, as after a cache miss.'),
  message('On GitHub this lets a build run programs of other processors. The lab has no need for it.'),
].map(withShape);

/** What the lab adds to a step's log. The output of programs stays as they print it. */
export const logRemarks: readonly KnownMessage[] = [
  message('The steps run in a container of the lab, from the image {0}.'),
  message("As on GitHub, the job's containers end with it. Removed: {0}"),
  message('kubectl and helm act as the ServiceAccount {0} of the namespace {1}.'),
  message("Node.js comes from the lab's image {0}."),
  message('The lab keeps no cache of packages between runs.'),
  message("The lab's builder uses its own cache, not {0} and {1}."),
  message('The lab builds one image for all its nodes, not one each for {0}.'),
  message("Logging into {0}. Here that is the lab's registry, which takes any password."),
].map(withShape);

/** The lines that begin and end a workflow or a job. The first match counts. */
export const logHeadings: readonly KnownMessage[] = [
  message('Drydock runs "{0}" in the lab, not on GitHub.'),
  message('Workflow {0} succeeded'),
  message('Workflow {0} failed'),
  message('Workflow {0} was cancelled'),
  message('Job {0} succeeded'),
  message('Job {0} failed'),
  message('Job {0} was cancelled'),
  message('Job {0} was skipped'),
  message('Job {0}'),
].map(withShape);

interface KnownMessage {
  readonly text: string;
  readonly shape: RegExp;
}

function withShape({ text }: { readonly text: string }): KnownMessage {
  return { text, shape: new RegExp(`^${text.replace(/[.?]/g, '\\$&').replace(/\{\d\}/g, '(.{1,300}?)')}$`) };
}

/** A message of the runner, with each line that is among `messages` in the user's language. */
export function sayWorkflowMessage(
  english: string,
  translate: Translate,
  messages: readonly KnownMessage[] = workflowMessages,
): string {
  const say = (line: string) => {
    const known = messages.find(({ shape }) => shape.test(line));
    return known === undefined ? line : translate(known.text, ...(known.shape.exec(line)?.slice(1) ?? []));
  };
  return english.split('\n').map(say).join('\n');
}
