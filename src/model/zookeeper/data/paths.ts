import type { ZnodePath } from "../state.ts"

/** The node that plain clients change and watch. */
export const sharedPath: ZnodePath = "/shared"

/** The node below which they create others. */
export const parentPath: ZnodePath = "/nodes"

/** The node that only the owner of the lock has created. */
export const lockPath: ZnodePath = `${parentPath}/lock`
