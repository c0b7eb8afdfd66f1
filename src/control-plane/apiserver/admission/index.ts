// Differences from the original, beyond those in the manual:
// - Quotas count device claims by number and class, but not as extended resources.
// - The plugins NodeDeclaredFeatureValidator and ClusterTrustBundleAttest are missing, and so are those for PodGroups.
export { mayWriteApplications } from './application-rights/application-rights.ts';
export * from './chain.ts';
export { policyExpressionCompiler } from './policy/compile-expression.ts';
export { type AdmissionConfiguration, defaultPlugins, type PluginSources } from './default-plugins.ts';
