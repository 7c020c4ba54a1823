/** The numbers from 1 to `count`, such as the ids of all brokers. */
export const upTo = (count: number): readonly number[] => Array.from({ length: count }, (_, index) => index + 1)
