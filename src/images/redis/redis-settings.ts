import { serverText } from '../../base/index.ts';
import type { DatabaseServer } from '../../linux/kernel/index.ts';
import { moduleCommand, originalCommandNames } from './command-names.ts';
import { refuse } from './redis-command.ts';
import { compareVersions } from './setting-forms.ts';
import {
  formerNames,
  ignoredSettings,
  implementedSettings,
  refusedSettings,
  type Setting,
  type SettingName,
} from './setting-table.ts';

const renamedMax = 500;
const valueLengthMax = 4096;

/** A setting with its present name, and what the lab does with it. */
export interface KnownSetting extends Setting {
  readonly name: string;
  readonly support: 'implemented' | 'refused' | 'ignored';
}

const known: ReadonlyMap<string, KnownSetting> = new Map(
  (
    [
      ['implemented', implementedSettings],
      ['refused', refusedSettings],
      ['ignored', ignoredSettings],
    ] as const
  ).flatMap(([support, table]) =>
    Object.entries(table).map(([name, setting]) => [name, { ...setting, name, support }] as const),
  ),
);

/** Refuses a setting that the original has. */
export function refuseSetting(name: string): never {
  refuse(serverText("this lab's redis does not have '{0}'", name));
}

/** Redis' configuration. */
export class RedisSettings {
  /** The image's version. Undefined for a distribution's package, which then takes the names of all versions. */
  readonly version: string | undefined;
  /** The commands of `rename-command`, by the name that clients send. '': that name is gone. */
  readonly renamed = new Map<string, string>();
  private readonly changed = new Map<string, string>();

  constructor(version: string | undefined) {
    this.version = version;
  }

  /** A server with the default `save` is a cache, although it does save now and then. */
  get role(): DatabaseServer['role'] {
    if (this.get('replicaof') !== '') return 'replica';
    return this.changed.get('save') || this.isOn('appendonly') ? 'store' : 'cache';
  }

  get(name: SettingName): string {
    return this.valueOf(known.get(name) as KnownSetting);
  }

  number(name: SettingName): number {
    return Number(this.get(name));
  }

  isOn(name: SettingName): boolean {
    return this.get(name) === 'yes';
  }

  /** True from this version on, and if the version is unknown. */
  isAtLeast(version: string): boolean {
    return compareVersions(this.version, version) >= 0;
  }

  /** The setting of a present or a former name. Undefined if this version of Redis lacks the name. */
  find(given: string): KnownSetting | undefined {
    const name = given.toLowerCase();
    const setting = known.get(name);
    if (setting === undefined) return known.get(formerNames.get(name) ?? '');
    const isGone = setting.until !== undefined && compareVersions(this.version, setting.until) > 0;
    return this.isAtLeast(setting.since ?? '0') && !isGone ? setting : undefined;
  }

  /** The values of all names that this version has. */
  all(): Map<string, string> {
    const values = new Map<string, string>();
    for (const name of [...known.keys(), ...formerNames.keys()]) {
      const setting = this.find(name);
      if (setting !== undefined) values.set(name, this.valueOf(setting));
    }
    return values;
  }

  /** Checks a value, and returns the function that stores it. Throws RedisError. */
  prepare(setting: KnownSetting, given: string): () => void {
    if (given.length > valueLengthMax) refuse('the configuration is too long');
    const value = setting.form.read(given, { version: this.version, current: this.valueOf(setting) });
    if (setting.support === 'refused' && value !== setting.initial) refuseSetting(setting.name);
    return () => void this.changed.set(setting.name, value);
  }

  /** Throws RedisError. */
  set(name: SettingName, value: string): void {
    this.prepare(known.get(name) as KnownSetting, value)();
  }

  /** An empty name disables the command. Throws RedisError. */
  renameCommand(from: string, to: string): void {
    const exists = (name: string) =>
      this.renamed.has(name)
        ? this.renamed.get(name) !== ''
        : originalCommandNames.has(name) || moduleCommand.test(name);
    if (!exists(from)) refuse('No such command in rename-command');
    if (this.renamed.size > renamedMax) refuse('the configuration is too long');
    const original = this.renamed.get(from) ?? from;
    this.renamed.set(from, '');
    if (exists(to)) refuse('Target command name already exists');
    if (to !== '') this.renamed.set(to, original);
  }

  private valueOf({ name, initial }: KnownSetting): string {
    return this.changed.get(name) ?? initial;
  }
}
