# What blocks a destroy with the postgresql provider 1.26.
# tests/e2e/run/preflight/postgresql_changes.py has the changes that try them.

# The provider reassigns or drops what a role has in the provider's own database, but not in others.
must_be_unused "postgresql-role-in-use" {
  targets = ["postgresql_role.name"]
  used_by = [
    "postgresql_default_privileges.owner",
    "postgresql_default_privileges.role",
    "postgresql_grant.role",
    "postgresql_publication.owner",
    "postgresql_schema.owner",
  ]
  severity = "warning"
  when     = old.skip_drop_role != true
}

must_be_unused "postgresql-owner-in-use" {
  targets = ["postgresql_role.name"]
  used_by = [
    "postgresql_database.owner",
    "postgresql_server.server_owner",
    "postgresql_user_mapping.user_name",
  ]
  severity = "warning"
  when     = old.skip_drop_role != true && old.skip_reassign_owned == true
}

must_be_unused "postgresql-database-subscribed" {
  targets  = ["postgresql_database.name"]
  used_by  = ["postgresql_subscription.database"]
  severity = "warning"
}

must_be_unused "postgresql-database-in-use" {
  targets = ["postgresql_database.name"]
  used_by = [
    "postgresql_default_privileges.database",
    "postgresql_extension.database",
    "postgresql_function.database",
    "postgresql_grant.database",
    "postgresql_publication.database",
    "postgresql_replication_slot.database",
    "postgresql_schema.database",
  ]
  severity = "warning"
  cascades = true
}

must_be_unused "postgresql-schema-in-use" {
  targets  = ["postgresql_schema.name"]
  used_by  = ["postgresql_extension.schema", "postgresql_function.schema"]
  severity = "warning"
  key      = "${self.database}.${value}"
}

must_be_unused "postgresql-wrapper-in-use" {
  targets  = ["postgresql_extension.name"]
  used_by  = ["postgresql_server.fdw_name"]
  severity = "warning"
}

must_be_unused "postgresql-server-in-use" {
  targets  = ["postgresql_server.server_name"]
  used_by  = ["postgresql_user_mapping.server_name"]
  severity = "warning"
}

must_be_empty "postgresql-schema-tables" {
  targets   = ["postgresql_schema.name"]
  noun      = "tables, and `drop_cascade` is not set"
  severity  = "warning"
  when      = old.drop_cascade != true
  data      = "postgresql_tables"
  arguments = { database = old.database, schemas = [value] }
  contents  = found.tables[*].object_name

  emptied_by = ["postgresql_extension", "postgresql_role"]
}

must_be_empty "postgresql-schema-sequences" {
  targets   = ["postgresql_schema.name"]
  noun      = "sequences, and `drop_cascade` is not set"
  severity  = "warning"
  when      = old.drop_cascade != true
  data      = "postgresql_sequences"
  arguments = { database = old.database, schemas = [value] }
  contents  = found.sequences[*].object_name

  emptied_by = ["postgresql_extension", "postgresql_role"]
}
