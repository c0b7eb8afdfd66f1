/** How many objects each of the driver's controllers works on at a time. */
export const driverWorkers = { concurrency: 8 };

/** What the driver asks of the lab's storage. A disk needs no making: it is empty until a pod writes to it. */
export interface DiskService {
  /** Deletes a disk with its files. */
  remove(volumeHandle: string): Promise<void>;
  /** Lets the nodes that have the disk notice its new size. */
  grow(volumeHandle: string): void;
}
