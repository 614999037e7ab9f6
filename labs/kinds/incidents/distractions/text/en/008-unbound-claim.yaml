change: A claim for a test restore names a StorageClass that does not exist. It stays `Pending`, and no Pod mounts it.
