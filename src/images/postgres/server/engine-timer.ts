// PostgreSQL ends a slow statement with a signal, but no signal reaches WebAssembly while it runs. So this looks at
// PostgreSQL's deadlines wherever a statement passes by: at the clock, at files, in expressions, and in PL/pgSQL.
import type { WasmModule } from './engine-internals.ts';
import { addresses, layouts } from './pglite-addresses.ts';

type Call = (...args: number[]) => number;

/** What the module imports. Libraries, such as PL/pgSQL, link to the same objects. */
export interface WasmImports {
  readonly env: Record<string, Call> & { readonly __indirect_function_table: FunctionTable };
  readonly 'GOT.mem': { readonly InterruptPending: { value: number } };
}

interface FunctionTable {
  get(index: number): Call;
  set(index: number, call: Call): void;
}

const postgresEpochMs = Date.UTC(2000, 0, 1);
/** In a loop, the clock is read only at every so many rounds. */
const roundsPerCheck = 256;
/** The imports that a statement calls while it sleeps, or while it fills a temporary file. */
const watchedImports: readonly string[] = ['emscripten_date_now', 'clock_time_get', 'fd_pwrite'];

/** Makes `statement_timeout` and `transaction_timeout` cancel the running statement of one backend. */
export class StatementTimer {
  /** False while the lab's own SQL runs. */
  isOn = false;
  /** True once `transaction_timeout` has cancelled a statement. The caller resets it. */
  hasEndedTransaction = false;
  private imports: WasmImports | undefined;
  private backend: { readonly wasm: WasmModule; readonly setPolling: (isPolling: boolean) => void } | undefined;
  /** PostgreSQL's own clock. */
  private nowMs: Call = () => 0;
  private isPolling = false;
  private rounds = 0;
  /** Each deadline cancels only once, because PL/pgSQL may catch the error. */
  private readonly passed = new Map<number, number>();

  /** Call this before the module is instantiated. */
  intercept(imports: WasmImports): void {
    const { env } = imports;
    this.imports = imports;
    this.nowMs = env['emscripten_date_now'] as Call;
    for (const name of watchedImports) {
      const original = env[name] as Call;
      const watched: Call = (...args) => {
        this.check();
        return original(...args);
      };
      env[name] = Object.assign(watched, original);
    }
    // The timer's signal would come between two statements, and might end the only session.
    env['_setitimer_js'] = () => 0;
  }

  /** Call this when the backend has started, before it has loaded a library. */
  attach(wasm: WasmModule): void {
    const { env, 'GOT.mem': variables } = this.imports as WasmImports;
    const table = env.__indirect_function_table;
    const evaluate = table.get(addresses.ExecInterpExpr);
    const evaluateAndCheck = table.get(
      wasm.addFunction((state, context, isNull) => {
        this.countRound();
        return evaluate(state, context, isNull);
      }, 'iiii'),
    );
    // A library calls ProcessInterrupts in its loops if it finds InterruptPending set. So it is shown a flag that is.
    const alwaysSet = wasm._malloc(4);
    wasm.HEAPU32[alwaysSet >>> 2] = 1;
    env['ProcessInterrupts'] = () => {
      this.countRound();
      return wasm.HEAPU32[wasm._InterruptPending >>> 2] === 0 ? 0 : wasm._ProcessInterrupts();
    };

    const setPolling = (isPolling: boolean): void => {
      table.set(addresses.ExecInterpExpr, isPolling ? evaluateAndCheck : evaluate);
      variables.InterruptPending.value = isPolling ? alwaysSet : wasm._InterruptPending;
    };
    this.backend = { wasm, setPolling };
  }

  /** How long the open transaction may still last. Undefined without `transaction_timeout`. */
  get transactionLeftMs(): number | undefined {
    const deadlineMs = this.deadlineMs(layouts.transactionTimeout);
    return deadlineMs === undefined ? undefined : Math.max(1, deadlineMs - this.nowMs());
  }

  /** Cancels the statement if its time is over. PostgreSQL reads the clock when it sets a deadline, and so calls this. */
  check(): void {
    if (this.backend === undefined || !this.isOn) return;
    const { wasm, setPolling } = this.backend;
    const { HEAPU8, HEAPU32 } = wasm;
    const hasTimeout =
      HEAPU32[addresses.StatementTimeout >>> 2] !== 0 || HEAPU32[addresses.TransactionTimeout >>> 2] !== 0;
    if (hasTimeout !== this.isPolling) setPolling(hasTimeout);
    this.isPolling = hasTimeout;
    if (!hasTimeout) return;

    for (const id of [layouts.statementTimeout, layouts.transactionTimeout]) {
      const deadlineMs = this.deadlineMs(id);
      if (deadlineMs === undefined || this.nowMs() < deadlineMs || this.passed.get(id) === deadlineMs) continue;
      this.passed.set(id, deadlineMs);
      this.hasEndedTransaction ||= id === layouts.transactionTimeout;
      // PostgreSQL: handle_sig_alarm, StatementCancelHandler
      HEAPU8[timeoutAt(id) + layouts.timeoutIndicator] = 1;
      HEAPU32[addresses.QueryCancelPending >>> 2] = 1;
      HEAPU32[wasm._InterruptPending >>> 2] = 1;
      HEAPU32[(HEAPU32[wasm._MyLatch >>> 2] ?? 0) >>> 2] = 1; // SetLatch, which wakes pg_sleep
    }
  }

  private countRound(): void {
    this.rounds = (this.rounds + 1) % roundsPerCheck;
    if (this.rounds === 0) this.check();
  }

  private deadlineMs(id: number): number | undefined {
    const heap = this.backend?.wasm.HEAPU8;
    if (!heap?.[timeoutAt(id) + layouts.timeoutActive]) return undefined;
    const microseconds = new DataView(heap.buffer).getBigInt64(timeoutAt(id) + layouts.timeoutEnd, true);
    return Number(microseconds) / 1000 + postgresEpochMs;
  }
}

const timeoutAt = (id: number): number => addresses.all_timeouts + id * layouts.timeoutBytes;
