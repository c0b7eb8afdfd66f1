import { regexText } from '../../../kubernetes/api/index.ts';

/**
 * Says why a text can't be the name of an environment variable. Returns '' if it can. Servers allow more names.
 * Kubernetes: validation.IsEnvVarName.
 */
export function variableNameProblem(name: string): string {
  const text = regexText(
    "a valid environment variable name must consist of alphabetic characters, digits, '_', '-', or '.', and must not start with a digit",
    '[-._a-zA-Z][-._a-zA-Z0-9]*',
    'my.env-name',
    'MY_ENV.NAME',
    'MyEnvName1',
  );
  const problems = /^[-._a-zA-Z][-._a-zA-Z0-9]*$/.test(name) ? [] : [text];
  if (name === '.' || name === '..') problems.push(`must not be '${name}'`);
  else if (name.startsWith('..')) problems.push("must not start with '..'");
  return problems.join(';');
}
