// Where one build of PGlite keeps the variables of PostgreSQL that it does not export. The names are PostgreSQL's.
// The folder's README tells how to find them in another build.

/** The build refuses any other version. */
export const pgliteVersion = '0.5.8';

export const addresses = {
  session: {
    myTempNamespace: 2_777_400,
    myTempToastNamespace: 2_777_416,
    prepared_queries: 2_777_696,
    seqhashtab: 2_777_704,
    last_used_seq: 2_777_708,
    on_commits: 2_777_712,
    PortalHashTable: 2_880_748,
  },
  collate_methods_libc: 2_618_500,
  fmgr_builtins: 2_674_400,
  pendingNotifies: 2_777_608,
  before_shmem_exit_index: 2_796_768,
  shmInvalBuffer: 2_798_048,
  StatementTimeout: 2_804_116,
  TransactionTimeout: 2_804_128,
  MyBEEntry: 2_804_552,
  /** prng_seed_set follows it. */
  prng_state: 2_865_552,
  QueryCancelPending: 2_875_316,
  AuthenticatedUserId: 2_878_652,
  guc_hashtab: 2_878_720,
  all_timeouts: 2_879_648,
  /** An index in the table of functions. */
  ExecInterpExpr: 999,
} as const;

/** Offsets in the structs of PostgreSQL 18 with pointers of 32 bits, and its constants. */
export const layouts = {
  // SISeg, for the first backend
  resetState: 65_568,
  hasMessages: 65_570,
  // PGPROC and PgBackendStatus
  procPid: 44,
  statusPid: 4,
  // config_generic, whose name comes first
  settingFlags: 20,
  settingType: 24,
  settingSource: 32,
  settingResetSource: 36,
  settingExtra: 60,
  // config_bool, config_int, config_real, config_string and config_enum
  settingVariable: 92,
  /** By `settingType`. The assign hook and the show hook follow it. */
  settingCheckHook: [100, 108, 120, 100, 104],
  integerType: 1,
  integerMax: 104,
  stringType: 3,
  stringResetValue: 112,
  stringResetExtra: 116,
  /** MAX_KILOBYTES */
  kilobytesMax: 2_097_151,
  /** GUC_NO_RESET | GUC_NO_RESET_ALL */
  outsideResetAll: 0x18,
  /** GUC_CUSTOM_PLACEHOLDER */
  placeholder: 0x200,
  /** PGC_POSTMASTER */
  byPostmaster: 1,
  /** PGC_S_ARGV */
  asArgument: 4,
  /** PGC_SUSET */
  bySuperuser: 5,
  /** PGC_S_DATABASE_USER. An invalid value from this source is a warning, not an error. */
  asStoredDefault: 8,
  /** PGC_S_OVERRIDE */
  asOverride: 10,
  /** PGC_S_SESSION */
  bySession: 13,
  // FmgrBuiltin and FunctionCallInfoBaseData
  builtinBytes: 16,
  builtinName: 8,
  builtinFunction: 12,
  callArguments: 20,
  // NotificationList and List
  notifyEvents: 4,
  listLength: 4,
  listElements: 12,
  // timeout_params, and two values of TimeoutId
  timeoutBytes: 40,
  timeoutActive: 4,
  timeoutIndicator: 5,
  timeoutEnd: 24,
  statementTimeout: 3,
  transactionTimeout: 8,
  // pg_locale_struct, and musl's __locale_struct and __locale_map
  localeOfLibc: 12,
  localeCollation: 12,
  localeName: 8,
  /** HASH_ELEM | HASH_STRINGS */
  hashOfStrings: 0x18,
  hashRemove: 2,
  commitEvent: 0,
  warningLevel: 19,
  errorLevel: 21,
  randomStateBytes: 17,
} as const;
