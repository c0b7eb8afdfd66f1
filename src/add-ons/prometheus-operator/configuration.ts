// Generates the files of one Prometheus. An invalid monitor or rule is left out, so that it cannot stop the others.
import { encodeText, messageOf } from '../../base/index.ts';
import { readYaml } from '../../formats/index.ts';
import { words } from '../../linux/lib/index.ts';
import { readConfig, ruleFilesMax, yamlLengthMax } from '../../images/prometheus/config/index.ts';
import type { Work } from '../../images/prometheus/storage/index.ts';
import type { ClusterCache } from './cluster-cache.ts';
import { pickFields, toConfigYaml, toSnakeCase } from './fields.ts';
import type { Reporter } from './reporter.ts';
import {
  type Monitor,
  podMonitors,
  type PrometheusRule,
  prometheusRules,
  type Server,
  serviceMonitors,
} from './resources.ts';
import { type CheckedRuleFile, makeRuleFile } from './rule-files.ts';
import { type Credentials, makeScrapeJobs, monitorFieldsWithoutEffect } from './scrape-jobs.ts';
import { configFileName, configFolder, rulesFolder, versionOf } from './stateful-set.ts';

/** The contents of files, by name. */
export type Files = Record<string, string>;

const globalFields = words('scrapeInterval scrapeTimeout evaluationInterval sampleLimit');
/** A Secret or ConfigMap holds 1 MiB. */
const ruleBytesMax = 1000 * 1024;
const credentialBytesMax = 512 * 1024;

/** The fields of a Prometheus that decide its files. */
export const configurationFields: readonly string[] = [
  ...globalFields,
  ...words(`externalLabels additionalScrapeConfigs ignoreNamespaceSelectors ruleSelector ruleNamespaceSelector
    serviceMonitorSelector serviceMonitorNamespaceSelector podMonitorSelector podMonitorNamespaceSelector`),
];

/** Generates files, and remembers what it has checked, because parsing is most of the operator's work. */
export class ConfigGenerator {
  private readonly cache: ClusterCache;
  private readonly reporter: Reporter;
  private readonly validConfigs = new WeakMap<Monitor, string>();
  private readonly checkedRules = new WeakMap<PrometheusRule, CheckedRuleFile & { readonly version: string }>();

  constructor(cache: ClusterCache, reporter: Reporter) {
    this.cache = cache;
    this.reporter = reporter;
  }

  /** The configuration file and the credentials that it names. Throws if the Prometheus itself is invalid. */
  *configFiles(prometheus: Server): Work<Files> {
    const head = configHead(prometheus);
    let yaml = head + this.additionalJobs(prometheus);
    yield* readConfig(yaml);
    let files: Files = {};
    for (const monitor of [
      ...this.cache.select(prometheus, 'serviceMonitor', serviceMonitors),
      ...this.cache.select(prometheus, 'podMonitor', podMonitors),
    ]) {
      yield;
      try {
        const withOwn = { ...files };
        const jobs = listYaml(makeScrapeJobs(monitor, prometheus, this.credentials(monitor, withOwn)));
        if (
          yaml.length + jobs.length > yamlLengthMax ||
          byteCount(Object.values(withOwn).join('')) > credentialBytesMax
        )
          throw new Error("the configuration would become too large for the lab's Prometheus");
        if (this.validConfigs.get(monitor) !== head + jobs) yield* readConfig(head + jobs);
        this.validConfigs.set(monitor, head + jobs);
        this.reporter.noteWithoutEffect(monitor, monitorFieldsWithoutEffect(monitor));
        yaml += jobs;
        files = withOwn;
      } catch (error) {
        this.reporter.reject(monitor, messageOf(error));
      }
    }
    return { ...files, [configFileName]: yaml };
  }

  /** One file for each selected PrometheusRule. */
  *ruleFiles(prometheus: Server): Work<Files> {
    const version = versionOf(prometheus);
    const files: Files = {};
    let roomBytes = ruleBytesMax;
    for (const rule of this.cache.select(prometheus, 'rule', prometheusRules)) {
      yield;
      try {
        const known = this.checkedRules.get(rule);
        const { yaml, errors } = known?.version === version ? known : yield* makeRuleFile(rule, version);
        this.checkedRules.set(rule, { yaml, errors, version });
        if (errors.length > 0) throw new Error(errors.join('; '));
        if (Object.keys(files).length >= ruleFilesMax || byteCount(yaml) > roomBytes)
          throw new Error(`the lab's Prometheus loads at most ${ruleFilesMax} PrometheusRules, with 1 MB in all`);
        const { namespace, name, uid } = rule.metadata;
        files[`${namespace}-${name.slice(0, 140)}-${uid}.yaml`] = yaml;
        roomBytes -= byteCount(yaml);
      } catch (error) {
        this.reporter.reject(rule, messageOf(error));
      }
    }
    return files;
  }

  private additionalJobs({ metadata, spec }: Server): string {
    const jobs = readYaml(this.cache.readKey(metadata.namespace, { secret: spec.additionalScrapeConfigs }) ?? '') ?? [];
    if (!Array.isArray(jobs)) throw new Error('additionalScrapeConfigs must be a list of scrape configurations');
    return listYaml(jobs);
  }

  private credentials({ metadata }: Monitor, files: Files): Credentials {
    const read: Credentials['read'] = (source) => source && this.cache.readKey(metadata.namespace, source);
    let count = 0;
    return {
      read,
      mount(source) {
        const content = read(source);
        if (content === undefined) return undefined;
        const name = `credential-${metadata.uid}-${count++}`;
        files[name] = content;
        return `${configFolder}/${name}`;
      },
    };
  }
}

/** The configuration file up to its first job. */
function configHead({ metadata, spec }: Server): string {
  const global = {
    scrape_interval: '30s',
    evaluation_interval: '30s',
    ...toSnakeCase(pickFields(spec, globalFields)),
    external_labels: { prometheus: `${metadata.namespace}/${metadata.name}`, ...spec.externalLabels },
  };
  return `${toConfigYaml({ global, rule_files: [`${rulesFolder}/*.yaml`] })}scrape_configs:\n`;
}

const listYaml = (items: readonly unknown[]): string => (items.length === 0 ? '' : toConfigYaml(items));
const byteCount = (content: string): number => encodeText(content).length;
