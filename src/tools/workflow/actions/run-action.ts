import { otherLanguage, ownValue, workflowText } from '../../../base/index.ts';
import type { RunningStep, Texts } from '../run/run.ts';
import type { Action } from './action.ts';
import { downloadArtifact, uploadArtifact } from './artifacts.ts';
import { checkout } from './checkout.ts';
import { buildPush, login } from './docker-actions.ts';
import { metadata } from './docker-metadata.ts';
import { setupNode } from './setup-node.ts';
import { setupPython } from './setup-python.ts';

/** An action without which the later steps work just as well. It says what it would do. */
const needless = (inputs: string, words: string): Action => ({
  inputs,
  run: async ({ log }) => log.annotate('notice', words),
});

const actions: Readonly<Record<string, Action>> = {
  'actions/checkout': checkout,
  'actions/setup-node': setupNode,
  'actions/setup-python': setupPython,
  'actions/upload-artifact': uploadArtifact,
  'actions/download-artifact': downloadArtifact,
  'actions/cache': needless(
    'path key restore-keys',
    workflowText('On GitHub this restores files of an earlier run. The lab keeps none, as after a cache miss.'),
  ),
  'docker/login-action': login,
  'docker/build-push-action': buildPush,
  'docker/metadata-action': metadata,
  'docker/setup-buildx-action': needless(
    'version install',
    workflowText('On GitHub this starts a BuildKit builder. The lab uses its own builder.'),
  ),
  'azure/setup-kubectl': needless(
    'version',
    workflowText("On GitHub this installs kubectl. The lab's runner has the built-in one."),
  ),
  'azure/setup-helm': needless(
    'version token',
    workflowText("On GitHub this installs Helm. The lab's runner has the built-in one."),
  ),
  'docker/setup-qemu-action': needless(
    'platforms',
    workflowText('On GitHub this lets a build run programs of other processors. The lab has no need for it.'),
  ),
};

const clusterWords = workflowText(
  'On GitHub it works with a cluster. Here, commit the manifest and let an Application apply it.',
);
const leaveOutWords = workflowText('To leave the step out in the lab only, give it: if: ${{ !env.DRYDOCK }}');

/** Lines that explain why a script did not find Python or a program for clusters. None for other programs. */
export function whyMissing(program: string): readonly string[] {
  if (/^(python|pip)3?$/.test(program))
    return [workflowText("The lab's runner has Python only after this step: - uses: actions/setup-python@v6")];
  return program === 'argocd'
    ? [workflowText("The lab's runner has no {0}.", program), clusterWords, leaveOutWords]
    : [];
}

/** The line that names a language as the cause, if the lab can't run the language of this command or action. */
export function languageLines(source: 'command' | 'action', name: string): readonly string[] {
  const language = otherLanguage(source, name);
  return language === undefined ? [] : [workflowText('This lab cannot run {0} programs.', language)];
}

/** What well-known actions do on GitHub, and what to do here. */
const lacking: readonly (readonly [names: RegExp, words: string])[] = [
  [/^\.\//, workflowText('On GitHub it runs an action of this repository. Put its commands into a run step.')],
  [/^docker:/, workflowText('On GitHub it runs that image. Use docker run in a run step.')],
  [/commit|github-push/, workflowText('On GitHub it commits or pushes. Use git commit and git push in a run step.')],
  [/\byq\b|yaml-update|kustomize/, workflowText('On GitHub it changes YAML files. Use sed -i in a run step.')],
  [/kubectl|k8s-|helm|argo/, clusterWords],
  [
    /^(aws-actions|azure|google-github-actions)\//,
    workflowText('On GitHub it uses an account of a cloud. For the registry of the lab, use docker/login-action.'),
  ],
  [
    /setup-/,
    workflowText('On GitHub it installs a language or a tool. The lab runs only Node.js, Python and shell scripts.'),
  ],
  [/./, workflowText('On GitHub it downloads and runs a program of the marketplace.')],
];

/** Runs the lab's version of an action. Rejects if there is none: a step is never skipped in silence. */
export async function runAction(step: RunningStep, uses: string, inputs: Texts): Promise<void> {
  const name = uses.replace(/@.*/, '').toLowerCase();
  const action = ownValue(actions, name);
  if (action === undefined) {
    throw new Error(
      [
        ...languageLines('action', name),
        workflowText('The lab cannot run {0}.', uses),
        lacking.find(([names]) => names.test(name))?.[1],
        leaveOutWords,
        workflowText('The lab has: {0}', Object.keys(actions).join(', ')),
      ].join('\n'),
    );
  }
  const given = new Map(Object.entries(inputs).map(([key, value]) => [key.toLowerCase(), value.trim()]));
  for (const [key, value] of given)
    if (!action.inputs.split(' ').includes(key) && value !== '' && value !== 'false')
      step.log.annotate('warning', workflowText("The input '{0}' of {1} has no effect in the lab.", key, name));
  await action.run(step, (key) => given.get(key) ?? '');
}
