// Prometheus: model/relabel.
import type { Regex } from '../../base/index.ts';
import { type Labels, matchWhole, wholePattern, type Work } from '../storage/index.ts';
import { checked, count, listOf, struct, text } from './decode.ts';

/** One entry of relabel_configs. */
export interface RelabelRule {
  readonly action: string;
  readonly sourceLabels: readonly string[];
  readonly separator: string;
  readonly regex: Regex;
  /** The name of each group of the pattern, or ''. */
  readonly groupNames: readonly string[];
  readonly targetLabel: string;
  readonly replacement: string;
}

const withTarget = ['replace', 'lowercase', 'uppercase', 'keepequal', 'dropequal'];
const actions = [...withTarget, 'keep', 'drop', 'labelmap', 'labeldrop', 'labelkeep'];
/** Each rule can double a value, and add a label for each label. */
const valueLengthMax = 8192;
const labelsMax = 1000;

/** True for the names that a label may have. */
export function isLabelName(name: string): boolean {
  return /^[a-zA-Z_]\w*$/.test(name);
}

const fields = struct('relabel.plain', {
  source_labels: listOf('model.LabelNames', text),
  separator: text,
  regex: text,
  modulus: count,
  target_label: text,
  replacement: text,
  action: text,
});

export const relabelRules = listOf(
  '[]*relabel.Config',
  checked(fields, (given): RelabelRule => {
    const { regex = '(.*)', target_label: targetLabel = '', source_labels: sourceLabels = [] } = given;
    const action = (given.action ?? 'replace').toLowerCase();
    const wrongName = sourceLabels.find((name) => !isLabelName(name));
    if (wrongName !== undefined) throw new Error(`"${wrongName}" is not a valid label name`);
    if (action === 'hashmod')
      throw new Error("the lab's Prometheus has no action hashmod. Choose the targets with keep or drop");
    if (!actions.includes(action)) throw new Error(`unknown relabel action "${given.action}"`);
    if (withTarget.includes(action) && targetLabel === '')
      throw new Error(`relabel configuration for ${action} action requires 'target_label' value`);
    if (withTarget.includes(action) && !isLabelName(targetLabel.replace(/\$\{\w+\}|\$\w+/g, 'a')))
      throw new Error(`"${targetLabel}" is invalid 'target_label' for ${action} action`);
    if (/^label(drop|keep)$/.test(action) && Object.keys(given).some((name) => name !== 'regex' && name !== 'action'))
      throw new Error(`${action} action requires only 'regex', and no other fields`);
    const { separator = ';', replacement = '$1' } = given;
    const groups = regex.matchAll(/\\.|\[(?:\\.|[^\]\\])*\]|\((?!\?)()|\(\?P?<(\w+)>/gs);
    const groupNames = [...groups].flatMap(([, plain, name]) => plain ?? name ?? []);
    return { action, sourceLabels, separator, regex: wholePattern(regex), groupNames, targetLabel, replacement };
  }),
);

/** Applies rules to labels. Returns undefined if a rule drops them, or if they outgrow the lab's limits. */
export function* relabel(given: Labels, rules: readonly RelabelRule[]): Work<Map<string, string> | undefined> {
  const labels = new Map(given);
  const set = (name: string, value: string) => (value === '' ? labels.delete(name) : labels.set(name, value));
  for (const rule of rules) {
    const { action, regex, targetLabel } = rule;
    const value = rule.sourceLabels.map((name) => labels.get(name) ?? '').join(rule.separator);
    if (action === 'lowercase') set(targetLabel, value.toLowerCase().slice(0, valueLengthMax + 1));
    else if (action === 'uppercase') set(targetLabel, value.toUpperCase().slice(0, valueLengthMax + 1));
    else if (action.endsWith('equal')) {
      if ((value === (labels.get(targetLabel) ?? '')) !== (action === 'keepequal')) return undefined;
    } else if (action.startsWith('label')) {
      for (const [name, own] of [...labels]) {
        const match = yield* matchWhole(regex, name);
        if (action === 'labelmap' && match !== undefined) set(expand(rule.replacement, rule, name, match), own);
        if (action === (match === undefined ? 'labelkeep' : 'labeldrop')) labels.delete(name);
      }
      if (labels.size > labelsMax) return undefined;
    } else {
      const match = yield* matchWhole(regex, value);
      if (action === (match === undefined ? 'keep' : 'drop')) return undefined;
      if (action !== 'replace' || match === undefined) continue;
      const name = expand(targetLabel, rule, value, match);
      if (isLabelName(name)) set(name, expand(rule.replacement, rule, value, match));
    }
  }
  return labels;
}

/** Puts the groups of a match in place of $1, ${1} and $name. Go: regexp.Expand. */
function expand(template: string, { groupNames }: RelabelRule, value: string, match: readonly number[]): string {
  let room = valueLengthMax + 1; // the storage refuses a value of this length, and says why
  return template.replace(/\$(?:\$|\{(\w+)\}|(\w+))/g, (_, braced?: string, bare?: string) => {
    const name = braced ?? bare;
    if (name === undefined) return '$';
    const group = /^\d+$/.test(name) ? Number(name) : groupNames.indexOf(name) + 1 || -1;
    const start = match[group * 2] ?? -1;
    const part = start < 0 ? '' : value.slice(start, match[group * 2 + 1]).slice(0, room);
    room -= part.length;
    return part;
  });
}
