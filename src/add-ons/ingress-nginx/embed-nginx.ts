import { decodeBase64, encodeText } from '../../base/index.ts';
import { folderName, type Process } from '../../linux/kernel/index.ts';
import { type Config, configPath, createListeners, readConfig } from '../../images/nginx/index.ts';

/** Writes nginx.conf and other files (path, base64), and serves them. If it rejects, the old configuration stays. */
type Reload = (config: string, files: readonly (readonly [string, string])[]) => Promise<void>;

/** Runs the lab's nginx inside another program's process, from the first reload on. Reloads must not overlap. */
export function embedNginx(process: Process): Reload {
  let current: Config;
  let paths = new Set<string>();
  const openPorts = createListeners(process, () => current);
  return async (config, contents) => {
    const { files } = process.system;
    for (const [path, content] of contents) {
      files.makeFolders(folderName(path));
      files.writeFile(path, decodeBase64(content) ?? new Uint8Array(), 0o600);
    }
    files.writeFile(configPath(process), encodeText(config));
    current = await readConfig(process);
    openPorts(current);

    const before = paths;
    paths = new Set(contents.map(([path]) => path));
    for (const path of before) if (!paths.has(path) && files.find(path)) files.remove(path);
  };
}
