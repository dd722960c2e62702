terraform {
  required_providers {
    kubernetes = { source = "hashicorp/kubernetes", version = "3.1.0" }
    helm       = { source = "hashicorp/helm", version = "3.1.2" }
  }
}

variable "host" {}

# Both providers read their token from KUBE_TOKEN.
provider "kubernetes" {
  host                   = var.host
  cluster_ca_certificate = file("${path.module}/ca.crt")
}

provider "helm" {
  kubernetes = {
    host                   = var.host
    cluster_ca_certificate = file("${path.module}/ca.crt")
  }
}

resource "kubernetes_persistent_volume_claim_v1" "uploads" {
  metadata {
    name      = "uploads"
    namespace = "shop"
  }
  spec {
    access_modes       = ["ReadWriteOnce"]
    storage_class_name = "standard"
    resources {
      requests = { storage = "1Gi" }
    }
  }
  wait_until_bound = false
}

resource "helm_release" "banner" {
  name      = "banner"
  namespace = "shop"
  chart     = "${path.module}/chart"
  set       = [{ name = "text", value = "draft" }]
}
