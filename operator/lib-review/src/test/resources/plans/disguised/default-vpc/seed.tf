resource "terraform_data" "seed" {}
