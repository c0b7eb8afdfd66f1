import { decodeText, encodeText } from '../../../../base/index.ts';
import { FileError } from '../../files/inodes.ts';
import type { Process } from '../../process/process.ts';

const templates = '/etc/nginx/templates';
const configs = '/etc/nginx/conf.d';

/**
 * Writes each /etc/nginx/templates/NAME.template to /etc/nginx/conf.d/NAME, with the values of environment variables.
 * Variables that are not set stay as they are, because nginx has its own. nginx's image: 20-envsubst-on-templates.sh.
 */
export function fillTemplates(process: Process): void {
  const { system } = process;
  if (!system.hasMountNear(templates) || system.files.find(templates)?.node.kind !== 'folder') return;
  const script = '/docker-entrypoint.d/20-envsubst-on-templates.sh';
  for (const name of system.files.list(templates)) {
    if (!name.endsWith('.template')) continue;
    const from = `${templates}/${name}`;
    const to = `${configs}/${name.slice(0, -'.template'.length)}`;
    process.post(1, `${script}: Running envsubst on ${from} to ${to}\n`);
    try {
      const text = decodeText(system.files.readFile(from));
      const filled = text.replace(
        /\$(?:\{([A-Za-z_]\w*)\}|([A-Za-z_]\w*))/g,
        (all, braced: string | undefined, plain: string | undefined) => process.variable(braced ?? plain ?? '') ?? all,
      );
      system.files.writeFile(to, encodeText(filled));
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      process.post(1, `${script}: ERROR: ${templates} exists, but ${configs} is not writable\n`);
      return;
    }
  }
}
