/** Checks that each value of a workflow is of the right kind. GitHub: the template reader and workflow-v1.0.json. */
import { closest, ownValue, workflowText } from '../../../base/index.ts';

type Path = readonly (string | number)[];
type Refuse = (path: Path, message: string) => void;

/** What a value may be. With several of these, it may be any of them. */
interface Form {
  /** Tests a single value, as a string. */
  readonly scalar?: RegExp;
  readonly items?: Form;
  /** A mapping has either these keys, or keys of the user's choice with `values`. */
  readonly fields?: Readonly<Record<string, Form>>;
  readonly required?: string;
  readonly values?: Form;
  /** The words after the message for a mapping. */
  readonly advice?: string;
}

const string: Form = { scalar: /^/ };
const name: Form = { scalar: /./s };
const boolean: Form = { scalar: /^(true|false)$|\$\{\{/ };
const number: Form = { scalar: /^[\d.e+]+$|\$\{\{/ };
const expression: Form = { scalar: /^\s*\$\{\{/ };
const names: Form = { ...name, items: name };
const strings: Form = { ...expression, values: string };
const anything: Form = {};
/** A key of `groups` has several names with spaces between them. */
const fields = (groups: Readonly<Record<string, Form>>): Form => ({
  fields: Object.fromEntries(
    Object.entries(groups).flatMap(([keys, form]) => keys.split(' ').map((key) => [key, form])),
  ),
});
const orEmpty = (form: Form): Form => ({ ...form, scalar: /^$/ });

const events = `branch_protection_rule check_run check_suite create delete deployment deployment_status discussion
  discussion_comment fork gollum image_version issue_comment issues label merge_group milestone page_build project
  project_card project_column public pull_request pull_request_comment pull_request_review pull_request_review_comment
  pull_request_target push registry_package release repository_dispatch schedule status watch workflow_call
  workflow_dispatch workflow_run`.split(/\s+/);
const event: Form = { scalar: new RegExp(`^(${events.join('|')})$`) };
const input = fields({
  'description default': string,
  required: boolean,
  type: { scalar: /^(string|choice|boolean|number|environment)$/ },
  options: { items: string },
});
const trigger = orEmpty(
  fields({
    'branches branches-ignore tags tags-ignore paths paths-ignore types workflows names versions': names,
    'secrets outputs': anything,
    inputs: { values: input },
  }),
);
const on: Form = {
  ...event,
  items: event,
  ...fields({
    [events.join(' ')]: trigger,
    schedule: {
      items: { ...fields({ cron: { scalar: /^\s*\S+(\s+\S+){4}\s*$/ }, timezone: name }), required: 'cron' },
    },
  }),
};

const script: Form = {
  ...string,
  advice: ". If the command has a colon in it, write 'run: |' and put it on the next line",
};
const common = { name: string, if: string, env: strings, 'continue-on-error': boolean, 'timeout-minutes': number };
const step = fields({
  ...common,
  id: { scalar: /^[a-z_][\w-]*$/i },
  'uses shell': name,
  'working-directory': string,
  run: script,
  with: strings,
});
const container: Form = {
  ...string,
  ...fields({
    image: name,
    'options entrypoint command': string,
    env: strings,
    'ports volumes': { items: name },
    credentials: strings,
  }),
};
const combinations: Form = { ...expression, items: { ...expression, values: anything } };
const matrix: Form = {
  ...expression,
  ...fields({ 'include exclude': combinations }),
  values: { ...expression, items: anything },
};
const scopes =
  `actions artifact-metadata attestations checks code-quality contents copilot-requests deployments discussions
  drives id-token issues models packages pages pull-requests repository-projects security-events statuses
  vulnerability-alerts`.replace(/\s+/g, ' ');
const settings = {
  permissions: { scalar: /^(read|write)-all$/, ...fields({ [scopes]: { scalar: /^(read|write|none)$/ } }) },
  concurrency: { ...string, ...fields({ 'group queue': name, 'cancel-in-progress': boolean }), required: 'group' },
  defaults: fields({ run: fields({ 'shell working-directory': name }) }),
};
const job = fields({
  ...common,
  ...settings,
  needs: names,
  uses: name,
  secrets: { scalar: /^inherit$/, values: string },
  'runs-on': { ...names, ...fields({ group: name, labels: names }) },
  container,
  services: { ...expression, values: container },
  environment: { ...string, ...fields({ name: string, url: string, deployment: boolean }), required: 'name' },
  strategy: fields({ matrix, 'fail-fast': boolean, 'max-parallel': number }),
  'outputs with': strings,
  steps: { items: step },
});
const workflow = fields({ ...settings, 'name run-name description': string, on, env: strings, jobs: { values: job } });

/** Refuses each unknown key, and each value of the wrong kind. */
export function checkForms(content: unknown, refuse: Refuse): void {
  if (content !== null) check(content, workflow, [], refuse);
}

function check(value: unknown, form: Form, path: Path, refuse: Refuse): void {
  if (form === anything) return;
  const takesMapping = form.fields !== undefined || form.values !== undefined;
  if (Array.isArray(value)) {
    if (form.items === undefined) return refuse(path, 'A sequence was not expected');
    for (const [index, item] of value.entries()) check(item, form.items, [...path, index], refuse);
  } else if (typeof value === 'object' && value !== null) {
    if (!takesMapping) return refuse(path, `A mapping was not expected${form.advice ?? ''}`);
    if (form.required !== undefined && !Object.hasOwn(value, form.required))
      refuse(path, `Required property is missing: ${form.required}`);
    for (const [key, inner] of Object.entries(value)) {
      const innerForm = ownValue(form.fields ?? {}, key) ?? form.values;
      if (innerForm !== undefined) check(inner, innerForm, [...path, key], refuse);
      else refuse([...path, key], unexpected(key, Object.keys(form.fields ?? {})));
    }
  } else if (!form.scalar?.test(String(value ?? ''))) refuse(path, unexpected(String(value ?? '')));
}

function unexpected(value: string, known: readonly string[] = []): string {
  const meant = closest(value, known);
  return meant
    ? workflowText("Unexpected value '{0}'. Did you mean '{1}'?", value, meant)
    : `Unexpected value '${value}'`;
}
