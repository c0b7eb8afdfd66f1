import { message } from '../../../base/index.ts';
import { decodeTextFile, toolOfFile } from '../../../formats/index.ts';
import type { Files, Machine } from '../../shared/index.ts';
import { type Content, type Part, ranks } from './part.ts';
import { configuresNginx, readingOfFile } from './values/read-files.ts';

const shownFiles = /^(?:(?:Docker|Container)file(?:\.[\w-]+)?|\.dockerignore)$/;
/** Shown only if they configure nginx. */
const configFiles = /\.conf(?:\.template)?$/;
/** Shown only as the source of a release. The output of helm may quote them. */
const valueFiles = /^values[\w.-]*\.ya?ml$/;
const variableFiles = /^\.env(?:\.|$)|\.env$/;
const skippedFolders = /^(?:\..*|node_modules|venv|__pycache__)$/;
/** Example: export DB_PASSWORD=x */
const variableLine = /^(?:export )?([A-Za-z_]\w*)=(.*)$/gm;
const entriesMax = 60;
const entriesPerFolderMax = 25;
const depthMax = 3;
const shownMax = 6;
const fileBytesMax = 65_536;

/**
 * A list of the working folder, with its Dockerfiles, Compose files and nginx configurations. It follows no link. Of a .env file it shows
 * only the names. For the masker, `texts` has all that was read, and `paths` all that was listed.
 */
export async function readFolder({ files, workingFolder, homeFolder }: Machine) {
  const parts: Part[] = [];
  const texts: Content[] = [];
  const paths: string[] = [];
  const lines: string[] = [];
  // The home folder and those above it are no project.
  const isProject = !`${homeFolder}/`.replaceAll('\\', '/').startsWith(`${workingFolder}/`.replace(/[\\/]+/g, '/'));
  const folders = isProject ? [''] : [];
  for (const folder of folders) {
    if (lines.length >= entriesMax) break;
    const names = await files.list(files.join(workingFolder, folder)).catch(() => []);
    const isWanted = (name: string) =>
      [shownFiles, configFiles, variableFiles, valueFiles].some((each) => each.test(name)) ||
      toolOfFile(name, () => '') === 'compose';
    const sorted = [...names.filter(isWanted), ...names.filter((name) => !isWanted(name))];
    for (const name of sorted.slice(0, entriesPerFolderMax)) {
      const path = `${folder}${name}`;
      const entry = await readEntry(files, files.join(workingFolder, path), isWanted(name) || name.endsWith('.sh'));
      const { isFolder = false, text = '', hasCrlf = false } = entry ?? {};
      if (isFolder && !skippedFolders.test(name) && path.split('/').length < depthMax) folders.push(`${path}/`);

      const defined = variableFiles.test(name) ? [...text.matchAll(variableLine)] : [];
      const content = { body: text, reading: readingOfFile(name, text) };
      texts.push(content);
      paths.push(path);
      const facts = [...defined.map(([, key]) => key), ...(hasCrlf ? ['CRLF'] : [])];
      lines.push(`${path}${isFolder ? '/' : ''}${facts.length === 0 ? '' : ` (${facts.join(', ')})`}`);
      const isHelpful =
        shownFiles.test(name) ||
        toolOfFile(name, () => '') === 'compose' ||
        (configFiles.test(name) && configuresNginx(text));
      const isShown = isHelpful && !variableFiles.test(name) && parts.length < shownMax;
      if (isShown) parts.push({ section: 'folder', name: path, ...content, rank: ranks.context - 5, bytesMax: 1400 });
    }
    if (names.length > entriesPerFolderMax) lines.push(`${folder}…`);
  }
  const list = { label: message('Files'), body: lines.join('\n'), rank: ranks.context - 5, bytesMax: 800 };
  return { parts: [{ section: 'folder', reading: 'output', ...list } satisfies Part, ...parts], texts, paths };
}

/** Undefined for a link, and for what can't be read. */
async function readEntry(files: Files, path: string, wantsText: boolean) {
  try {
    const facts = (await files.linkTarget(path)) === undefined ? await files.stat(path) : undefined;
    if (facts === undefined) return undefined;
    const isRead = wantsText && !facts.isFolder && facts.sizeBytes > 0 && facts.sizeBytes <= fileBytesMax;
    const bytes = isRead ? await files.read(path) : new Uint8Array();
    return { isFolder: facts.isFolder, text: decodeForMasking(bytes), hasCrlf: bytes.includes(13) };
  } catch {
    return undefined;
  }
}

/** The masker finds nothing in a text with a NUL between its letters, so such a text is left out. */
function decodeForMasking(bytes: Uint8Array): string {
  const text = decodeTextFile(bytes);
  return text.includes('\0') ? '' : text;
}
