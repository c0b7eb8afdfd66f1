import { readRuleFile } from '../../images/prometheus/rules/index.ts';
import type { Work } from '../../images/prometheus/storage/index.ts';
import { toConfigYaml } from './fields.ts';
import type { PrometheusRule } from './resources.ts';

/** The content of a rule file, and what Prometheus would say against it. */
export interface CheckedRuleFile {
  readonly yaml: string;
  readonly errors: readonly string[];
}

/** Makes the file of a PrometheusRule, and checks it as this version of Prometheus does. */
export function* makeRuleFile(rule: PrometheusRule, version: string): Work<CheckedRuleFile> {
  // Only Thanos knows this field.
  const groups = (rule.spec?.groups ?? []).map((group) => ({ ...group, partial_response_strategy: undefined }));
  const yaml = toConfigYaml({ groups });
  const { errors } = yield* readRuleFile('spec', yaml, version);
  // Positions are those of the generated file, which the user does not see.
  return { yaml, errors: errors.slice(0, 10).map((error) => error.replace(/^spec: (?:\d+:\d+: )?/, '')) };
}
