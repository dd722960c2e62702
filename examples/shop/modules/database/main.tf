variable "name" {
  type = string
}

variable "storage_gb" {
  type = number
}

variable "password" {
  type      = string
  sensitive = true
}

resource "terraform_data" "postgres" {
  input = {
    name                = var.name
    storage_gb          = var.storage_gb
    password            = var.password
    deletion_protection = true
  }
}
