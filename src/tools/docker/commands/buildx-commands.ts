import { message, say } from '../../../base/index.ts';
import { flag } from '../../shared/index.ts';
import { type DockerCommand, dockerCommand } from '../docker-command.ts';
import { buildCommand } from './build-command.ts';

const oneBuilder = message('the lab has one builder, "default", which builds for linux/amd64');
const unusedSwitch = flag.noEffect(flag.boolean(oneBuilder.text));
const unusedValue = flag.noEffect(flag.texts(oneBuilder.text));

/** Scripts set up a builder before they build. These commands say that they do nothing, and let the script go on. */
function builderSetup(name: string, flags: DockerCommand['flags'] = {}): DockerCommand {
  return dockerCommand({
    summary: 'Has no effect: the lab has one builder',
    usage: '[NAME]',
    flags,
    run: ({ warn, machine }) =>
      warn(
        machine.errors.t("Warning: 'docker buildx {0}' has no effect: {1}", name, say(oneBuilder, machine.errors.t)),
      ),
  });
}

/** `docker buildx`, on the same builder as `docker build`. */
export const buildxCommands: DockerCommand = {
  summary: "Build images with the lab's builder",
  commands: {
    build: buildCommand,
    b: buildCommand,
    create: builderSetup('create', {
      ...flag.named('append bootstrap use', unusedSwitch),
      ...flag.named('buildkitd-config buildkitd-flags config driver driver-opt name node platform', unusedValue),
    }),
    rm: builderSetup('rm', { force: { ...unusedSwitch, short: 'f' } }),
    stop: builderSetup('stop'),
    prune: builderSetup('prune', { all: { ...unusedSwitch, short: 'a' }, force: { ...unusedSwitch, short: 'f' } }),
    use: builderSetup('use', { default: unusedSwitch, global: unusedSwitch }),
    inspect: dockerCommand({
      summary: 'Show the builder',
      usage: '[NAME]',
      flags: { bootstrap: unusedSwitch },
      async run({ print, warn, machine }, _flags, [name = 'default']) {
        if (name !== 'default')
          await warn(
            machine.errors.t('Warning: there is no builder "{0}": {1}', name, say(oneBuilder, machine.errors.t)),
          );
        await print('Name:      default', 'Driver:    drydock', 'Platforms: linux/amd64');
      },
    }),
    ls: dockerCommand({
      summary: 'List builders',
      run: ({ print }) => print('NAME/NODE   DRIVER/ENDPOINT   PLATFORMS', 'default*    drydock           linux/amd64'),
    }),
    version: dockerCommand({
      summary: 'Show which buildx this is',
      run: ({ print }) => print("Drydock's built-in buildx. It uses the lab's builder, not BuildKit."),
    }),
  },
  lacks: 'bake debug dial-stdio du history imagetools',
};
