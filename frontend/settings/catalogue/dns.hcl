# Pre-flight rules for hashicorp/dns 3. tests/e2e/run/preflight/run_dns.py tries them on a mock of a name server.
#
# The rows only warn: a create adds to the records that exist, or replaces a CNAME. Under a wildcard record, every name
# reads as taken. A record set without `name`, at the top of its zone, is not checked.

must_not_exist "dns_a_record_set" {
  targets   = ["dns_a_record_set.name"]
  noun      = "A record set"
  severity  = "warning"
  import_id = "${value}.${new.zone}"
  key       = lower("${value}.${self.zone}")
}

must_not_exist "dns_aaaa_record_set" {
  targets   = ["dns_aaaa_record_set.name"]
  noun      = "AAAA record set"
  severity  = "warning"
  import_id = "${value}.${new.zone}"
  key       = lower("${value}.${self.zone}")
}

must_not_exist "dns_cname_record" {
  targets   = ["dns_cname_record.name"]
  noun      = "CNAME record"
  severity  = "warning"
  import_id = "${value}.${new.zone}"
  key       = lower("${value}.${self.zone}")
}

must_not_exist "dns_mx_record_set" {
  targets   = ["dns_mx_record_set.name"]
  noun      = "MX record set"
  severity  = "warning"
  import_id = "${value}.${new.zone}"
  key       = lower("${value}.${self.zone}")
}

must_not_exist "dns_ns_record_set" {
  targets   = ["dns_ns_record_set.name"]
  noun      = "NS record set"
  severity  = "warning"
  import_id = "${value}.${new.zone}"
  key       = lower("${value}.${self.zone}")
}

must_not_exist "dns_ptr_record" {
  targets   = ["dns_ptr_record.name"]
  noun      = "PTR record"
  severity  = "warning"
  import_id = "${value}.${new.zone}"
  key       = lower("${value}.${self.zone}")
}

must_not_exist "dns_srv_record_set" {
  targets   = ["dns_srv_record_set.name"]
  noun      = "SRV record set"
  severity  = "warning"
  import_id = "${value}.${new.zone}"
  key       = lower("${value}.${self.zone}")
}

must_not_exist "dns_txt_record_set" {
  targets   = ["dns_txt_record_set.name"]
  noun      = "TXT record set"
  severity  = "warning"
  import_id = "${value}.${new.zone}"
  key       = lower("${value}.${self.zone}")
}
