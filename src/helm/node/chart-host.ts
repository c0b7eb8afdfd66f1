import { randomBytes } from 'node:crypto';
import { gunzipSync } from 'node:zlib';
import { realClock } from '../../world/real/index.ts';
import type { ChartHost } from '../chart/host.ts';

/** This machine's clock, random numbers and cryptography. It reads no file and opens no connection. */
export const nodeChartHost: ChartHost = {
  nowMs: () => realClock.nowMs(),
  timeZone: () => Intl.DateTimeFormat().resolvedOptions().timeZone,
  randomBytes,
  gunzip: (bytes, maxOutputLength) => gunzipSync(bytes, { maxOutputLength }),
};
