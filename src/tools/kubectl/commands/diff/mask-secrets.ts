import type { KubernetesObject } from '../../../../kubernetes/api/index.ts';

type WithData = KubernetesObject & { readonly data?: Readonly<Record<string, unknown>> };

/**
 * Replaces the values of Secrets by stars that only show which values differ. Kubernetes: kubectl/pkg/cmd/diff, Masker.
 */
export function maskSecrets(
  from: KubernetesObject | undefined,
  to: KubernetesObject,
): readonly [KubernetesObject | undefined, KubernetesObject] {
  if (to.kind !== 'Secret' || to.apiVersion !== 'v1') return [from, to];
  const [before, after] = [(from as WithData | undefined)?.data, (to as WithData).data];
  const mask = (data: WithData['data'], other: WithData['data'], changed: string) =>
    data === undefined
      ? {}
      : {
          data: Object.fromEntries(
            Object.entries(data).map(([key, value]) => [
              key,
              other?.[key] === undefined || other[key] === value ? '***' : changed,
            ]),
          ),
        };
  return [
    from === undefined ? undefined : { ...from, ...mask(before, after, '*** (before)') },
    { ...to, ...mask(after, before, '*** (after)') },
  ];
}
