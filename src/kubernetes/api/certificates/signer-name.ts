import { atMostCharacters } from '../field-checks.ts';
import { type FieldError, invalid, required } from '../field-error.ts';
import { dns1123LabelErrors, dns1123SubdomainErrors, subdomainLengthMax } from '../names.ts';

const pathLengthMax = subdomainLengthMax + 63 + 1;
const signerNameLengthMax = subdomainLengthMax + pathLengthMax + 1;

/** Checks a name such as example.com/my-signer. Kubernetes: core validation, ValidateSignerName. */
export function validateSignerName(name: string, field: string, errors: FieldError[]): void {
  if (name === '') {
    errors.push(required(field));
    return;
  }
  const segments = name.split('/');
  const [domain = '', path = ''] = segments;
  if (segments.length !== 2) {
    errors.push(
      invalid(field, name, "must be a fully qualified domain and path of the form 'example.com/signer-name'"),
    );
    return;
  }
  atMostCharacters(subdomainLengthMax)(domain, field, errors);
  const labels = domain.split('.');
  validateLabels(labels, domain, field, dns1123LabelErrors, errors);
  if (labels.length < 2)
    errors.push(invalid(field, domain, 'should be a domain with at least two segments separated by dots'));
  validateLabels(path.split('.'), path, field, dns1123SubdomainErrors, errors);
  atMostCharacters(signerNameLengthMax)(name, field, errors);
}

/** Reports only the first invalid label. */
function validateLabels(
  labels: readonly string[],
  whole: string,
  field: string,
  rule: (label: string) => readonly string[],
  errors: FieldError[],
): void {
  for (const label of labels) {
    const problems = rule(label);
    for (const text of problems)
      errors.push(invalid(field, whole, `validating label ${JSON.stringify(label)}: ${text}`));
    if (problems.length > 0) return;
  }
}
