/** What helm says before it installs a chart into a Drydock lab. Other clusters get none of this. */
import { addOnAdvice, findAddOn, imagesInObject } from '../../../base/index.ts';
import { findEngine, findLabAccess, readJsonAnswer } from '../../docker/index.ts';
import { isDrydockLab, type Kubectl } from '../../kubectl/index.ts';
import type { Dependency } from '../chart/chart.ts';
import type { Hook, Manifest } from '../chart/manifests.ts';
import { fail } from '../errors.ts';
import type { Manner } from '../release/release.ts';

/** A rendered chart, as far as the checks need it. */
export interface RenderedObjects {
  readonly manifests: readonly Manifest[];
  readonly hooks: readonly Hook[];
  readonly chart?: { readonly metadata: { readonly dependencies?: readonly Dependency[] } };
}

/** The lab's engine answers in milliseconds. A warning is not worth a longer wait. */
const answerMsMax = 5000;
const imagesAskedMax = 100;

/** Tests run only with `helm test`. */
const installedOf = ({ manifests, hooks }: RenderedObjects): readonly Manifest[] => [
  ...manifests,
  ...hooks.filter(({ events }) => events.some((event) => event !== 'test')),
];

/** Refuses a well-known add-on, and warns of other images that can't run. A dry run only warns. */
export async function checkForLab(
  cluster: Kubectl,
  rendered: RenderedObjects,
  { isDryRun, waits }: Pick<Manner, 'isDryRun' | 'waits'>,
): Promise<void> {
  if (!isDryRun) await refuseAddOn(cluster, rendered);
  await warnOfImages(cluster, rendered, waits && !isDryRun);
}

/** Rejects if the chart is or contains a well-known add-on, and says how to go on without it. */
export async function refuseAddOn(cluster: Kubectl, rendered: RenderedObjects): Promise<void> {
  const found = findAddOn(installedOf(rendered));
  if (found === undefined || !(await isDrydockLab(cluster))) return;
  const subchart = /^[^/]+\/charts\/([^/]+)\//.exec(found.source)?.[1];
  const condition = rendered.chart?.metadata.dependencies?.find(({ name }) => name === subchart)?.condition;
  const wayOut = condition ? `add: --set ${condition.split(',')[0]?.trim()}=false` : 'switch it off, or remove it.';
  const more = subchart === undefined ? '' : `\nTo install the rest without the subchart ${subchart}, ${wayOut}`;
  fail(
    `this chart installs ${found.addOn.name}, which this lab can't run. Nothing was changed`,
    addOnAdvice(found.addOn) + more,
  );
}

/** Names the chart's images that the lab does not have. `waits`: helm will wait for the pods. */
async function warnOfImages(cluster: Kubectl, rendered: RenderedObjects, waits: boolean): Promise<void> {
  const imagesOf = (manifests: readonly Manifest[]) => manifests.flatMap(({ object }) => imagesInObject(object));
  const images = [...new Set(imagesOf(installedOf(rendered)))].slice(0, imagesAskedMax);
  if (cluster.config.isLab !== true || images.length === 0) return;
  // Only an administrator reaches the engine. Others install without the warning.
  const missing = await missingImages(cluster, images).catch((): readonly string[] => []);
  if (missing.length === 0) return;
  const inHooks = imagesOf(installedOf({ manifests: [], hooks: rendered.hooks }));
  const willWait = waits || missing.some((image) => inHooks.includes(image));
  await cluster.tell(
    [
      "WARNING: This lab can't run these images of the chart, because its registry does not have them:",
      ...missing.map((image) => `  ${image}`),
      "Check their names, or push your own with 'docker push'. For other images, use a real cluster.",
      ...(willWait ? ['Helm may wait for their pods until --timeout. Ctrl-C stops it.'] : []),
    ].join('\n'),
  );
}

async function missingImages({ machine, config }: Kubectl, images: readonly string[]): Promise<readonly string[]> {
  if ((await findLabAccess(machine)).apiServer.url !== config.server.url) return []; // --kubeconfig names another lab
  const client = machine.connect(await findEngine(machine));
  try {
    const missing: string[] = [];
    for (const image of images) {
      const path = `/drydock/registry/${encodeURIComponent(image)}`;
      const answer = await client.send({ method: 'GET', path, headers: {}, timeoutMs: answerMsMax });
      const { exists } = await readJsonAnswer<{ readonly exists?: boolean }>(answer);
      if (exists === false) missing.push(image);
    }
    return missing;
  } finally {
    client.dispose();
  }
}
