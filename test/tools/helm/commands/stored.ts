import { gunzipSync } from 'node:zlib';
import { parseAllDocuments } from 'yaml';

/** What one helm does before another takes over, and how the cluster is then saved. */
export const firstTurns = [
  'helm install shop ./web --set replicas=0',
  'helm upgrade shop ./web -f blue.yaml --set replicas=0,directory=/tmp',
];
export const saveLine =
  'kubectl get deployment/shop configmap/shop secret/shop secret/sh.helm.release.v1.shop.v1 secret/sh.helm.release.v1.shop.v2 -o json --show-managed-fields';

/** The values with which Helm's starter chart and ours are compared. */
export const starterValues = [
  'replicaCount=1',
  'ingress.enabled=true,ingress.className=a,ingress.annotations.a=b,ingress.tls[0].secretName=s,ingress.tls[0].hosts[0]=h',
  'httpRoute.enabled=true,httpRoute.rules[0].filters[0].type=URLRewrite,httpRoute.rules[0].matches[0].path.value=/a',
  'autoscaling.enabled=true,autoscaling.targetMemoryUtilizationPercentage=70,serviceAccount.create=false,nameOverride=x',
  'fullnameOverride=y1,podLabels.a=b,podAnnotations.c=d,resources.limits.cpu=1,imagePullSecrets[0].name=s,image.tag=1.27',
  'podSecurityContext.fsGroup=1,securityContext.runAsUser=2,volumes[0].name=v,volumeMounts[0].name=v,nodeSelector.a=b',
  'tolerations[0].key=k,affinity.podAffinity.x=1,serviceAccount.name=me,serviceAccount.annotations.a=b,service.port=81',
];

/** The objects of a new chart for each of these values. */
export async function starterObjects(run: (line: string) => Promise<string>): Promise<readonly unknown[]> {
  await run('helm create mine');
  const objects = [];
  for (const [index, values] of starterValues.entries()) {
    const text = await run(`helm template ${index % 2 === 0 ? 'shop' : 'mine-2'} mine --set '${values}'`);
    objects.push(parseAllDocuments(text).map((document) => document.toJS()));
  }
  return [...objects, parseAllDocuments(await run('helm show values mine'))[0]?.toJS()];
}

interface Saved {
  readonly items: readonly { metadata: { labels?: object }; type?: string; data?: { release?: string } }[];
}

/** The type, the labels and the JSON of each release's Secret, without times. */
export function releasesIn(saved: string): readonly unknown[] {
  const timeless = (key: string, value: unknown) =>
    key.endsWith('modtime') ? undefined : /_deployed$|At$/.test(key) ? 'time' : value;
  return (JSON.parse(saved) as Saved).items.flatMap(({ metadata, type, data }) => {
    if (data?.release === undefined) return [];
    const json = gunzipSync(Buffer.from(atob(data.release), 'base64')).toString();
    return JSON.parse(JSON.stringify([type, metadata.labels, JSON.parse(json)], timeless));
  });
}
