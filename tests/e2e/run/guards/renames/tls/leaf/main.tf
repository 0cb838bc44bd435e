variable "key" {}

variable "certificate" {}

resource "tls_private_key" "this" {
  algorithm = "ED25519"
}

resource "tls_cert_request" "this" {
  private_key_pem = tls_private_key.this.private_key_pem
}

resource "tls_locally_signed_cert" "this" {
  cert_request_pem      = tls_cert_request.this.cert_request_pem
  ca_private_key_pem    = var.key
  ca_cert_pem           = var.certificate
  validity_period_hours = 24
  allowed_uses          = ["client_auth"]
}
