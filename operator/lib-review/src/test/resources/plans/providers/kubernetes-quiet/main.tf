
resource "kubernetes_stateful_set_v1" "shrunk" {
  metadata {
    name      = "shrunk"
    namespace = "shop"
  }
  spec {
    service_name = "db"
    replicas     = 1
    persistent_volume_claim_retention_policy { when_scaled = "Delete" }
    selector { match_labels = { app = "db" } }
    template {
      metadata { labels = { app = "db" } }
      spec {
        container {
          name  = "db"
          image = "postgres:17"
        }
      }
    }
  }
}

resource "kubernetes_stateful_set_v1" "grown" {
  metadata {
    name      = "grown"
    namespace = "shop"
  }
  spec {
    service_name = "db"
    replicas     = 5
    persistent_volume_claim_retention_policy { when_scaled = "Delete" }
    selector { match_labels = { app = "db" } }
    template {
      metadata { labels = { app = "db" } }
      spec {
        container {
          name  = "db"
          image = "postgres:17"
        }
      }
    }
  }
}

resource "kubernetes_stateful_set_v1" "retained" {
  metadata {
    name      = "retained"
    namespace = "shop"
  }
  spec {
    service_name = "db"
    replicas     = 1
    persistent_volume_claim_retention_policy { when_scaled = "Retain" }
    selector { match_labels = { app = "db" } }
    template {
      metadata { labels = { app = "db" } }
      spec {
        container {
          name  = "db"
          image = "postgres:17"
        }
      }
    }
  }
}

resource "kubernetes_stateful_set_v1" "at_once" {
  metadata {
    name      = "at-once"
    namespace = "shop"
  }
  spec {
    service_name = "db"
    replicas     = 1
    persistent_volume_claim_retention_policy { when_scaled = "Delete" }
    selector { match_labels = { app = "db" } }
    template {
      metadata { labels = { app = "db" } }
      spec {
        container {
          name  = "db"
          image = "postgres:17"
        }
      }
    }
  }
}

resource "kubernetes_job_v1" "wipe" {
  metadata {
    name      = "wipe"
    namespace = "shop"
  }
  spec {
    template {
      metadata {}
      spec {
        container {
          name    = "it"
          image   = "tools:1"
          command = ["rm"]
          args    = ["-rf", "/data"]
        }
      }
    }
  }
}

resource "kubernetes_job_v1" "mounts" {
  metadata {
    name      = "mounts"
    namespace = "shop"
  }
  spec {
    template {
      metadata {}
      spec {
        container {
          name    = "it"
          image   = "tools:1"
          command = ["/tidy"]
        }
        volume {
          name = "data"
          persistent_volume_claim { claim_name = "orders" }
        }
      }
    }
  }
}

resource "kubernetes_job_v1" "migrate" {
  metadata {
    name      = "migrate"
    namespace = "shop"
  }
  spec {
    template {
      metadata {}
      spec {
        container {
          name    = "it"
          image   = "tools:1"
          command = ["sh", "-c", "migrate up && rm -rf /tmp/work"]
        }
      }
    }
  }
}

resource "kubernetes_cluster_role_v1" "reaper" {
  metadata {
    name = "reaper"
  }
  rule {
    api_groups = [""]
    resources  = ["namespaces"]
    verbs      = ["list", "delete"]
  }
}

resource "kubernetes_cluster_role_v1" "restarts" {
  metadata {
    name = "restarts"
  }
  rule {
    api_groups = [""]
    resources  = ["namespaces"]
    verbs      = ["list"]
  }
  rule {
    api_groups = [""]
    resources  = ["pods"]
    verbs      = ["delete"]
  }
}

resource "kubernetes_network_policy_v1" "opened" {
  metadata {
    name      = "opened"
    namespace = "shop"
  }
  spec {
    pod_selector {}
    policy_types = ["Ingress"]
    ingress {
      ports {
        port     = "5432"
        protocol = "TCP"
      }
      from {
        pod_selector { match_labels = { app = "web" } }
      }
    }
    ingress {}
  }
}

resource "kubernetes_network_policy_v1" "world" {
  metadata {
    name      = "world"
    namespace = "shop"
  }
  spec {
    pod_selector {}
    policy_types = ["Ingress"]
    ingress {
      ports {
        port     = "5432"
        protocol = "TCP"
      }
      from {
        ip_block { cidr = "0.0.0.0/0" }
      }
    }
  }
}

resource "kubernetes_network_policy_v1" "web" {
  metadata {
    name      = "web"
    namespace = "shop"
  }
  spec {
    pod_selector {}
    policy_types = ["Ingress"]
    ingress {
      ports {
        port     = "5432"
        protocol = "TCP"
      }
      from {
        pod_selector { match_labels = { app = "web" } }
      }
    }
  }
}

resource "kubernetes_network_policy_v1" "nobody" {
  metadata {
    name      = "nobody"
    namespace = "shop"
  }
  spec {
    pod_selector {}
    policy_types = ["Ingress"]
  }
}

resource "kubernetes_network_policy_v1" "neighbours" {
  metadata {
    name      = "neighbours"
    namespace = "shop"
  }
  spec {
    pod_selector {}
    policy_types = ["Ingress"]
    ingress {
      from {
        pod_selector {}
      }
    }
  }
}

resource "kubernetes_namespace_v1" "loosened" {
  metadata {
    name   = "loosened"
    labels = { "pod-security.kubernetes.io/enforce" = "privileged" }
  }
}

resource "kubernetes_namespace_v1" "hardened" {
  metadata {
    name   = "hardened"
    labels = { "pod-security.kubernetes.io/enforce" = "restricted" }
  }
}

resource "helm_release" "forgets" {
  name      = "forgets"
  namespace = "shop"
  chart     = "./chart"
  values    = ["image: shop:1\nport: 80\npersistence:\n  enabled: false\n"]
}

resource "helm_release" "crds" {
  name      = "crds"
  namespace = "shop"
  chart     = "./chart"
  values    = ["image: shop:1\nport: 80\ninstallCRDs: false\n"]
}

resource "helm_release" "none" {
  name      = "none"
  namespace = "shop"
  chart     = "./chart"
  values    = ["image: shop:1\nport: 80\n"]
  set       = [{ name = "replicaCount", value = "0" }]
}

resource "helm_release" "more" {
  name      = "more"
  namespace = "shop"
  chart     = "./chart"
  values    = ["image: shop:1\nport: 80\nreplicaCount: 3\nmetrics:\n  enabled: false\n"]
}
