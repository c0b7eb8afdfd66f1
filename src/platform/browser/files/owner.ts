/** The id of the tab's one user, and of their group. */
export const ownerId = 1000;
