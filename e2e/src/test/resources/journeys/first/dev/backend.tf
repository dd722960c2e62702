terraform {
  backend "s3" {
    bucket = "shop-terraform-state"
    key    = "first/terraform.tfstate"
    region = "eu-north-1"
  }
}
