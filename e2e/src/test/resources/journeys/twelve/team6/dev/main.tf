module "checkout" {
  source = "../../modules/service"
}
