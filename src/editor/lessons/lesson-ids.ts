/**
 * Teachers' lessons have their own id space. A lesson's name is the `id` of its lesson.yaml, and never has a dot. It is
 * the id of a course lesson or an exercise, and a teacher's lesson gets a prefix.
 */
const teacherPrefix = 'teacher.';
const coursePrefix = 'course.';
/** An id is also the value of a label. */
const idLengthMax = 63;

/** In the course since teachers can write lessons, so no teacher had these names. Never add to this list. */
const firstCourseNames: ReadonlySet<string> = new Set(
  `access admission api-rest autoscaling behind-the-scenes cluster-tour configuration daemonset desired-state
  docker-build docker-push etcd-backup etcd-keys expose first-app frozen-cluster gitops half-a-release
  heal-and-scale ingress jobs kube-proxy labels locked-out manifest many-containers monitoring namespaces
  network-policy no-room node-down object-model one-in-four pod-network pods probes quiet-shop quorum raft
  rbac real-clusters requests restless rollout scheduler service-types statefulset volumes web-service
  why-containers wrong-address`.split(/\s+/),
);

/** Joined the course while it shared its ids with teachers, which ended after 0.5. Never add to this list. */
const laterCourseNames: ReadonlySet<string> = new Set(
  `build-cluster debugging docker-build-python docker-compose dockerfile gateway-api helm join-node kustomize
  operators project-1 project-2 project-3 project-4 project-5 project-6 project-7 project-8
  release-strategies security-context sidecars static-pods web-service-python`.split(/\s+/),
);

/** The id of a teacher's lesson. Names that leave no room for the prefix are reserved for teachers, and get none. */
export const teacherLessonId = (name: string): string =>
  teacherPrefix.length + name.length > idLengthMax ? name : teacherPrefix + name;

/** True for the id of a teacher's lesson, unless its name is too long for the prefix. */
export const isTeachersLesson = (id: string): boolean => id.startsWith(teacherPrefix);

/** The name in a lesson's id or reference. */
export const lessonNameOf = (id: string): string => id.slice(id.indexOf('.') + 1);

/** Whose lesson this name can have meant up to 0.5. Not for the name of an exercise. */
export function formerOwnerOf(name: string): 'course' | 'teacher' | 'either' {
  if (firstCourseNames.has(name)) return 'course';
  return laterCourseNames.has(name) ? 'either' : 'teacher';
}

/** A command's argument that means this lesson in every workspace. Our own links have to use it. */
export const lessonReferenceOf = (id: string): string =>
  id.includes('.') || firstCourseNames.has(id) ? id : coursePrefix + id;

/** The id that a command's argument means. A bare name prefers the teacher's lesson, whose links may be older than ours. */
export function resolveLessonReference(reference: string, exists: (id: string) => boolean): string {
  if (reference.startsWith(coursePrefix)) return lessonNameOf(reference);
  const id = teacherLessonId(reference);
  return exists(id) && !firstCourseNames.has(reference) ? id : reference;
}
