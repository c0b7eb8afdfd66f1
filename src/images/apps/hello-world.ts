import { serverText } from '../../base/index.ts';
import type { Program } from '../../linux/kernel/index.ts';

export const helloWorld: Program = async (process) => {
  await process.print(
    serverText(
      '\nHello from Docker!\nThis message shows that your installation appears to be working correctly.\n\nThe lab pulled the image "hello-world" from its own registry, made a container\nfrom it, and ran the program that prints this text. Next, try a shell:\n $ docker run -it ubuntu bash\n\n',
    ),
  );
  return 0;
};
