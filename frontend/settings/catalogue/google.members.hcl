# Who has which role in hashicorp/google. A binding owns all members of its role, and a policy owns all roles. A role
# with a condition is another role. tests/e2e/run/preflight/run_google_members.py tries projects on a mock.

manages "google-project-member" {
  targets  = ["google_project_iam_member.project"]
  contents = ["project ${trimprefix(value, "projects/")} ${self.role}${join("", [for one in self.condition[*] : "?${urlencode(one.title)}"])} ${lower(self.member)}"]
}

owns "google-project-binding" {
  targets = ["google_project_iam_binding.project"]
  scope   = ["project ${trimprefix(value, "projects/")} ${self.role}${join("", [for one in self.condition[*] : "?${urlencode(one.title)}"])}"]
  contents = [
    for member in self.members[*] :
    "project ${trimprefix(value, "projects/")} ${self.role}${join("", [for one in self.condition[*] : "?${urlencode(one.title)}"])} ${lower(member)}"
    if !startswith(member, "deleted:")
  ]
  when      = length(self.condition[*]) == 0
  import_id = "${value} ${self.role}"
}

owns "google-project-policy" {
  targets = ["google_project_iam_policy.project"]
  scope   = ["project ${trimprefix(value, "projects/")}"]
  contents = flatten([
    for binding in lookup(jsondecode(self.policy_data), "bindings", []) : [
      for member in binding.members :
      "project ${trimprefix(value, "projects/")} ${binding.role}${try("?${urlencode(binding.condition.title)}", "")} ${lower(member)}"
      if !startswith(member, "deleted:")
    ]
  ])
  import_id = value
}

manages "google-bucket-member" {
  targets  = ["google_storage_bucket_iam_member.bucket"]
  contents = ["bucket ${trimprefix(value, "b/")} ${self.role}${join("", [for one in self.condition[*] : "?${urlencode(one.title)}"])} ${lower(self.member)}"]
}

owns "google-bucket-binding" {
  targets = ["google_storage_bucket_iam_binding.bucket"]
  scope   = ["bucket ${trimprefix(value, "b/")} ${self.role}${join("", [for one in self.condition[*] : "?${urlencode(one.title)}"])}"]
  contents = [
    for member in self.members[*] :
    "bucket ${trimprefix(value, "b/")} ${self.role}${join("", [for one in self.condition[*] : "?${urlencode(one.title)}"])} ${lower(member)}"
    if !startswith(member, "deleted:")
  ]
  when      = length(self.condition[*]) == 0
  import_id = "${value} ${self.role}"
}

owns "google-bucket-policy" {
  targets = ["google_storage_bucket_iam_policy.bucket"]
  scope   = ["bucket ${trimprefix(value, "b/")}"]
  contents = flatten([
    for binding in lookup(jsondecode(self.policy_data), "bindings", []) : [
      for member in binding.members :
      "bucket ${trimprefix(value, "b/")} ${binding.role}${try("?${urlencode(binding.condition.title)}", "")} ${lower(member)}"
      if !startswith(member, "deleted:")
    ]
  ])
  import_id = value
}

# The ids of these types differ in their form.

manages "google-resource-member" {
  targets = [
    "google_folder_iam_member.folder",
    "google_kms_crypto_key_iam_member.crypto_key_id",
    "google_kms_key_ring_iam_member.key_ring_id",
    "google_organization_iam_member.org_id",
    "google_service_account_iam_member.service_account_id",
  ]
  contents = ["resource ${value} ${self.role}${join("", [for one in self.condition[*] : "?${urlencode(one.title)}"])} ${lower(self.member)}"]
}

owns "google-resource-binding" {
  targets = [
    "google_folder_iam_binding.folder",
    "google_kms_crypto_key_iam_binding.crypto_key_id",
    "google_kms_key_ring_iam_binding.key_ring_id",
    "google_organization_iam_binding.org_id",
    "google_service_account_iam_binding.service_account_id",
  ]
  scope = ["resource ${value} ${self.role}${join("", [for one in self.condition[*] : "?${urlencode(one.title)}"])}"]
  contents = [
    for member in self.members[*] :
    "resource ${value} ${self.role}${join("", [for one in self.condition[*] : "?${urlencode(one.title)}"])} ${lower(member)}"
    if !startswith(member, "deleted:")
  ]
  when      = length(self.condition[*]) == 0
  import_id = "${value} ${self.role}"
}

owns "google-resource-policy" {
  targets = [
    "google_folder_iam_policy.folder",
    "google_kms_crypto_key_iam_policy.crypto_key_id",
    "google_kms_key_ring_iam_policy.key_ring_id",
    "google_organization_iam_policy.org_id",
    "google_service_account_iam_policy.service_account_id",
  ]
  scope = ["resource ${value}"]
  contents = flatten([
    for binding in lookup(jsondecode(self.policy_data), "bindings", []) : [
      for member in binding.members :
      "resource ${value} ${binding.role}${try("?${urlencode(binding.condition.title)}", "")} ${lower(member)}"
      if !startswith(member, "deleted:")
    ]
  ])
  import_id = value
}
