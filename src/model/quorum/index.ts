export { isHierarchicalQuorum, type QuorumShare, type WeightedVoter } from "./hierarchical.ts"
export { isQuorum, majority, overlap, tolerated } from "./majority.ts"
