terraform {
  required_providers {
    random = { source = "hashicorp/random" }
  }
}

variable "name" {
  type = string
}

variable "replicas" {
  type = number
}

resource "random_id" "suffix" {
  byte_length = 3
}

resource "terraform_data" "deployment" {
  input = {
    name      = "${var.name}-${random_id.suffix.hex}"
    replicas  = var.replicas
    memory_mb = 512
  }
}

output "name" {
  value = terraform_data.deployment.input.name
}
