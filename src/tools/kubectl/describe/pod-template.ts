import type { PodTemplateSpec } from '../../../kubernetes/api/index.ts';
import { writeContainers } from './containers.ts';
import { Description } from './description-writer.ts';
import { labelLines, writeAnnotations } from './metadata.ts';
import { spreadLines, tolerationLines } from './taints-and-spread.ts';
import { writeVolumes } from './volumes.ts';

/** Describes the template from which a controller makes pods. Kubernetes: DescribePodTemplate. */
export function writePodTemplate(out: Description, template: PodTemplateSpec | undefined): void {
  out.line(0, 'Pod Template:');
  if (!template) return out.line(1, '<unset>');
  const { metadata, spec } = template;
  const space = '  ';
  out.list(0, '  Labels', labelLines(metadata?.labels));
  if (Object.keys(metadata?.annotations ?? {}).length > 0)
    writeAnnotations(out, '  Annotations', metadata?.annotations);
  if (spec?.serviceAccountName) out.field(1, 'Service Account', spec.serviceAccountName);
  if (spec?.initContainers?.length) writeContainers(out, 'Init Containers', spec.initContainers, { space });
  writeContainers(out, 'Containers', spec?.containers, { space });
  writeVolumes(out, spec?.volumes, space);
  const spread = spreadLines(spec?.topologySpreadConstraints);
  if (spread.length > 0) out.list(0, '  Topology Spread Constraints', spread);
  if (spec?.priorityClassName) out.field(1, 'Priority Class Name', spec.priorityClassName);
  out.list(0, '  Node-Selectors', labelLines(spec?.nodeSelector));
  out.list(0, '  Tolerations', tolerationLines(spec?.tolerations));
}

/** A pod template as `describe` shows it, but with tabs instead of aligned columns, as upstream does here. */
export function templateText(template: PodTemplateSpec): string {
  let text = '';
  const out = new Description(undefined, {
    write: (more) => {
      text += more;
    },
    flush: () => text,
  });
  writePodTemplate(out, template);
  return out.toString();
}
