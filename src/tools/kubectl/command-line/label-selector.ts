import { messageOf } from '../../../base/index.ts';
import { type LabelSelector, parseLabelSelector } from '../../../kubernetes/api/index.ts';

const operators: Readonly<Record<string, string>> = {
  in: 'In',
  notin: 'NotIn',
  exists: 'Exists',
  '!': 'DoesNotExist',
};

/** Parses a selector such as `app=web`. Throws with upstream's texts. Kubernetes: metav1.ParseToLabelSelector. */
export function readLabelSelector(text: string): LabelSelector {
  const matchLabels = new Map<string, string>();
  const matchExpressions = [];
  for (const { key, operator, values } of requirementsOf(text)) {
    if (operator === '=' || operator === '==') matchLabels.set(key, values[0] as string);
    else if (operator === 'gt' || operator === 'lt')
      throw new Error(`${JSON.stringify(operator)} isn't supported in label selectors`);
    else if (operator in operators)
      matchExpressions.push({
        key,
        operator: operators[operator] as string,
        ...(values.length === 0 ? {} : { values: [...values].sort() }),
      });
    else throw new Error(`${JSON.stringify(operator)} is not a valid label selector operator`);
  }
  return {
    ...(matchLabels.size === 0 ? {} : { matchLabels: Object.fromEntries(matchLabels) }),
    ...(matchExpressions.length === 0 ? {} : { matchExpressions }),
  };
}

function requirementsOf(text: string) {
  try {
    return parseLabelSelector(text).requirements;
  } catch (error) {
    throw new Error(`couldn't parse the selector string "${text}": ${messageOf(error)}`);
  }
}
