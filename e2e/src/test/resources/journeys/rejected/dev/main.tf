resource "terraform_data" "api" {
  input = { replicas = 1 }
}
