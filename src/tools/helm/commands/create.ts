import { fail } from '../errors.ts';
import { starterSettings } from '../starter/chart-and-values.ts';
import { starterTemplates } from '../starter/templates.ts';
import { command } from './command.ts';

export const create = command({
  usage: 'NAME',
  summary: 'start a chart: a folder with a Deployment, a Service and more',
  async run({ args: [folder = ''], machine: { files }, print, tell }) {
    await print(`Creating ${folder}`);
    const name = files.resolve(folder).split(/[\\/]/).at(-1) ?? '';
    if (!/^[\w.-]+$/.test(name)) fail('chart name must match the regular expression "^[a-zA-Z0-9._-]+$"');
    if ((await files.stat(folder))?.isFolder === false)
      fail(`file ${files.resolve(folder)} already exists and is not a directory`);
    const templates = Object.entries(starterTemplates).map(([file, text]) => [`templates/${file}`, text] as const);
    for (const inside of ['charts', 'templates/tests']) await files.makeFolder(files.join(folder, inside));
    for (const [file, text] of [...Object.entries(starterSettings), ...templates]) {
      const path = files.resolve(folder, file);
      if (await files.stat(path)) await tell(`WARNING: File ${JSON.stringify(path)} already exists. Overwriting.`);
      await files.write(path, text.replaceAll('CHART', name));
    }
  },
});
