resource "terraform_data" "deployment" {
  input = { memory = 512 }
}
