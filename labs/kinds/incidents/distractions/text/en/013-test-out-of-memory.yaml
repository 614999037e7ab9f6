change: A test Pod exceeded its own small memory limit and was `OOMKilled`. Its node never ran short of memory.
