import type { MessageValue } from '../../base/index.ts';
import type { CheckResult } from './lesson-check.ts';

/** The result of a check that is met. */
export const passed: CheckResult = { passed: true };

/** The result of a check whose answer has not come yet. */
export const pending: CheckResult = { passed: false, isPending: true };

/** Why a check has not passed: an English sentence with {0}, {1}, … */
export function missing(text: string, ...values: readonly MessageValue[]): CheckResult {
  return { passed: false, missing: { text, values } };
}
