resource "terraform_data" "api" {
  input = { replicas = 1 }
}

resource "terraform_data" "cache" {
  input = { memory = 256 }
}

resource "terraform_data" "worker" {
  input = { threads = 4 }
}
