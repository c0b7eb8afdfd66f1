/** Not `tar`, `find` or `sort`: with `.exe`, these name other programs of Windows. */
const toolOnWindows =
  /^(kubectl|k|docker|docker-compose|helm|etcdctl|drydock|minikube|kind|podman|curl|ssh|scp)(?:\.exe)?$/i;

/** The plain name of a built-in tool that is spelled as on Windows, such as `Kubectl.exe`. Other names stay as they are. */
export const plainToolName = (name: string): string => toolOnWindows.exec(name)?.[1]?.toLowerCase() ?? name;

/** A command line whose first word is `plainToolName`. */
export const withPlainToolName = (line: string): string => line.replace(/\S+/, plainToolName);
