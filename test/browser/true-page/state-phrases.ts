/** The graph's own words and marks that may differ, by the column of `kubectl get` that shows the same. */
const patternsByColumn: Readonly<Record<string, readonly RegExp[]>> = {
  'READY of a workload or pod': [
    /^(READY )?\d+(\/| of )\d+( pods)?( ready|\.)?$/,
    /^Ready containers$|^\d+ ready$|^\d+ desired$|^\d+ (pods?|workloads|containers)$|^no pods$|^none now$/,
    /^\.(bad|ob-(ok|busy|half|error|warning|none|emptied|planned|sign|state))$/,
  ],
  'STATUS of a pod': [
    /^\.(ready|broken|notReady|starting|waiting|ending|done|quiet|pod|mark|status)$/,
    /^It runs$|^and is ready for requests\.$|^It has a node$|^but is not ready for requests\.$|^It has failed\.$/,
    /^Its (program|node|init containers) |^A container (cannot start|was killed) |^such as a ConfigMap or a Secret\.$/,
    /^It was deleted$|^and its program gets time to finish\.$/,
  ],
  'NODE and IP of a pod': [/^It has no node yet\.$|^no IP yet$|^Waiting$/],
  ENDPOINTS: [
    /^\.(rail|tip|unused|listed|share|ob-(idle|fine|under|requests|names))$/,
    /^(gets no requests|sends requests to|listed in DNS|so it sends it no requests\.)$/,
    /^Service \S+ has no usable endpoint for |^The EndpointSlices of Service \S+ send requests to /,
  ],
  'the list of pods': [
    /^\.(container|glyph|image-name|ip|is-hidden|several|spread|volume|ob-(card|object|workload))$/,
    /^container \S+$|^(image|volume) hidden$|^not created yet$| from its template\.$| owns Pod /,
    /^\.open-close-up$|^Show up close/,
  ],
  'COMPLETIONS and STATUS of a Job': [/^\d+\/\d+ done$|^suspended$/],
  'PORT(S) of a Service': [/^port \d+( → \?)?(\/(TCP|UDP))?$/],
  'ADDRESS of an Ingress': [/^no address$/],
  'VOLUME of a claim': [/^Cluster-scoped objects$|^pvc-[\w-]*…/],
  'the list of ReplicaSets': [/^revision \d+( → \d+)?$|^(old|new|updating|old versions)$|^\.(old|version|gen)$/],
};

/**
 * A lesson says more: that it hides something, that a Service has no endpoints, the states of containers, what a template
 * would make, and that an object has a problem. It may not say so of an object whose row is that of the solved app.
 */
const ofLessons: readonly RegExp[] = [
  /^Some lines and marks are hidden |^\.(ob-hiding|notice|hidden-faults)$/,
  /^\.(ob-)?is-\w+$|^not ready$|^container \S+( Waiting| Running| Terminated)?$/,
  /^\.(ob-why|open|problems)$|^Why\?$|^\d+ problems?$/,
  /^no pod is ready$|^\.(dead|cross|nowhere|unserved|warn)$/,
  /^\.(workload|own-count)$|^Service \S+ selects Pod |^but sends requests only to ready pods\.$/,
];

/** True for a phrase that only says in other words what `kubectl get` shows. */
export const isStatePhrase = (phrase: string, isPuzzle: boolean): boolean =>
  [...Object.values(patternsByColumn).flat(), ...(isPuzzle ? [] : ofLessons)].some((pattern) => pattern.test(phrase));
