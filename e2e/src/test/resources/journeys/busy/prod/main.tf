resource "terraform_data" "service_0" {
  input = "old-0"
}

resource "terraform_data" "service_1" {
  input = "old-1"
}

resource "terraform_data" "service_2" {
  input = "old-2"
}

resource "terraform_data" "service_3" {
  input = "old-3"
}

resource "terraform_data" "service_4" {
  input = "old-4"
}

resource "terraform_data" "service_5" {
  input = "old-5"
}

resource "terraform_data" "service_6" {
  input = "old-6"
}

resource "terraform_data" "service_7" {
  input = "old-7"
}

resource "terraform_data" "service_8" {
  input = "old-8"
}

resource "terraform_data" "service_9" {
  input = "old-9"
}
