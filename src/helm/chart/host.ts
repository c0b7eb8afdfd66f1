/** What charts need from the machine. `nodeChartHost` is the real one. Each method may throw. */
export interface ChartHost {
  readonly nowMs: () => number;
  /** The name of the local time zone, such as Asia/Seoul. */
  readonly timeZone: () => string;
  readonly randomBytes: (count: number) => Uint8Array;
  /** Throws a RangeError if the result is larger than bytesMax. */
  readonly gunzip: (bytes: Uint8Array, bytesMax: number) => Uint8Array;
}
