causes: { worker-1: { cause: full }, worker-2: { cause: stranger }, worker-3: { cause: untracked } }
