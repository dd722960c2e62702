replicas   = 3
storage_gb = 200
