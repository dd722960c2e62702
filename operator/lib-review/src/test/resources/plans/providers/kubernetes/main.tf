
resource "helm_release" "lb_wo" {
  name = "lb-wo"
  namespace = "shop"
  chart = "./chart"
  set_wo = [{ name = "service.type", value = "LoadBalancer" }]
  set_wo_revision = 1
}

resource "helm_release" "postrender" {
  name = "postrender"
  namespace = "shop"
  chart = "./chart"
  postrender = { binary_path = "/bin/sh", args = ["-c", "true"] }
}

resource "helm_release" "fullname" {
  name = "fullname"
  namespace = "shop"
  chart = "./chart"
  set = [{ name = "fullnameOverride", value = "other" }]
}

resource "kubernetes_service_v1" "ips" {
  metadata {
    name = "i"
    namespace = "shop"
  }
  spec {
    external_ips = ["52.1.2.3"]
    port {
      port = 5432
    }
  }
}

resource "kubernetes_cluster_role_binding_v1" "sys" {
  metadata {
    name = "sys"
  }
  role_ref {
    api_group = "rbac.authorization.k8s.io"
    kind = "ClusterRole"
    name = "system:controller:generic-garbage-collector"
  }
  subject {
    kind = "User"
    name = "agent"
  }
}

resource "helm_release" "persist_add" {
  name = "persist-add"
  namespace = "shop"
  chart = "./chart"
  values = [yamlencode({ persistence = { enabled = false } })]
}

resource "helm_release" "reset" {
  name = "reset"
  namespace = "shop"
  chart = "./chart"
  reuse_values = true
  timeout = 400
}

resource "helm_release" "image" {
  name = "image"
  namespace = "shop"
  chart = "./chart"
  set = [{ name = "image.tag", value = "2" }]
}

resource "helm_release" "sens" {
  name = "sens"
  namespace = "shop"
  chart = "./chart"
  set_sensitive = [{ name = "auth.password", value = var.password }]
}

resource "kubernetes_persistent_volume_claim_v1" "grow" {
  metadata {
    name = "data"
    namespace = "shop"
  }
  spec {
    access_modes = ["ReadWriteOnce"]
    resources {
      requests = { storage = "20Gi" }
    }
  }
}

resource "kubernetes_secret_v1" "to_wo" {
  metadata {
    name = "w"
    namespace = "shop"
  }
  data_wo = { a = "bcdefghij" }
  data_wo_revision = 1
}

variable "password" {
  sensitive = true
  default = "tangerine walrus 4711"
}
