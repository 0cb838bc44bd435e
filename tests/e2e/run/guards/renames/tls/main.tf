resource "tls_private_key" "authority" {
  algorithm = "ED25519"
}

resource "tls_private_key" "spare" {
  algorithm = "ED25519"
}

resource "tls_self_signed_cert" "authority" {
  private_key_pem       = tls_private_key.authority.private_key_pem
  is_ca_certificate     = true
  validity_period_hours = 24
  allowed_uses          = ["cert_signing"]
  subject {
    common_name = "authority"
  }
}

module "leaf" {
  source      = "./leaf"
  for_each    = toset(["client", "server"])
  key         = tls_private_key.authority.private_key_pem
  certificate = tls_self_signed_cert.authority.cert_pem
}
