// Gives a backend the server's settings. PostgreSQL checks each name and value itself.
import { type Backend, openBackend } from './engine-backend.ts';
import type { Configuration, Emit, Findings, Problem, Setting } from './engine-events.ts';
import type { DataFiles } from './engine-files.ts';
import { type HbaRule, readHbaRules } from './engine-hba.ts';
import type { RoomGuard } from './engine-room.ts';
import { settingProblem } from './setting-problem.ts';

/** A row of pg_settings. */
interface Parameter {
  readonly category: string;
  readonly needsRestart: boolean;
}

/** The settings that change answers. All others tune the server or its log, or `setting-limits.ts` refuses them. */
const appliedCategory =
  /^(?:Client Connection Defaults \/ (?:Statement|Locale)|Version and Platform|Query Tuning|Connections and Authentication \/ Auth)/;
const appliedNames: readonly string[] = ['application_name', 'gin_fuzzy_search_limit', 'temp_file_limit'];
/** These change answers too, but only a start can set them. A larger number would take too much memory. */
const startValues: ReadonlyMap<string, RegExp> = new Map([
  ['max_locks_per_transaction', /^(?:[1-9]\d\d?|10\d\d)$/],
  ['max_prepared_transactions', /^(?:0|[1-9]\d{0,2}|1000)$/],
  ['track_commit_timestamp', /^(?:on|true|yes|1)$/i],
  ['wal_level', /^logical$/i],
]);
/** The settings that the container and the login apply. */
const labsOwn =
  /^(?:config_file|data_directory|hba_file|listen_addresses|max_connections|port|ssl|superuser_reserved_connections)$/;

const isForStart = ({ name, value }: Setting): boolean => startValues.get(name)?.test(value) === true;
const asAssignments = (settings: readonly Setting[]): readonly string[] =>
  settings.filter(isForStart).map(({ name, value }) => `${name}=${value}`);

/** The configuration that holds now. It outlives the backends, which restart for each database. */
export class EngineSettings {
  rules: readonly HbaRule[] = [];
  private hbaText = '';
  private settings: readonly Setting[];
  private parameters = new Map<string, Parameter>();
  /** What the present backend was started with. */
  private started: readonly string[] = [];
  /** The present backend's own values, where a setting has replaced them. */
  private readonly originals = new Map<string, string>();

  constructor(settings: readonly Setting[]) {
    this.settings = settings;
  }

  /** True if a setting takes effect only with the next backend. */
  get needsRestart(): boolean {
    return asAssignments(this.settings).join() !== this.started.join();
  }

  /** Starts a backend with the settings. */
  async open(files: DataFiles, database: string, emit: Emit, guard: RoomGuard): Promise<Backend> {
    this.started = asAssignments(this.settings);
    this.originals.clear();
    const backend = await openBackend(files, database, emit, { guard, settings: this.started });
    backend.writeHbaFile(this.hbaText);
    if (this.parameters.size > 0) this.apply(backend);
    return backend;
  }

  /** Applies what is valid in a configuration. No client may have the session. A reload keeps what needs a restart. */
  async configure(backend: Backend, { settings, hbaFile }: Configuration, isReload = false): Promise<Findings> {
    if (this.parameters.size === 0) this.parameters = await readParameters(backend);
    const isKept = ({ name }: Setting): boolean => isReload && this.parameters.get(name)?.needsRestart === true;
    const kept = this.settings.filter(isKept);
    const postponed = settings
      .filter((setting) => isKept(setting) && kept.find(({ name }) => name === setting.name)?.value !== setting.value)
      .map((setting) =>
        settingProblem(setting, `parameter "${setting.name}" cannot be changed without restarting the server`),
      );
    this.settings = [...kept, ...settings.filter((setting) => !isKept(setting))];
    const problems = this.apply(backend);

    this.hbaText = hbaFile?.text ?? '';
    const hba = hbaFile && (await readHbaRules(backend, hbaFile));
    if (hba?.problems.length === 0) this.rules = hba.rules;
    return {
      problems: [...problems, ...postponed, ...(hba?.problems ?? [])],
      ignored: settings.filter((setting) => !this.takesEffect(setting) && !labsOwn.test(setting.name)),
    };
  }

  private takesEffect(setting: Setting): boolean {
    const category = this.parameters.get(setting.name)?.category;
    return (
      category === undefined ||
      appliedCategory.test(category) ||
      appliedNames.includes(setting.name) ||
      isForStart(setting)
    );
  }

  private apply(backend: Backend): readonly Problem[] {
    const { internals } = backend;
    for (const [name, value] of this.originals) backend.noticesOf(() => internals.setForServer(name, value));
    // It would hide the problems of the settings after it.
    const isLast = ({ name }: Setting): number => Number(name === 'client_min_messages');
    const settings = this.settings.filter((setting) => !isForStart(setting)).sort((a, b) => isLast(a) - isLast(b));

    return settings.flatMap((setting) => {
      const { name, value } = setting;
      if (!this.originals.has(name)) {
        this.originals.set(name, internals.setting(name));
        if (!this.takesEffect(setting)) internals.detachSetting(name);
      }
      let isSet = false;
      const notice = backend.noticesOf(() => (isSet = internals.setForServer(name, value))).at(-1);
      if (isSet) return [];
      const more = [notice?.D && `DETAIL:  ${notice.D}`, notice?.H && `HINT:  ${notice.H}`];
      const text = notice?.M ?? `invalid value for parameter "${name}": "${value}"`;
      return [settingProblem(setting, text, ...more.flatMap((line) => line ?? []))];
    });
  }
}

async function readParameters(backend: Backend): Promise<Map<string, Parameter>> {
  const rows = await backend.rows('select lower(name), category, context from pg_settings');
  return new Map(
    rows.map(([name = '', category = '', context]) => [name, { category, needsRestart: context === 'postmaster' }]),
  );
}
