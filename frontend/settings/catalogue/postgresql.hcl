# Pre-flight rules for the postgresql provider 1.26. tests/e2e/run/preflight/run_servers.py tries them on a server.
#
# An import id names the database, and a rule does not know the provider's. So the rows for objects in a database apply
# only to resources that set `database`. The provider splits such an id at each dot.
#
# The import of postgresql_server and of postgresql_user_mapping finds nothing even if the object exists.

must_not_exist "postgresql_role" {
  targets = ["postgresql_role.name"]
  noun    = "role"
}

must_not_exist "postgresql_database" {
  targets = ["postgresql_database.name"]
  noun    = "database"
}

# The create adopts the schema, and changes its owner. Every database has `public`, so that is meant.
must_not_exist "postgresql_schema" {
  targets   = ["postgresql_schema.name"]
  noun      = "schema"
  severity  = "warning"
  when      = value != "public" && new.database != null && !strcontains("${coalesce(new.database, "-")}${value}", ".")
  import_id = "${new.database}.${value}"
}

must_not_exist "postgresql_extension" {
  targets   = ["postgresql_extension.name"]
  noun      = "extension"
  severity  = "warning"
  when      = new.database != null && !strcontains("${coalesce(new.database, "-")}${value}", ".")
  import_id = "${new.database}.${value}"
}

must_not_exist "postgresql_publication" {
  targets   = ["postgresql_publication.name"]
  noun      = "publication"
  when      = new.database != null && !strcontains("${coalesce(new.database, "-")}${value}", ".")
  import_id = "${new.database}.${value}"
}

must_not_exist "postgresql_subscription" {
  targets   = ["postgresql_subscription.name"]
  noun      = "subscription"
  when      = new.database != null && !strcontains("${coalesce(new.database, "-")}${value}", ".")
  import_id = "${new.database}.${value}"
}

must_not_exist "postgresql_replication_slot" {
  targets   = ["postgresql_replication_slot.name"]
  noun      = "replication slot"
  when      = new.database != null && !strcontains("${coalesce(new.database, "-")}${value}", ".")
  import_id = "${new.database}.${value}"
}

must_not_exist "postgresql_physical_replication_slot" {
  targets = ["postgresql_physical_replication_slot.name"]
  noun    = "replication slot"
}
