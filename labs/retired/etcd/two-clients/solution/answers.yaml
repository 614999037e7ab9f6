unlocked: one
