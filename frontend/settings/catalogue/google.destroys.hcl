# Names that a destroy does not free, from Google Cloud's documentation. A replacement under such a name would destroy
# the object, and then fail to create it. tests/e2e/run/preflight/run_kept_names.py tries each row.

# `key_ring` is an id, or PROJECT/LOCATION/NAME.
must_hold "google-kms-key-name-stays" {
  targets = ["google_kms_crypto_key.name"]
  when    = action == "replace" && value == old.name
  condition = (
    replace(new.key_ring, "/(projects|locations|keyRings)//", "") !=
    replace(old.key_ring, "/(projects|locations|keyRings)//", "")
  )
  message = "the replaced key loses its versions but keeps the name `${value}` for good, so choose another name"
}

must_hold "google-kms-key-ring-name-stays" {
  targets   = ["google_kms_key_ring.name"]
  when      = action == "replace" && value == old.name
  condition = new.project != old.project || new.location != old.location
  message   = "the replaced key ring keeps the name `${value}` for good, so choose another name"
}

must_hold "google-identity-pool-id-stays" {
  targets   = ["google_iam_workload_identity_pool.workload_identity_pool_id"]
  when      = action == "replace" && value == old.workload_identity_pool_id
  condition = new.project != old.project
  message   = "the replaced pool keeps the id `${value}` for 30 days, so choose another id"
}

must_hold "google-project-id-stays" {
  targets   = ["google_project.project_id"]
  when      = action == "replace"
  condition = value != old.project_id
  message   = "the replaced project keeps the id `${value}` for good, so choose another id"
}
