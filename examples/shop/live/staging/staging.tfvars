replicas   = 1
storage_gb = 10
