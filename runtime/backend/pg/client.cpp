#include "runtime/backend/pg/client.h"

#include <mutex>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "runtime/backend/pg/advisory_lock.h"
#include "runtime/support/digest.h"

namespace pravo::remote::pg {

namespace {

// What a client and its side store share. `mutex` guards the members after it.
struct Workspace {
  const Tables& tables;
  const std::string name;
  const std::string state_name;
  std::mutex mutex{};
  std::shared_ptr<Connection> connection;
  // Fetched along with the lock, and used once.
  std::optional<Reply> early_state{};
  std::optional<Reply> early_journal{};

  Statement state_query() const {
    return {fmt::format("SELECT data::text FROM {} WHERE name = $1", tables.states()), {name}};
  }
  Statement journal_query() const {
    return {fmt::format("SELECT name FROM {} WHERE state_table = $1 AND workspace = $2", tables.journal()),
            {tables.table, name}};
  }
  void forget_early_replies() { early_state = early_journal = std::nullopt; }
  std::string action(std::string_view verb) const { return fmt::format("{} `{}`", verb, state_name); }
};

class JournalTable final : public SideStore {
 public:
  explicit JournalTable(Workspace& workspace) : workspace_(workspace), tables_(workspace.tables) {}

  std::expected<std::vector<std::string>, Failure> list() override {
    const std::lock_guard guard(workspace_.mutex);
    std::optional<Reply> early = std::exchange(workspace_.early_journal, std::nullopt);
    Reply reply = early ? std::move(*early) : workspace_.connection->run(workspace_.journal_query());
    if (const Status failure = check(reply, "list the journal of")) return std::unexpected(*failure);
    std::vector<std::string> names;
    names.reserve(reply.rows.size());
    for (std::vector<std::string>& row : reply.rows) names.push_back(std::move(row.front()));
    return names;
  }

  std::expected<std::optional<std::string>, Failure> get(const std::string& name) override {
    const std::lock_guard guard(workspace_.mutex);
    Reply reply = workspace_.connection->run(
        {fmt::format("SELECT data FROM {} WHERE state_table = $1 AND workspace = $2 AND name = $3", tables_.journal()),
         {tables_.table, workspace_.name, name}});
    if (const Status failure = check(reply, "read the journal of")) return std::unexpected(*failure);
    return reply.rows.empty() ? std::nullopt : std::optional(std::move(reply.rows.front().front()));
  }

  Status put(const std::string& name, std::string_view data) override {
    const std::lock_guard guard(workspace_.mutex);
    workspace_.early_journal.reset();
    Connection& connection = *workspace_.connection;
    const Statement upsert{fmt::format("INSERT INTO {} (state_table, workspace, name, data) VALUES ($1, $2, $3, $4) "
                                       "ON CONFLICT (state_table, workspace, name) DO UPDATE SET data = excluded.data",
                                       tables_.journal()),
                           {tables_.table, workspace_.name, name, data},
                           true};
    Reply reply = connection.run(upsert);
    if (reply.lacks_table()) {
      // Without a lock, nothing has created the schema yet.
      if (connection.run({"SELECT FROM " + tables_.states() + " LIMIT 0"}).lacks_table())
        tables_.create_states(connection);
      reply = tables_.create_journal(connection);
      if (!reply.failure) reply = connection.run(upsert);
    }
    return reply.failure_to(workspace_.action("write the journal of"));
  }

  Status remove(std::span<const std::string> names) override {
    const std::lock_guard guard(workspace_.mutex);
    workspace_.early_journal.reset();
    const std::string list = fmt::format("{}", fmt::join(names, ","));
    return check(workspace_.connection->run({fmt::format("DELETE FROM {} WHERE state_table = $1 AND workspace = $2 "
                                                         "AND name = ANY (string_to_array($3, ','))",
                                                         tables_.journal()),
                                             {tables_.table, workspace_.name, list}}),
                 "delete the journal of");
  }

 private:
  // A missing table is an empty one.
  Status check(const Reply& reply, std::string_view verb) const {
    return reply.lacks_table() ? std::nullopt : reply.failure_to(workspace_.action(verb));
  }

  Workspace& workspace_;
  const Tables& tables_;
};

class PgClient final : public Client {
 public:
  PgClient(std::shared_ptr<Connection> connection, const Tables& tables, std::string workspace, std::string name)
      : workspace_{tables, std::move(workspace), std::move(name), {}, std::move(connection)},
        tables_(tables),
        connection_(*workspace_.connection),
        lock_(connection_, tables, workspace_.name),
        journal_(workspace_) {}

  // Another client may get the connection next.
  ~PgClient() override {
    if (lock_.may_be_held()) connection_.close();
  }
  PgClient(const PgClient&) = delete;
  PgClient& operator=(const PgClient&) = delete;

  std::string name() const override { return workspace_.state_name; }
  SideStore* side_store() override { return &journal_; }

  std::expected<Stored, Failure> get() override {
    const std::lock_guard guard(workspace_.mutex);
    std::optional<Reply> early = std::exchange(workspace_.early_state, std::nullopt);
    Reply reply = early && !early->failure ? std::move(*early) : tables_.read(connection_, workspace_.state_query());
    if (const Status failure = reply.failure_to(workspace_.action("read"))) return std::unexpected(*failure);
    return reply.rows.empty() ? Stored() : Stored{std::move(reply.rows.front().front()), {}};
  }

  std::expected<std::string, Failure> put(std::string_view data, const Stored& base) override {
    const std::string digest = runtime::sha256_hex(base.data.value_or(""));
    Statement write{
        fmt::format("INSERT INTO {} (name, data) VALUES ($1, $2) ON CONFLICT (name) DO NOTHING RETURNING name",
                    tables_.states()),
        {workspace_.name, data}};
    if (base.data)
      write = {fmt::format("UPDATE {} SET data = $2 WHERE name = $1 AND "
                           "encode(sha256(convert_to(coalesce(data, ''), 'UTF8')), 'hex') = $3 RETURNING name",
                           tables_.states()),
               {workspace_.name, data, digest}};
    const std::lock_guard guard(workspace_.mutex);
    if (const Status failure = prepare_change("write")) return std::unexpected(*failure);
    Reply reply = connection_.run(write);
    if (reply.lacks_table() && !base.data) {
      reply = tables_.create_states(connection_);
      if (!reply.failure) reply = connection_.run(write);
    }
    if (const Status failure = reply.failure_to(workspace_.action("write"))) return std::unexpected(*failure);
    if (reply.rows.empty())
      return std::unexpected(Failure{Failure::Kind::Conflict, fmt::format("`{}` has changed", name())});
    return std::string();
  }

  Status remove() override {
    const std::lock_guard guard(workspace_.mutex);
    if (Status failure = prepare_change("delete")) return failure;
    return tables_
        .read(connection_, {fmt::format("DELETE FROM {} WHERE name = $1", tables_.states()), {workspace_.name}})
        .failure_to(workspace_.action("delete"));
  }

  bool has_lock() const override { return true; }

  std::expected<LockAttempt, Failure> lock(const LockInfo& /*info*/) override {
    const std::lock_guard guard(workspace_.mutex);
    // A read follows the first lock. Who waits for the lock should not download the state with each attempt.
    std::vector<Statement> queries;
    if (!std::exchange(tried_lock_, true)) queries = {workspace_.state_query(), workspace_.journal_query()};
    std::vector<Reply> replies;
    std::expected<LockAttempt, Failure> attempt = lock_.take(std::move(queries), replies);
    workspace_.forget_early_replies();
    if (!attempt) return std::unexpected(explained(attempt.error(), "lock"));
    if (attempt->acquired) locked_session_ = connection_.session();
    if (!replies.empty()) {
      workspace_.early_state = std::move(replies.front());
      workspace_.early_journal = std::move(replies.back());
    }
    return attempt;
  }

  bool describes_holder() const override { return false; }

  std::expected<bool, Failure> holds_lock() override {
    const std::lock_guard guard(workspace_.mutex);
    if (locked_session_ != 0 && locked_session_ == connection_.session()) connection_.run({"SELECT"});
    return lock_.is_held() && locked_session_ == connection_.session();
  }

  Status unlock() override {
    const std::lock_guard guard(workspace_.mutex);
    workspace_.forget_early_replies();
    locked_session_ = 0;
    const Status failure = lock_.release();
    return failure ? Status(explained(*failure, "unlock")) : std::nullopt;
  }

  std::expected<std::optional<LockInfo>, Failure> holder() override {
    const std::lock_guard guard(workspace_.mutex);
    return lock_.holder();
  }

  Status force_unlock(const std::string& /*id*/) override {
    const std::expected<std::optional<LockInfo>, Failure> found = holder();
    if (!found) return found.error();
    if (!*found) return Failure{Failure::Kind::Conflict, "the state is not locked"};
    return Failure{
        Failure::Kind::Conflict,
        fmt::format("the lock ends with the session of {}, which `pg_terminate_backend` can end", (*found)->who)};
  }

 private:
  Failure explained(const Failure& failure, std::string_view verb) const {
    return {failure.kind, fmt::format("cannot {}: {}", workspace_.action(verb), failure.what)};
  }

  // A change that is repeated after a failure runs in a new session. Without the lock, a peer that has read the state
  // meanwhile would overwrite it.
  Status prepare_change(std::string_view verb) {
    workspace_.forget_early_replies();
    if (locked_session_ == 0 || lock_.is_held()) return std::nullopt;
    std::vector<Reply> none;
    const std::expected<LockAttempt, Failure> again = lock_.take({}, none);
    if (!again) return explained(again.error(), verb);
    if (again->acquired) return std::nullopt;
    return explained({Failure::Kind::Conflict, "the lock was lost, and another run holds it"}, verb);
  }

  Workspace workspace_;
  const Tables& tables_;
  Connection& connection_;
  AdvisoryLock lock_;
  JournalTable journal_;
  uint64_t locked_session_ = 0;  // in which lock() succeeded
  bool tried_lock_ = false;
};

}  // namespace

std::unique_ptr<Client> make_client(std::shared_ptr<Connection> connection, const Tables& tables, std::string workspace,
                                    std::string name) {
  return std::make_unique<PgClient>(std::move(connection), tables, std::move(workspace), std::move(name));
}

}  // namespace pravo::remote::pg
