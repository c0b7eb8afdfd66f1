export type { DescribeContext } from './describe/context.ts';
export { describeObject } from './describe/describe-object.ts';
export { buildKustomization } from './kustomize/build.ts';
export { objectHeadType } from './manifests/object-head.ts';
export { withLastApplied } from './resources/last-applied.ts';
export { type ClientConfig, readContextConfig } from './config/client-config.ts';
export { createHttpClient } from '../shared/node/http-client.ts';
export { discover } from './server/discovery.ts';

// The built-in docker is made of the same parts.
export * as flag from '../shared/flag.ts';
export type { Flag, Flags, FlagValues } from '../shared/flag.ts';
export { FlagError, parseFlags } from '../shared/parse-flags.ts';
export { loadKubeconfig } from '../shared/kubeconfig/load-kubeconfig.ts';
export * from '../shared/machine.ts';
export { nearNameHint, UserFiles } from '../shared/user-files.ts';
export { createNodeMachine, toByteStream } from '../shared/node/node-machine.ts';
export { TabWriter } from '../../formats/tab-writer.ts';
export { createTarParser, createTarReader, tarEnd, type TarEntry, writeEntry } from '../../formats/tar.ts';

// So is helm, which also talks to the cluster as kubectl does.
export { type GlobalValues, globalFlags } from './command-line/global-flags.ts';
export { takeOverFields } from './commands/apply/server-side.ts';
export { acceptTable, toTable } from './commands/get/print-tables.ts';
export { CommandError, textInside } from './errors.ts';
export { createKubectl, type Kubectl } from './kubectl.ts';
export { createLocalTimes } from './printers/local-times.ts';
export { TablePrinter } from './printers/table.ts';
export { patchSchemaOf } from './resources/patch-schema.ts';
export * from './server/write-objects.ts';
export { pathOf } from './server/mapping.ts';
