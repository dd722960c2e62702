locals {
  name = "service"
}

resource "terraform_data" "service" {
  input = { name = local.name, replicas = 3 }
}

output "service" {
  value = terraform_data.service.id
}
