/**
 * Every reader gets a question's variants in the same order. A retry advances to the next variant, but a reload does
 * not.
 */
export const VARIANT_SEED = 1;
