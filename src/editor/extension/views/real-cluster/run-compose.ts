import { createHash } from 'node:crypto';
import path from 'node:path';
import * as vscode from 'vscode';
import { fieldsOf, sayError, withoutControls } from '../../../../base/index.ts';
import { commandText } from '../../../../formats/index.ts';
import { platform } from '../../../../platform/real/systems/index.ts';
import { mayServePages } from '../../../../why/index.ts';
import { agrees } from '../../ui/ask.ts';
import { t } from '../../ui/l10n.ts';
import { showInformation } from '../../ui/notifications.ts';
import type { ComposeProject } from './find-compose.ts';
import { homedir } from 'node:os';
import { listUnsavedFiles } from '../terminal/unsaved-documents.ts';
import { parseProjectFile } from '../../../../project/index.ts';
import {
  type Command,
  dockerEndpointOf,
  findRealProgram,
  isIn,
  realEnvironment,
} from '../../../../project/clusters/computer/index.ts';
import { withShownDocker } from './real-run.ts';
import { dockerInstallUrl } from './setup-guide.ts';
import type { RealClusterTools } from './real-cluster-tools.ts';
import { fileUri } from '../../ui/local-files.ts';
import { readSmallFile } from '../../ui/user-text.ts';

type Tools = Pick<RealClusterTools, 'forwards' | 'report'>;

/** In the table of `docker compose ps`, such as 0.0.0.0:8080->80/tcp or 0.0.0.0:8080-8081->80-81/tcp. */
const publishedPorts = /:(\d{1,5})(?:-(\d{1,5}))?->(\d+)(?:-\d+)?\/tcp/g;
const envFileBytesMax = 1024 * 1024;

/** Hands a Compose file to the user's own Docker, after one question. */
export async function runCompose(tools: Tools, project: ComposeProject): Promise<void> {
  const { folder, files } = project;
  const environment = realEnvironment(process.env, platform);
  try {
    findRealProgram('docker', environment, platform);
  } catch (error) {
    return offerInstallation(sayError(error, t));
  }
  const flags = files.map(({ file }) => `--file=./${path.basename(file)}`);
  if (await lacksName(project)) flags.push(`--project-name=${nameForFolder(folder)}`);
  const compose = (...args: readonly string[]): Command => ['docker', 'compose', ...flags, ...args];
  const up = compose('up', '--build', '--detach');
  const name = withoutControls(vscode.workspace.asRelativePath(fileUri(files[0].file)));
  const unsaved = listUnsavedFiles().flatMap((file) => (isIn(folder, file.path) ? path.basename(file.path) : []));
  const notes = [
    commandText(up, platform),
    t('Your real Docker at {0} runs it.', dockerEndpointOf(environment, homedir())),
    unsaved.length > 0 && t('Unsaved changes are not used: {0}', unsaved.join(', ')),
    t('If it also runs in the lab, free its ports first: type {0} in the Drydock terminal.', 'docker compose down'),
    t('Real containers can reach your network and your files.'),
  ];
  const detail = notes.flatMap((note) => (note ? withoutControls(note) : [])).join('\n\n');
  if (!(await agrees({ message: t('Run {0} with your real Docker?', name), detail, yes: t('Run') }))) return;

  const table = await withShownDocker('Docker Compose', folder, async (docker) => {
    await docker.run(up);
    const output = await docker.run(compose('ps', '--all'));
    docker.print(
      t('To stop it, run this in an ordinary terminal in {0}: {1}', folder, commandText(compose('down'), platform)),
    );
    return output;
  });
  const addresses = webPortsIn(table).map((port) => `localhost:${port}`);
  if (addresses.length > 0) void tools.report(() => offerBrowser(tools, name, addresses));
}

/** True if Compose would find no name for the project. Of a folder's name it keeps only Latin letters and digits. */
async function lacksName({ folder, files }: ComposeProject): Promise<boolean> {
  if (/[a-z0-9]/i.test(path.basename(folder))) return false;
  if (process.env['COMPOSE_PROJECT_NAME'] || process.env['COMPOSE_ENV_FILES']) return false;
  const variables = await readSmallFile(fileUri(path.join(folder, '.env')), envFileBytesMax);
  if (/^\s*(export\s+)?COMPOSE_PROJECT_NAME\s*[=:]/m.test(variables ?? '')) return false;
  // A file that can't be read here may have a name, which the flag would replace.
  return files.map(parseProjectFile).every((content) => content !== undefined && !fieldsOf(content)['name']);
}

/** The same at each run, and different for each folder, because the name decides which volumes a project gets. */
function nameForFolder(folder: string): string {
  return `project-${createHash('sha256').update(folder.normalize()).digest('hex').slice(0, 8)}`;
}

async function offerInstallation(detail: string): Promise<void> {
  const message = t('A Compose file needs your real Docker, but no cluster.');
  if (await agrees({ message, detail, yes: t('Open Installation Guide') }))
    await vscode.env.openExternal(vscode.Uri.parse(dockerInstallUrl(platform)));
}

/** The published ports in the table of `docker compose ps` that may serve pages. */
export function webPortsIn(table: string): readonly number[] {
  const ports = [...table.matchAll(publishedPorts)].flatMap(([, first, last = first, inside]) => {
    const range = Array.from({ length: Number(last) - Number(first) + 1 }, (_, offset) => Number(first) + offset);
    return range.filter((_, offset) => mayServePages(Number(inside) + offset));
  });
  return [...new Set(ports)];
}

async function offerBrowser({ forwards }: Tools, name: string, addresses: readonly string[]): Promise<void> {
  const message = t('Your Docker has started {0}. The terminal shows the state of its containers.', name);
  if ((await showInformation(message, t('Open in Browser'))) === undefined) return;
  const address = addresses.length === 1 ? addresses[0] : await vscode.window.showQuickPick(addresses);
  if (address !== undefined) await forwards.openInBrowser(address);
}
