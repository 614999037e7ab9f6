change: A test Pod without any configuration was started in the namespace `<<sandbox>>`. It crashes, but nothing uses it.
