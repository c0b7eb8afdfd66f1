import { command } from '../../command-line/command.ts';
import { allAndSelector, hasFiles, localAndServer, noResources } from '../../command-line/object-flags.ts';
import { throwErrors } from '../../errors.ts';
import { readPairs, splitPairs } from '../../command-line/pairs.ts';
import { changeContainers, changePodSpec } from '../../resources/pod-spec.ts';
import { setFlags } from './change-objects.ts';

export const image = command({
  name: 'image',
  summary: 'Change the images of containers',
  usage: '(-f FILENAME | TYPE NAME) CONTAINER_NAME_1=CONTAINER_IMAGE_1 ... CONTAINER_NAME_N=CONTAINER_IMAGE_N',
  completes: 'resource',
  examples: [
    ['A new version of the container nginx', 'kubectl set image deployment/web nginx=nginx:1.27'],
    ['The same image for all containers', "kubectl set image deployment/web '*=nginx:1.27'"],
  ],
  flags: setFlags,
  async run(call, { all, selector, local, 'dry-run': dryRun, changeObjects }) {
    const { resources, pairs } = splitPairs(call.args, 'image');
    const images = Object.entries(readPairs(pairs, 'image', false).set);
    return changeObjects(call, resources, {
      operation: 'image updated',
      failure: 'failed to patch image update to pod template:',
      check() {
        const wrong = [
          all && selector !== '' && allAndSelector,
          resources.length === 0 && !hasFiles(call.flags) && noResources,
          images.length === 0 && 'at least one image update is required',
          images.length > 1 &&
            images.some(([name]) => name === '*') &&
            'all containers are already specified by *, but saw more than one container_name=container_image pairs',
          local && dryRun === 'server' && localAndServer,
        ].filter((problem) => problem !== false);
        throwErrors(wrong.map((problem) => new Error(problem)));
      },
      change: (object, errors) =>
        changePodSpec(object, (before) => {
          let spec = before;
          for (const [name, value] of images) {
            const changed = changeContainers(spec, name, (container) => ({ ...container, image: value }));
            if (changed.found === 0)
              errors.push(new Error(`error: unable to find container named ${JSON.stringify(name)}`));
            spec = changed.spec;
          }
          return spec;
        }),
    });
  },
});
