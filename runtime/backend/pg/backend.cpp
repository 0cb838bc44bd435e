#include "runtime/backend/pg/backend.h"

#include <mutex>

#include <fmt/format.h>

#include "runtime/backend/kinds/state_names.h"
#include "runtime/backend/pg/client.h"
#include "runtime/support/visible.h"

namespace pravo::remote::pg {

namespace {

class PgBackend final : public Backend {
 public:
  PgBackend(Parameters parameters, Tables tables) : parameters_(std::move(parameters)), tables_(std::move(tables)) {}

  std::expected<std::vector<std::string>, Failure> workspaces() override {
    Reply reply = tables_.read(*borrow(), {"SELECT name::text FROM " + tables_.states() + " WHERE name IS NOT NULL"});
    if (const Status failure = reply.failure_to(fmt::format("list the workspaces of `{}`", name())))
      return std::unexpected(*failure);
    std::vector<std::string> names;
    names.reserve(reply.rows.size());
    for (std::vector<std::string>& row : reply.rows) names.push_back(std::move(row.front()));
    return names;
  }

  std::unique_ptr<Client> open(const std::string& workspace) override {
    return make_client(borrow(), tables_, workspace, name() + "/" + workspace);
  }

 private:
  std::string name() const {
    return runtime::visible_line(
        fmt::format("pg://{}/{}.{}", database_name(parameters_), tables_.schema, tables_.table));
  }

  // Connecting takes several round trips, so the next user gets the same connection.
  std::shared_ptr<Connection> borrow() {
    const std::lock_guard guard(mutex_);
    std::unique_ptr<Connection> connection = idle_ ? std::move(idle_) : std::make_unique<Connection>(parameters_);
    return {connection.release(), [this](Connection* returned) {
              const std::lock_guard returning(mutex_);
              idle_.reset(returned);
            }};
  }

  const Parameters parameters_;
  const Tables tables_;
  std::mutex mutex_;
  std::unique_ptr<Connection> idle_;
};

}  // namespace

std::expected<std::shared_ptr<Backend>, Failure> configure(const Settings& settings) {
  std::expected<Parameters, Failure> parameters =
      parse_connection_string(settings.text("conn_str", {"PG_CONN_STR"}), settings.environment());
  if (!parameters) return std::unexpected(parameters.error());
  Status failure;
  const auto identifier = [&](const char* name, std::string_view variable, const char* otherwise) {
    const std::string text = settings.text(name, {variable});
    if (text.find('\0') != std::string::npos)
      failure = Failure{Failure::Kind::Permanent, fmt::format("`{}` contains a NUL character", name), name};
    return text.empty() ? otherwise : text;
  };
  Tables tables{identifier("schema_name", "PG_SCHEMA_NAME", kUsualSchema),
                identifier("table_name", "PG_TABLE_NAME", kUsualTable),
                identifier("index_name", "PG_INDEX_NAME", "states_by_name"),
                !settings.flag("skip_schema_creation", {"PG_SKIP_SCHEMA_CREATION"}),
                !settings.flag("skip_table_creation", {"PG_SKIP_TABLE_CREATION"}),
                !settings.flag("skip_index_creation", {"PG_SKIP_INDEX_CREATION"})};
  if (tables.table == kJournalTable)
    failure = Failure{Failure::Kind::Permanent, "`table_name` names the table of the journal", "table_name"};
  if (failure) return std::unexpected(*failure);
  return std::shared_ptr<Backend>(std::make_shared<PgBackend>(std::move(*parameters), std::move(tables)));
}

}  // namespace pravo::remote::pg
