import type { Translate } from '../../../base/index.ts';

/** What the built-in objects and the most used functions of a chart are for. */

/** The built-in objects and their fields, each after the one that it belongs to. */
export function objectWords(translate: Translate): Readonly<Record<string, string>> {
  return {
    Values: translate('The settings of the chart: `values.yaml`, changed by `-f` and `--set`.'),
    Release: translate('This installation of the chart.'),
    'Release.Name': translate('The name that was given to `helm install`.'),
    'Release.Namespace': translate('The namespace of the release.'),
    'Release.Revision': translate('1 at the install. Each upgrade and rollback adds 1.'),
    'Release.IsInstall': translate('True during an install.'),
    'Release.IsUpgrade': translate('True during an upgrade or a rollback.'),
    'Release.Service': translate('Always `Helm`.'),
    Chart: translate('The fields of `Chart.yaml`. Here they begin with a capital letter.'),
    'Chart.Name': translate('The name of the chart.'),
    'Chart.Version': translate('The version of the chart itself.'),
    'Chart.AppVersion': translate('The version of the app in the chart.'),
    Files: translate('The other files of the chart, outside `templates`.'),
    'Files.Get': translate('The text of a file.'),
    'Files.Glob': translate('The files whose paths match a pattern.'),
    'Files.Lines': translate('The lines of a file.'),
    'Files.AsConfig': translate('The files as the data of a ConfigMap.'),
    'Files.AsSecrets': translate('The files as the data of a Secret.'),
    Capabilities: translate('What the cluster can do.'),
    'Capabilities.KubeVersion': translate('The version of Kubernetes.'),
    'Capabilities.KubeVersion.Version': '',
    'Capabilities.KubeVersion.Major': '',
    'Capabilities.KubeVersion.Minor': '',
    'Capabilities.APIVersions': translate('The versions and kinds that the cluster serves.'),
    'Capabilities.APIVersions.Has': '',
    Template: translate('The template that is being rendered.'),
    'Template.Name': '',
    'Template.BasePath': '',
    Subcharts: translate('The built-in objects of each subchart.'),
  };
}

/** For a keyword or a function: an example, and what it does. */
export function functionWords(
  translate: Translate,
): Readonly<Record<string, readonly [example: string, words: string]>> {
  const compares = translate('Compares two values. The name of the function comes first.');
  const combines = translate('Combines conditions. The name of the function comes first.');
  return {
    if: ['if .Values.enabled', translate('Writes its block unless the value is false, 0 or empty.')],
    else: ['else', translate('Begins the block for the other case.')],
    end: ['end', translate('Ends a block.')],
    with: ['with .Values.image', translate('Like `if`, but in its block `.` is this value. `$` is still the top.')],
    range: ['range .Values.ports', translate('Writes its block for each item. There, `.` is the item.')],
    define: ['define "web.labels"', translate('Gives its block a name, for `include`.')],
    template: ['template "web.labels" .', translate('Writes a named template. Unlike `include`, it cannot be piped.')],
    include: ['include "web.labels" . | nindent 4', translate('The text of a named template.')],
    tpl: ['tpl .Values.text .', translate('Renders a string as a template.')],
    default: ['.Values.tag | default "latest"', translate('Returns the first value if the second is empty.')],
    required: ['required "set a host" .Values.host', translate('Stops with the message if the value is missing.')],
    fail: ['fail "set a host"', translate('Stops with the message.')],
    quote: ['.Values.port | quote', translate('Adds double quotes, so that YAML reads a string.')],
    toYaml: ['toYaml .Values.resources | nindent 12', translate('Writes a value as YAML.')],
    toJson: ['toJson .Values.settings', translate('Writes a value as JSON.')],
    indent: ['.Values.text | indent 4', translate('Puts spaces before each line.')],
    nindent: ['.Values.text | nindent 4', translate('Begins a new line, and puts spaces before each line.')],
    printf: ['printf "%s-%s" .Release.Name "db"', translate('Formats values into a string.')],
    trunc: ['.Release.Name | trunc 63', translate('Truncates a string to this length.')],
    trimSuffix: ['.Release.Name | trimSuffix "-"', translate('Removes this suffix from a string.')],
    replace: ['.Chart.Version | replace "+" "_"', translate('Replaces the first string with the second.')],
    contains: ['contains "web" .Release.Name', translate('True if the second string contains the first.')],
    b64enc: [
      '.Values.password | b64enc',
      translate('Encodes a string in base64, for the data of a Secret. This is not encryption.'),
    ],
    sha256sum: [
      'toYaml .Values.settings | sha256sum',
      translate('A checksum. In an annotation of pods, it starts a rollout after each change.'),
    ],
    lookup: [
      'lookup "v1" "Secret" .Release.Namespace "db"',
      translate('Reads an object of the cluster. In the editor it finds nothing.'),
    ],
    index: ['index .Values "my-key"', translate('An item of a list, or a field whose name has a dash or a dot.')],
    list: ['list 80 443', translate('Makes a list.')],
    dict: ['dict "name" "web" "top" $', translate('Makes a map from keys and values.')],
    ...Object.fromEntries(
      ['eq', 'ne', 'lt', 'le', 'gt', 'ge'].map((name) => [name, [`if ${name} .Values.a .Values.b`, compares]]),
    ),
    ...Object.fromEntries(['and', 'or'].map((name) => [name, [`if ${name} .Values.a .Values.b`, combines]])),
    not: ['if not .Values.enabled', translate('Negates a condition.')],
    len: ['len .Values.ports', translate('The length of a list, a map or a string.')],
    print: ['print .Release.Name "-db"', translate('Joins values into one string.')],
  };
}
