import { command } from '../command-line/command.ts';
import { text } from '../../shared/index.ts';
import { fail } from '../errors.ts';
import { buildKustomization } from '../kustomize/build.ts';
import { withDownloads } from '../kustomize/with-downloads.ts';

export const kustomize = command({
  name: 'kustomize',
  summary: 'Print the objects that a kustomization makes',
  usage: 'DIR',
  examples: [
    ['The objects of this folder’s kustomization', 'kubectl kustomize'],
    ['The objects of another folder', 'kubectl kustomize overlays/test'],
  ],
  flags: { output: text('Write to this file', { short: 'o', completes: 'file' }) },
  async run({ kubectl, args }, { output }) {
    if (args.length > 1) fail('specify one path to a kustomization directory');
    const built = await buildKustomization(withDownloads(kubectl.machine), args[0] ?? '.');
    await (output === '' ? kubectl.write(built) : kubectl.machine.files.write(output, built));
  },
});
