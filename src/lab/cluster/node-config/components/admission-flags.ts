import { serverText } from '../../../../base/index.ts';
import { words } from '../../../../linux/lib/index.ts';
import { itemsOf } from './flags.ts';
import { log, type Run } from './run.ts';

/** The lab's own plugins, such as ApplicationRights, are not among them, so no flag can name one. */
const implemented = words(`CertificateApproval CertificateSigning CertificateSubjectRestriction DefaultIngressClass
  DefaultStorageClass DefaultTolerationSeconds LimitRanger MutatingAdmissionPolicy MutatingAdmissionWebhook
  NamespaceLifecycle NodeRestriction PersistentVolumeClaimResize PodResizeValidator PodSecurity PodTopologyLabels Priority
  ResourceQuota RuntimeClass ServiceAccount StorageObjectInUseProtection TaintNodesByCondition ValidatingAdmissionPolicy
  ValidatingAdmissionWebhook`);
const absent =
  words(`AlwaysAdmit AlwaysDeny AlwaysPullImages ClusterTrustBundleAttest DenyServiceExternalIPs EventRateLimit
  ExtendedResourceToleration ImagePolicyWebhook LimitPodHardAntiAffinityTopology NamespaceAutoProvision NamespaceExists
  OwnerReferencesPermissionEnforcement PodNodeSelector PodTolerationRestriction`);

/** The admission plugins that the flags turn on or off. */
export async function readPluginSwitches(run: Run): Promise<ReadonlyMap<string, boolean>> {
  const read = (flag: string) => {
    const names = [...new Set(itemsOf(run.flags.get(flag)))];
    const unknown = names.find((name) => !implemented.includes(name) && !absent.includes(name));
    if (unknown !== undefined) throw new Error(`${flag} plugin ${JSON.stringify(unknown)} is unknown`);
    return names;
  };
  const [enabled, disabled] = [read('enable-admission-plugins'), read('disable-admission-plugins')];
  const both = enabled.filter((name) => disabled.includes(name)).sort();
  if (both.length > 0)
    throw new Error(`[${both.join(' ')}] in enable-admission-plugins and disable-admission-plugins overlapped`);
  for (const name of enabled)
    if (absent.includes(name))
      await log(run, 'W', serverText('the admission plugin {0} has no effect in the lab', name));
  // NodeRestriction is on only because kubeadm's manifest names it.
  return new Map(['NodeRestriction', ...enabled, ...disabled].map((name) => [name, enabled.includes(name)]));
}
