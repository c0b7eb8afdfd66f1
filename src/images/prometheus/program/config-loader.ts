import { messageOf } from '../../../base/index.ts';
import { type Config, readConfig } from '../config/config.ts';
import { folderOf, inFolder } from '../config/http-settings.ts';
import { type RuleGroup, readRuleFile } from '../rules/index.ts';
import type { Work } from '../storage/index.ts';
import type { Host } from './host.ts';

/** The texts of the configuration file and of its rule files. */
export interface Loaded {
  readonly config: Config;
  readonly yaml: string;
  readonly groups: readonly RuleGroup[];
}

/** Further rule files are not read. */
export const ruleFilesMax = 100;

/** Reads the configuration file and its rule files, and knows when they have changed. */
export class ConfigLoader {
  /** Where the paths of the configuration begin. */
  readonly folder: string;
  private readonly host: Host;
  private readonly path: string;
  private patterns: readonly string[] = [];
  private seen = '';

  constructor(host: Host, path: string) {
    this.host = host;
    this.path = path;
    this.folder = folderOf(path);
  }

  /** Rejects with the real one's words. */
  async load(): Promise<Loaded> {
    const { host, path } = this;
    const yaml = this.tryToRead(path);
    let ruleFiles: readonly (readonly [string, string])[] = [];
    try {
      host.readFile(path); // throws if the file can't be read
      const config = await host.run(withPrefix(`parsing YAML file ${path}`, readConfig(yaml)));
      this.patterns = config.ruleFiles;
      ruleFiles = await this.ruleFiles();
      const groups: RuleGroup[] = [];
      for (const [file, text] of ruleFiles) {
        const read = await host.run(readRuleFile(file, text, host.version));
        if (read.errors.length > 0) throw new Error(`error loading rules: ${read.errors.join('; ')}`);
        groups.push(...read.groups);
      }
      return { config, yaml, groups };
    } finally {
      this.seen = JSON.stringify([yaml, ruleFiles.length > 0 ? ruleFiles : await this.ruleFiles()]);
    }
  }

  /** True if a file differs from what the last `load` has read. */
  async hasChanged(): Promise<boolean> {
    return this.seen !== JSON.stringify([this.tryToRead(this.path), await this.ruleFiles()]);
  }

  private async ruleFiles(): Promise<readonly (readonly [string, string])[]> {
    const paths = new Set<string>();
    for (const pattern of this.patterns.slice(0, ruleFilesMax))
      for (const path of await this.host.findFiles(inFolder(this.folder, pattern))) paths.add(path);
    return [...paths].slice(0, ruleFilesMax).map((path) => [path, this.tryToRead(path)]);
  }

  /** The text of a file, or else the error's message. So a file that comes or goes counts as changed. */
  private tryToRead(path: string): string {
    try {
      return this.host.readFile(path);
    } catch (error) {
      return messageOf(error);
    }
  }
}

function* withPrefix<T>(prefix: string, work: Work<T>): Work<T> {
  try {
    return yield* work;
  } catch (error) {
    throw new Error(`${prefix}: ${messageOf(error)}`);
  }
}
