import { serverText } from '../../base/index.ts';
import { type NpmCall, NpmError } from './npm-project.ts';

const applied = `global silent force prefix production omit include only dev if-present ignore-scripts legacy-peer-deps save-dev
  save-exact save-optional save-prod no-save no-package-lock no-dev no-optional no-peer package-lock-only`;

const noEffect: Readonly<Record<string, string>> = {
  'save S package-lock': 'it is the default',
  'y yes non-interactive': 'nothing is asked',
  'no-audit no-fund no-update-notifier no-progress no-color q quiet': 'these are never shown',
  'unsafe-perm': "scripts always run as the container's user",
  'cache no-cache prefer-offline cache-folder store-dir': 'a container has no cache',
};

const known: ReadonlySet<string> = new Set([applied, ...Object.keys(noEffect)].join(' ').split(/\s+/));

/** Options that only yarn and pnpm have. */
const lockOptions = ['frozen-lockfile', 'no-lockfile', 'pure-lockfile'];

/** Without these, the commands beside them would change or print something else than the user expects. */
const refused = {
  'dry-run save-peer modules-folder modules-dir lockfile-dir': /^(?:install|ci|uninstall|update|prune)$/,
  'json parseable': /^ls$/,
  'w ws workspace workspaces filter': /^(?:install|ci|uninstall|update|prune|ls|run|start|stop|test|exec|init)$/,
};

/** npm accepts any option, so those that the lab does not apply get a warning. Throws NpmError for those that matter. */
export async function checkFlags({ manager, process, options }: NpmCall, command: string): Promise<void> {
  for (const [name, value] of options) {
    if (manager !== 'npm' && lockOptions.includes(name)) continue;
    const flag = `${name.length === 1 ? '-' : '--'}${name}`;
    if (Object.entries(refused).some(([names, commands]) => names.split(' ').includes(name) && commands.test(command)))
      throw new NpmError(serverText('{0} is not supported in this lab', flag));
    if (!known.has(name) && !(name === 'depth' && value === '0'))
      await process.complain(
        `${manager === 'npm' ? 'npm warn' : 'warning'} ${serverText('{0} has no effect in this lab', flag)}`,
      );
  }
}
