import type { LifecycleHandler } from '../../../kubernetes/api/index.ts';
import { askHttp, collectOutput, isExempt, portNumber, type ProbeTarget, type ProbeTools } from './run-probe.ts';

/** Runs a postStart or preStop hook. Rejects if it fails. Kubernetes: kubelet/lifecycle, handlerRunner.Run. */
export async function runHook(handler: LifecycleHandler, target: ProbeTarget, tools: ProbeTools): Promise<void> {
  if (handler.sleep !== undefined) return tools.clock.sleep(handler.sleep.seconds * 1_000);
  if (isExempt(target, tools)) return;
  if (handler.exec !== undefined) {
    const output = collectOutput();
    const command = handler.exec.command ?? [];
    const exitCode = await tools.runtime.exec(target.containerId, command, {
      stdout: output.writer,
      stderr: output.writer,
      tty: false,
    });
    if (exitCode !== 0)
      throw new Error(
        `Exec lifecycle hook (${JSON.stringify(command)}) for Container "${target.container.name}" failed - error: command '${command.join(' ')}' exited with ${exitCode}: ${output.text()}, message: ${JSON.stringify(output.text())}`,
      );
    return;
  }
  if (handler.httpGet !== undefined) {
    const { port, httpHeaders = [] } = handler.httpGet;
    const get = {
      ...handler.httpGet,
      httpHeaders: [...httpHeaders, { name: 'User-Agent', value: 'kube-lifecycle/1.36' }],
    };
    await askHttp(get, portNumber(port, target.container.ports) ?? 80, target, tools);
  }
}
