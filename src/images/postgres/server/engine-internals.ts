// Reaches what PostgreSQL keeps for a session, and SQL can't save or restore: variables of its C code.
import type { PGlite } from '@electric-sql/pglite';
import { addresses, layouts } from './pglite-addresses.ts';

type FunctionName =
  | '_malloc'
  | '_free'
  | '_pfree'
  | '_hash_create'
  | '_hash_destroy'
  | '_hash_search'
  | '_hash_seq_init'
  | '_hash_seq_search'
  | '_errstart'
  | '_errcode'
  | '_errmsg'
  | '_errfinish'
  | '_GetConfigOption'
  | '_SetConfigOption'
  | '_set_config_option'
  | '_ProcessInterrupts'
  | '_StartTransactionCommand'
  | '_CommitTransactionCommand'
  | '_RegisterXactCallback'
  | '_DirectFunctionCall2Coll';

/** The part of PGlite's Emscripten module that is used here. */
export interface WasmModule extends Readonly<Record<FunctionName, (...args: number[]) => number>> {
  readonly HEAPU8: Uint8Array;
  readonly HEAPU32: Uint32Array;
  readonly _MyLatch: number;
  readonly _MyProc: number;
  readonly _MyProcPid: number;
  readonly _InterruptPending: number;
  UTF8ToString(address: number): string;
  stringToNewUTF8(text: string): number;
  addFunction(call: (...args: number[]) => unknown, signature: string): number;
}

/** The variables that each client has for itself. Most are pointers, which are valid only in one backend. */
export type SessionVariables = Readonly<Record<keyof typeof addresses.session, number>>;

export interface Notification {
  readonly channel: string;
  readonly payload: string;
}

/** The value to which RESET returns. `source` is a GucSource. */
export interface SettingDefault {
  readonly name: string;
  readonly value: string;
  readonly source: number;
}

/** A call of a built-in SQL function. */
export interface BuiltinCall {
  /** An argument of the type integer. */
  integer(index: number): number;
  bigint(index: number): bigint;
  runOriginal(): number;
}

const bootstrapSuperuser = 10;

/** The C side of one backend. Unless a method says otherwise, call it outside a transaction. */
export class BackendInternals {
  private readonly wasm: WasmModule;
  private readonly exitCallbackCount: number;

  constructor(pglite: PGlite) {
    this.wasm = pglite.Module as unknown as WasmModule;
    this.exitCallbackCount = this.read(addresses.before_shmem_exit_index);
  }

  get variables(): SessionVariables {
    const entries = Object.entries(addresses.session).map(([name, address]) => [name, this.read(address)]);
    return Object.fromEntries(entries) as SessionVariables;
  }

  set variables(values: SessionVariables) {
    // The caches know which tables are the session's own temporary ones. This has them read anew.
    if (values.myTempNamespace !== this.variables.myTempNamespace)
      for (const flag of [layouts.resetState, layouts.hasMessages])
        this.wasm.HEAPU8[this.read(addresses.shmInvalBuffer) + flag] = 1;
    for (const [name, address] of Object.entries(addresses.session))
      this.write(address, values[name as keyof SessionVariables]);
    // Each first temporary table adds a callback, and the twentieth would end the server.
    this.write(addresses.before_shmem_exit_index, this.exitCallbackCount);
  }

  /** The variables of a session that has done nothing yet. */
  createVariables(): SessionVariables {
    const { wasm } = this;
    const empty = Object.fromEntries(Object.keys(addresses.session).map((name) => [name, 0])) as SessionVariables;
    // PostgreSQL: EnablePortalManager
    const PortalHashTable = this.withMemory(Uint32Array.of(0, 0, 0, 0, 64, 68, 0, 0, 0, 0, 0, 0), (options) =>
      this.withText('Portal hash', (name) => wasm._hash_create(name, 16, options, layouts.hashOfStrings)),
    );
    return { ...empty, PortalHashTable };
  }

  /** Frees the tables of variables that are not in use, and that DISCARD ALL has emptied. */
  freeVariables({ PortalHashTable, prepared_queries }: SessionVariables): void {
    for (const table of [PortalHashTable, prepared_queries]) this.wasm._hash_destroy(table);
  }

  /** The state of random(). All zeros means that it has no seed yet. */
  get randomState(): Uint8Array {
    return this.wasm.HEAPU8.slice(addresses.prng_state, addresses.prng_state + layouts.randomStateBytes);
  }

  set randomState(state: Uint8Array) {
    this.wasm.HEAPU8.set(state, addresses.prng_state);
  }

  /** Sets the process that pg_locks and pg_stat_activity show. The backend can stop only with its own. */
  showPid(pid: number = this.read(this.wasm._MyProcPid)): void {
    this.write(this.read(this.wasm._MyProc) + layouts.procPid, pid);
    this.write(this.read(addresses.MyBEEntry) + layouts.statusPid, pid);
  }

  /** Makes an existing role the one that has logged in, to which RESET SESSION AUTHORIZATION and DISCARD ALL return. */
  logInAs(name: string, oid: number): void {
    const { wasm } = this;
    wasm._StartTransactionCommand();
    this.setOption('session_authorization', name, layouts.asOverride);
    wasm._CommitTransactionCommand();
    this.write(addresses.AuthenticatedUserId, oid);
  }

  /** The present values of settings and their sources, for `restoreDefaults`. The session must have set none of them. */
  readDefaults(names: Iterable<string>): readonly SettingDefault[] {
    const records = this.recordsByName();
    return [...names].flatMap((name) => {
      const record = records.get(name);
      if (record === undefined) return name.includes('.') ? [{ name, value: '', source: 0 }] : [];
      // Those of a transaction can't be reset.
      if (name !== 'role' && (this.read(record + layouts.settingFlags) & layouts.outsideResetAll) !== 0) return [];
      return [{ name, value: this.setting(name), source: this.read(record + layouts.settingResetSource) }];
    });
  }

  /** Sets the values to which RESET returns. What the session has set stays. An invalid value is skipped. */
  setDefaults(defaults: readonly (readonly [string, string])[]): void {
    if (defaults.length === 0) return;
    this.wasm._StartTransactionCommand();
    for (const [name, value] of defaults) this.setOption(name, value, layouts.asStoredDefault);
    this.wasm._CommitTransactionCommand();
  }

  /** Undoes `setDefaults`, and resets these settings. */
  restoreDefaults(defaults: readonly SettingDefault[]): void {
    if (defaults.length === 0) return;
    const records = this.recordsByName();
    this.wasm._StartTransactionCommand();
    for (const { name, value, source } of defaults) {
      const record = records.get(name);
      if (record === undefined || this.read(record + layouts.settingResetSource) !== layouts.asStoredDefault) continue;
      this.write(record + layouts.settingResetSource, 0); // PostgreSQL ignores a source of lower rank
      this.setOption(name, value, source);
      this.withText(name, (text) => this.wasm._SetConfigOption(text, 0, layouts.bySuperuser, layouts.bySession));
    }
    this.wasm._CommitTransactionCommand();
  }

  /** Sets a value as the server's command line does. Returns false, after a warning, if PostgreSQL refuses it. */
  setForServer(name: string, value: string): boolean {
    const { byPostmaster, asArgument, warningLevel } = layouts;
    const result = this.withText(name, (setting) =>
      this.withText(value, (text) =>
        this.wasm._set_config_option(setting, text, byPostmaster, asArgument, 0, 1, warningLevel, 0),
      ),
    );
    return result !== 0;
  }

  /** Cuts a setting off from its variable in C. PostgreSQL then checks and shows a new value, but goes on as before. */
  detachSetting(name: string): void {
    const record = this.withText(name, (text) =>
      this.withMemory(Uint32Array.of(text), (key) => {
        const entry = this.wasm._hash_search(this.read(addresses.guc_hashtab), key, 0, 0);
        return entry === 0 ? 0 : this.read(entry + 4);
      }),
    );
    if (record === 0) return;
    const type = this.read(record + layouts.settingType);
    const checkHook = layouts.settingCheckHook[type] ?? 0;
    const copy = this.wasm._malloc(8);
    const variable = this.read(record + layouts.settingVariable);
    this.wasm.HEAPU8.copyWithin(copy, variable, variable + 8);
    this.write(record + layouts.settingVariable, copy);

    // PostgreSQL would free the strings that the old variable still uses. Other types' checks are about this build.
    const { stringResetValue, stringResetExtra, settingExtra, settingSource, settingResetSource } = layouts;
    const assignHook = checkHook + 4;
    const showHook = checkHook + 8;
    const ofType =
      type === layouts.stringType ? [stringResetValue, stringResetExtra, settingExtra, showHook] : [checkHook];
    for (const offset of [...ofType, assignHook]) this.write(record + offset, 0);
    if (type === layouts.stringType) this.write(copy, 0);
    // PostgreSQL ignores a source of lower rank.
    for (const offset of [settingSource, settingResetSource])
      this.write(record + offset, Math.min(this.read(record + offset), layouts.asArgument));
    // The original has 64 bits, and allows sizes of 2 GB and more.
    if (type === layouts.integerType && this.read(record + layouts.integerMax) === layouts.kilobytesMax)
      this.write(record + layouts.integerMax, 2 ** 31 - 1);
  }

  /** Allows SET SESSION AUTHORIZATION again. */
  logOut(): void {
    this.write(addresses.AuthenticatedUserId, bootstrapSuperuser);
  }

  /** A setting's value. It may be read inside a transaction. */
  setting(name: string): string {
    return this.wasm.UTF8ToString(this.withText(name, (text) => this.wasm._GetConfigOption(text, 1, 0)));
  }

  /** The names that the session has set. Unlike pg_settings, this has custom ones such as app.user_id. */
  changedSettings(): readonly string[] {
    return this.settingRecords()
      .filter((record) => this.read(record + layouts.settingSource) === layouts.bySession || this.isCustom(record))
      .filter((record) => (this.read(record + layouts.settingFlags) & layouts.outsideResetAll) === 0)
      .map((record) => this.wasm.UTF8ToString(this.read(record)));
  }

  /** Call this after RESET ALL, which leaves a custom setting as an empty string, where a new session has none. */
  removeCustomSettings(): void {
    const { wasm } = this;
    for (const record of this.settingRecords().filter((each) => this.isCustom(each))) {
      wasm._hash_search(this.read(addresses.guc_hashtab), record, layouts.hashRemove, 0);
      wasm._pfree(this.read(record));
      wasm._pfree(record);
    }
  }

  /** Calls the listener at each commit, with the transaction's notifications. */
  onCommit(listener: (notifications: readonly Notification[]) => void): void {
    const callback = (event: number): void => {
      if (event === layouts.commitEvent) listener(this.pendingNotifications());
    };
    this.wasm._RegisterXactCallback(this.wasm.addFunction(callback, 'vii'), 0);
  }

  /** Replaces built-in functions of up to two arguments, by their names in C. Do this before they are first used. */
  replaceBuiltins(replacements: ReadonlyMap<string, (call: BuiltinCall) => number>): void {
    const { wasm } = this;
    let left = replacements.size;
    for (let entry = addresses.fmgr_builtins; left > 0; entry += layouts.builtinBytes) {
      const replacement = replacements.get(wasm.UTF8ToString(this.read(entry + layouts.builtinName)));
      if (replacement === undefined) continue;
      const original = this.read(entry + layouts.builtinFunction);
      const call = (info: number): number => {
        const datum = (index: number): number => this.read(info + layouts.callArguments + 8 * index);
        return replacement({
          integer: (index) => datum(index) | 0,
          bigint: (index) => new DataView(wasm.HEAPU8.buffer).getBigInt64(datum(index), true),
          runOriginal: () => wasm._DirectFunctionCall2Coll(original, 0, datum(0), datum(1)),
        });
      };
      this.write(entry + layouts.builtinFunction, wasm.addFunction(call, 'ii'));
      left--;
    }
  }

  /** Raises an SQL error. Only for a replaced function. The text must have no percent sign. */
  raise(code: string, text: string): never {
    const { wasm } = this;
    wasm._errstart(layouts.errorLevel, 0);
    wasm._errcode([...code].reduce((sum, char, index) => sum + ((char.charCodeAt(0) - 48) << (6 * index)), 0));
    this.withText(text, (format) => wasm._errmsg(format, 0));
    wasm._errfinish(0, 0, 0);
    throw new Error('errfinish has returned');
  }

  /** While true, the running statement ends with an error at its next safe point. */
  set isCancelled(isCancelled: boolean) {
    this.write(addresses.QueryCancelPending, Number(isCancelled));
    if (isCancelled) this.write(this.wasm._InterruptPending, 1);
  }

  private pendingNotifications(): readonly Notification[] {
    const pending = this.read(addresses.pendingNotifies);
    if (pending === 0) return [];
    const list = this.read(pending + layouts.notifyEvents);
    return Array.from({ length: this.read(list + layouts.listLength) }, (_, index) => {
      // Two lengths of 16 bits come before the two strings.
      const event = this.read(this.read(list + layouts.listElements) + 4 * index);
      const payload = event + 4 + (this.read(event) & 0xffff) + 1;
      return { channel: this.wasm.UTF8ToString(event + 4), payload: this.wasm.UTF8ToString(payload) };
    });
  }

  private setOption(name: string, value: string, source: number): void {
    this.withText(name, (setting) =>
      this.withText(value, (text) => this.wasm._SetConfigOption(setting, text, layouts.bySuperuser, source)),
    );
  }

  private recordsByName(): ReadonlyMap<string, number> {
    return new Map(
      this.settingRecords().map((record) => [this.wasm.UTF8ToString(this.read(record)).toLowerCase(), record]),
    );
  }

  private settingRecords(): readonly number[] {
    const { wasm } = this;
    return this.withMemory(new Uint32Array(8), (scan) => {
      const records: number[] = [];
      wasm._hash_seq_init(scan, this.read(addresses.guc_hashtab));
      for (let entry = wasm._hash_seq_search(scan); entry !== 0; entry = wasm._hash_seq_search(scan))
        records.push(this.read(entry + 4));
      return records;
    });
  }

  /** True for a custom setting that no configuration file has. */
  private isCustom(record: number): boolean {
    const isPlaceholder = (this.read(record + layouts.settingFlags) & layouts.placeholder) !== 0;
    return isPlaceholder && this.read(record + layouts.settingResetSource) === 0;
  }

  private read(address: number): number {
    return this.wasm.HEAPU32[address >>> 2] ?? 0;
  }

  private write(address: number, value: number): void {
    this.wasm.HEAPU32[address >>> 2] = value;
  }

  private withText<T>(text: string, use: (address: number) => T): T {
    const address = this.wasm.stringToNewUTF8(text);
    const result = use(address);
    this.wasm._free(address);
    return result;
  }

  private withMemory<T>(words: Uint32Array, use: (address: number) => T): T {
    const address = this.wasm._malloc(words.byteLength);
    this.wasm.HEAPU32.set(words, address >>> 2);
    const result = use(address);
    this.wasm._free(address);
    return result;
  }
}
