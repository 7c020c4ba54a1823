// The functions that the kernel calls in TypeScript. `KernelHost` in ../instance.ts describes them.

export declare function resolve(memo: i32, bundle: i32): usize
export declare function resolveKnown(memo: i32, bundle: i32, value: u32): usize
export declare function allocate(memo: i32, bytes: usize): usize
export declare function imageOf(permutation: i32, position: i32, value: u32): u32
export declare function report(memo: i32, answer: i32, parent: i32, ordinal: i32): void
