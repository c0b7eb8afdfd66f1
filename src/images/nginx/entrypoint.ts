import { decodeText, encodeText, nginxDifferences } from '../../base/index.ts';
import { FileError, mayWrite, type Process, type Program, unlessFileError } from '../../linux/kernel/index.ts';
import { compileExpression, doWork, execCommand, giveWay, PatternError, runCommand } from '../../linux/lib/index.ts';
import { nginx } from './nginx.ts';
import { nameServers } from './resolve-names.ts';

const self = '/docker-entrypoint.sh';
const hooks = '/docker-entrypoint.d';
const envsubst = '20-envsubst-on-templates.sh';

/** The /docker-entrypoint.sh of nginx's image. Before nginx, it runs the user's scripts and fills the templates. */
export const nginxEntrypoint: Program = (process) => {
  const args = process.args.slice(1);
  if (args[0] !== 'nginx')
    return execCommand(process, args, (error) => `${self}: line 47: exec: ${args[0] ?? ''}: ${error}`);
  const start = () => {
    log(process, `${self}: Configuration complete; ready for start up`);
    process.args = args;
    return nginx(process);
  };
  const { system } = process;
  if (!system.filesIfMade && ![hooks, templateFolder(process)].some((path) => system.hasMountNear(path)))
    return start();
  return runHooks(process).then((code) => {
    const result = code === 0 ? start() : code;
    return result === 'resident' ? process.block(process.exited) : result;
  });
};

const templateFolder = (process: Process): string =>
  process.variable('NGINX_ENVSUBST_TEMPLATE_DIR') || '/etc/nginx/templates';

function log(process: Process, line: string): void {
  if (!process.variable('NGINX_ENTRYPOINT_QUIET_LOGS')) process.post(1, `${line}\n`);
}

/** Resolves with the exit code of the first script that fails, or with 0. */
async function runHooks(process: Process): Promise<number> {
  const { files } = process.system;
  for (const name of [...new Set([envsubst, ...(unlessFileError(() => files.list(hooks)) ?? [])])].sort()) {
    const path = `${hooks}/${name}`;
    const node = files.find(path)?.node;
    let code = 0;
    if (node?.kind !== 'file') code = name === envsubst ? await fillTemplates(process) : 0;
    else if (!/\.(?:env)?sh$/.test(name)) log(process, `${self}: Ignoring ${path}`);
    else if ((node.mode & 0o111) === 0) log(process, `${self}: Ignoring ${path}, not executable`);
    else if (name.endsWith('.envsh'))
      code = await process.complain(`${self}: ERROR: ${nginxDifferences.sourcedScript(path).text}`);
    else {
      log(process, `${self}: Launching ${path}`);
      code = await runCommand(process, ['/bin/sh', '-c', '"$1"', self, path]);
    }
    if (code !== 0) return code;
  }
  return 0;
}

/** Writes each NAME.template to conf.d/NAME. Variables that are not set stay as they are, because nginx has its own. */
async function fillTemplates(process: Process): Promise<number> {
  const { files } = process.system;
  const templates = templateFolder(process);
  const output = process.variable('NGINX_ENVSUBST_OUTPUT_DIR') || '/etc/nginx/conf.d';
  const suffix = process.variable('NGINX_ENVSUBST_TEMPLATE_SUFFIX') || '.template';
  if (files.find(templates)?.node.kind !== 'folder') return 0;
  try {
    files.checkAccess(output, mayWrite);
  } catch {
    log(process, `${envsubst}: ERROR: ${templates} exists, but ${output} is not writable`);
    return 0;
  }
  const values = new Map(process.environment);
  if (values.get('NGINX_ENTRYPOINT_LOCAL_RESOLVERS'))
    values.set('NGINX_LOCAL_RESOLVERS', nameServers(process).join(' '));
  await filterVariables(process, values);
  for (const name of (await filesBelow(process, templates)).filter((each) => each.endsWith(suffix))) {
    const from = `${templates}/${name}`;
    const to = `${output}/${name.slice(0, -suffix.length)}`;
    log(process, `${envsubst}: Running envsubst on ${from} to ${to}`);
    let action = `open ${from}`;
    try {
      const filled = decodeText(files.readFile(from)).replace(
        /\$(?:\{([A-Za-z_]\w*)\}|([A-Za-z_]\w*))/g,
        (all, braced: string | undefined, plain: string | undefined) => values.get(braced ?? plain ?? '') ?? all,
      );
      action = `create ${to}`;
      files.makeFolders(to.slice(0, to.lastIndexOf('/')));
      files.writeFile(to, encodeText(filled));
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      return process.complain(`${hooks}/${envsubst}: 53: cannot ${action}: ${error.message}`, 2);
    }
  }
  return 0;
}

/** Keeps the variables whose names match NGINX_ENVSUBST_FILTER. With a wrong pattern, the original's awk selects none. */
async function filterVariables(process: Process, values: Map<string, string>): Promise<void> {
  const filter = process.variable('NGINX_ENVSUBST_FILTER');
  if (!filter) return;
  try {
    const expression = await compileExpression(process, filter, { syntax: 'extended' });
    for (const name of values.keys()) if (!(await doWork(process, expression.test(name)))) values.delete(name);
  } catch (error) {
    if (!(error instanceof PatternError)) throw error;
    await process.complain(`awk: bad regex '${filter}': ${error.message}`);
    values.clear();
  }
}

/** The relative paths of all files in a folder. It follows links, but enters no folder twice, and no ConfigMap's `..data`. */
async function filesBelow(process: Process, top: string): Promise<readonly string[]> {
  const { files } = process.system;
  const paths: string[] = [];
  const folders = new Map([[files.get(top).path, '']]);
  for (const [folder, prefix] of folders)
    for (const name of files.list(folder).filter((each) => !each.startsWith('..'))) {
      const found = unlessFileError(() => files.find(`${folder}/${name}`));
      if (found?.node.kind === 'file') paths.push(prefix + name);
      else if (found?.node.kind === 'folder' && !folders.has(found.path)) folders.set(found.path, `${prefix}${name}/`);
      await giveWay(process);
    }
  return paths;
}
