import { keepDigits, parseExactJson, stringifyExactJson, toJson, toYaml } from '../../../formats/index.ts';
import { flag } from '../../shared/index.ts';
import { type DockerCommand, dockerCommand } from '../docker-command.ts';
import { canonicalForm, type ConfigFormat } from './canonical-form.ts';
import { type ComposeModel, loadModel } from './compose-model.ts';
import { checkedProject, chooseServices, withDependencies } from './compose-project.ts';
import { composeFileForm } from './compose-schema.ts';
import { anyServices } from './compose-up.ts';
import { ComposeValue } from './compose-value.ts';
import { resourceSections } from './model-defaults.ts';

/** If several are asked for, the first one is printed. */
const listings = ['services', 'volumes', 'networks', 'profiles', 'images'] as const;

/** `docker compose config`. It needs no engine. */
export const composeConfig: DockerCommand = dockerCommand({
  summary: 'Print the project as one file, after merging and interpolation',
  usage: anyServices,
  flags: {
    format: flag.text('Output format: yaml or json'),
    images: flag.boolean('List the images'),
    networks: flag.boolean('List the networks'),
    'no-interpolate': flag.boolean('Leave variables as they are written'),
    output: flag.text('Write to a file, instead of STDOUT', { short: 'o' }),
    profiles: flag.boolean('List the profiles'),
    quiet: flag.boolean('Only check the files', { short: 'q' }),
    services: flag.boolean('List the services'),
    volumes: flag.boolean('List the volumes'),
  },
  async run(
    docker,
    {
      format: givenFormat,
      services,
      volumes,
      networks,
      profiles,
      images,
      'no-interpolate': noInterpolate,
      quiet,
      output,
    },
    args,
  ) {
    const format = givenFormat || 'yaml';
    if (format !== 'yaml' && format !== 'json') throw new Error(`unsupported format "${format}"`);
    const isListed = { services, volumes, networks, profiles, images };
    const listing = listings.find((name) => isListed[name]);
    // As in the real Compose, only some listings heed service names and --no-interpolate.
    const names = listing === undefined || listing === 'images' ? args : [];
    const isRaw = noInterpolate && (listing === undefined || listing === 'services');
    const model = await loadModel(docker, names, !isRaw);
    const top = isRaw ? model.top : await selectServices(model, names);
    if (quiet) return;
    if (listing !== undefined) return docker.print(...listNames(listing, model, top));
    // Dollar signs are escaped again, so that the output is a Compose file with the same meaning.
    const text = isRaw
      ? serialize(canonicalForm(top, undefined, format), format)
      : serialize(canonicalForm(top, composeFileForm, format), format).replaceAll('$', () => '$$');
    await (output === '' ? docker.machine.output.write(text) : docker.machine.files.write(output, text));
  },
});

/** The part of the model that `up` would create for the same names. */
async function selectServices(model: ComposeModel, names: readonly string[]): Promise<ComposeValue> {
  const project = await checkedProject(model);
  const chosen = withDependencies(project.services, chooseServices(project, names));
  const services = new Map(chosen.map(({ name }) => [name, model.top.at('services').at(name)]));
  const sections = resourceSections.map((section) => {
    const used = new Set([...services.values()].flatMap((service) => resourcesUsed(service, section)));
    return [section, model.top.at(section).map(({ raw }, key) => (used.has(key) ? raw : undefined))];
  });
  const definitions = Object.fromEntries(
    [...services].map(([name, service]) => {
      const dependencies = service
        .at('depends_on')
        .map(({ raw }, other) => (names.length === 0 || services.has(other) ? raw : undefined));
      return [name, service.with({ depends_on: dependencies })];
    }),
  );
  return new ComposeValue(model.top.with({ ...Object.fromEntries(sections), services: definitions }));
}

function resourcesUsed(service: ComposeValue, section: string): readonly unknown[] {
  if (section === 'networks') return service.at(section).keys();
  return [service, service.at('build')]
    .flatMap((owner) => owner.at(section).items())
    .map((item) => item.at('source').raw);
}

function listNames(listing: (typeof listings)[number], model: ComposeModel, selected: ComposeValue): readonly string[] {
  if (listing === 'images')
    return selected
      .at('services')
      .named()
      .map(([name, service]) => service.at('image').text() || `${model.name}-${name}`);
  if (listing !== 'profiles') return selected.at(listing).keys();
  const services = model.top.at('services').named();
  return [...new Set(services.flatMap(([, service]) => service.at('profiles').texts()))].sort();
}

function serialize(value: unknown, format: ConfigFormat): string {
  if (format === 'yaml') return toYaml(value, 3, { keepsOrder: true, folds: true });
  const plain = parseExactJson(stringifyExactJson(value), keepDigits);
  // Compose indents by two spaces, and ends without a line break.
  return toJson(plain, { keepsOrder: true })
    .replace(/^ +/gm, (margin) => margin.slice(margin.length / 2))
    .trimEnd();
}
