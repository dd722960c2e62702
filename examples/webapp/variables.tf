variable "region" {
  description = "AWS region"
  type        = string
}

variable "image_tag" {
  description = "Release of the application"
  default     = "1.4.2"
}

variable "desired_count" {
  description = "Number of tasks"
  type        = number
  default     = 1
}

variable "db_password" {
  description = "Password of the database user"
}

variable "session_key" {
  description = "Secret key that signs session cookies"
  type        = string
}
