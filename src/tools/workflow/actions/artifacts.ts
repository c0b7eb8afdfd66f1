import { globBase, workflowText } from '../../../base/index.ts';
import { readDockerignore } from '../../../formats/index.ts';
import { pathInside, resolveIn } from '../container/paths.ts';
import { type Action, linesOf } from './action.ts';

/** actions/upload-artifact: files of the workspace, for later jobs of this run. */
export const uploadArtifact: Action = {
  inputs: 'name path if-no-files-found retention-days compression-level overwrite',
  async run({ run, container, log }, input) {
    const { workspace } = run.contexts.github;
    const patterns = linesOf(input('path').replaceAll(`${workspace}/`, ''));
    const filter = readDockerignore(patterns.map((pattern) => (/^\.\/?$/.test(pattern) ? '**' : pattern)).join('\n'));
    const entries = await container.get(workspace);
    const files = entries.filter(
      ({ name, type }) => type === 'file' && filter.isIgnored(pathInside(workspace, name) ?? ''),
    );
    const missing = `No files were found with the provided path: ${input('path')}. No artifacts will be uploaded.`;
    if (files.length === 0 && input('if-no-files-found') === 'error') throw new Error(missing);
    if (files.length === 0)
      return input('if-no-files-found') === 'ignore' ? log.say(missing) : log.annotate('warning', missing);
    // Names begin below the deepest folder that the first pattern names, and that has all the files.
    let top = resolveIn(workspace, globBase(patterns[0] ?? ''));
    while (!files.every(({ name }) => pathInside(top, name))) top = resolveIn(top, '..');
    const name = input('name') || 'artifact';
    run.artifacts.set(
      name,
      files.map((file) => ({ ...file, name: pathInside(top, file.name) ?? '' })),
    );
    log.say(
      workflowText('The artifact {0} has {1} file(s). The lab keeps it until this run ends.', name, files.length),
    );
  },
};

/** actions/download-artifact. */
export const downloadArtifact: Action = {
  inputs: 'name path',
  async run({ run, container, log }, input) {
    const wanted = input('name');
    if (wanted !== '' && !run.artifacts.has(wanted)) throw new Error(`Artifact not found for name: ${wanted}`);
    for (const [name, files] of run.artifacts) {
      if (wanted !== '' && wanted !== name) continue;
      const folder = resolveIn(run.contexts.github.workspace, input('path'), wanted === '' ? name : '');
      await container.put(files.map((file) => ({ ...file, name: `${folder}/${file.name}` })));
      log.say(`The artifact ${name} is in ${folder}.`);
    }
  },
};
