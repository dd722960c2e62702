variable "replicas" {
  type = number
}

variable "storage_gb" {
  type = number
}

variable "db_password" {
  type      = string
  sensitive = true
}
