#include "runtime/backend/pg/connection.h"

#include <poll.h>

#include <algorithm>
#include <cerrno>
#include <limits>
#include <memory>
#include <set>

#include <fmt/format.h>
#include <llvm/ADT/StringExtras.h>
#include <llvm/ADT/StringRef.h>

#include "runtime/backend/pg/library.h"
#include "runtime/support/activity.h"
#include "runtime/support/visible.h"

namespace pravo::remote::pg {

namespace {

constexpr int kStallSeconds = 30;
constexpr int kBinaryFormat = 1;

std::string first_line(const char* message) {
  return runtime::visible_line(llvm::StringRef(message == nullptr ? "" : message).split('\n').first.trim());
}

// Moves what libpq does not know into `options`, as settings of the server.
Parameters for_libpq(const Parameters& given) {
  std::set<std::string> known;
  PQconninfoOption* options = libpq().PQconndefaults();
  // It fails for a missing service, which connecting then reports.
  if (options == nullptr) return given;
  for (const PQconninfoOption* option = options; option->keyword != nullptr; ++option) known.insert(option->keyword);
  libpq().PQconninfoFree(options);
  Parameters out;
  std::string settings;
  for (const auto& [name, value] : given) {
    if (known.contains(name)) {
      out[name] = value;
      continue;
    }
    settings += fmt::format(" -c {}=", name);
    for (const char c : value) settings.append(c == '\\' || llvm::isSpace(c) ? 1 : 0, '\\').push_back(c);
  }
  if (!settings.empty()) out["options"] += settings;
  return out;
}

// libpq gives no SQLSTATE for a failure to connect. A message in another language only costs the retries.
Failure::Kind kind_of_refusal(llvm::StringRef message) {
  for (const char* words : {"authentication failed", "no password supplied", "pg_hba.conf", "permission denied"})
    if (message.contains(words)) return Failure::Kind::Denied;
  for (const char* words : {"does not exist", "does not support SSL", "certificate", "invalid ", "unrecognized"})
    if (message.contains(words)) return Failure::Kind::Permanent;
  return Failure::Kind::Transient;
}

Failure::Kind kind_of_code(std::string_view code) {
  if (code == "42501" || code == "25006") return Failure::Kind::Denied;
  // The connection, a rolled back transaction, resources, a lock timeout, an operator or a statement timeout.
  for (const std::string_view start : {"08", "40", "53", "55P03", "57"})
    if (code.starts_with(start)) return Failure::Kind::Transient;
  return Failure::Kind::Permanent;
}

void read_rows(const PGresult* result, Reply& reply) {
  const Library& library = libpq();
  reply.rows.resize(static_cast<size_t>(library.PQntuples(result)));
  for (int row = 0; row < library.PQntuples(result); ++row)
    for (int column = 0; column < library.PQnfields(result); ++column)
      reply.rows[static_cast<size_t>(row)].emplace_back(library.PQgetvalue(result, row, column),
                                                        library.PQgetlength(result, row, column));
}

}  // namespace

Status Reply::failure_to(std::string_view action) const {
  if (!failure) return std::nullopt;
  return Failure{failure->kind, fmt::format("cannot {}: {}", action, failure->what)};
}

void Connection::close() {
  if (handle_ != nullptr) libpq().PQfinish(std::exchange(handle_, nullptr));
}

Failure Connection::broken() const {
  return {Failure::Kind::Transient, "the connection was lost: " + first_line(libpq().PQerrorMessage(handle_))};
}

Status Connection::connect() {
  const Library& library = libpq();
  if (!library.fault.empty())
    return Failure{Failure::Kind::Permanent, "libpq is not installed (Debian: libpq5): " + library.fault};
  const Parameters parameters = for_libpq(parameters_);
  std::vector<const char*> names(parameters.size() + 1), values(parameters.size() + 1);
  std::ranges::transform(parameters, names.begin(), [](const auto& entry) { return entry.first.c_str(); });
  std::ranges::transform(parameters, values.begin(), [](const auto& entry) { return entry.second.c_str(); });
  handle_ = library.PQconnectdbParams(names.data(), values.data(), 0);
  if (library.PQstatus(handle_) != CONNECTION_OK || library.PQsetnonblocking(handle_, 1) != 0) {
    std::string why = first_line(library.PQerrorMessage(handle_));
    if (llvm::StringRef(why).contains("does not support SSL")) why += "; set `sslmode=disable` to do without";
    return Failure{kind_of_refusal(why), why};
  }
  library.PQsetNoticeProcessor(
      handle_, [](void* /*argument*/, const char* /*message*/) {}, nullptr);
  pipelined_ = library.enter_pipeline != nullptr && library.enter_pipeline(handle_) == 1;
  ++sessions_;
  return std::nullopt;
}

Status Connection::send(const Statement& statement) {
  constexpr Oid kText = 25, kBytes = 17;
  const size_t count = statement.values.size();
  std::vector<Oid> types(count);
  std::vector<const char*> values(count);
  std::vector<int> lengths(count);
  // With a length, a NUL in a text is an error. Without one it would end the text.
  const std::vector<int> formats(count, kBinaryFormat);
  for (size_t i = 0; i < count; ++i) {
    const std::string_view value = statement.values[i];
    if (value.size() > std::numeric_limits<int>::max() / 2)
      return Failure{Failure::Kind::Permanent, "PostgreSQL stores no value of more than 1 GiB"};
    types[i] = statement.ends_with_bytes && i + 1 == count ? kBytes : kText;
    values[i] = value.empty() ? "" : value.data();
    lengths[i] = static_cast<int>(value.size());
  }
  if (libpq().PQsendQueryParams(handle_, statement.sql.c_str(), static_cast<int>(count), types.data(), values.data(),
                                lengths.data(), formats.data(), kBinaryFormat) != 1 ||
      (pipelined_ && libpq().sync_pipeline(handle_) != 1))
    return broken();
  return std::nullopt;
}

// libpq's own waiting has no limit, and keepalives do not notice a proxy that has stopped passing data on.
Status Connection::await_result() {
  const Library& library = libpq();
  while (true) {
    const int unsent = library.PQflush(handle_);
    if (unsent < 0) return broken();
    if (library.PQisBusy(handle_) == 0) return std::nullopt;
    pollfd socket{library.PQsocket(handle_), static_cast<short>(unsent > 0 ? POLLIN | POLLOUT : POLLIN), 0};
    const int ready = ::poll(&socket, 1, kStallSeconds * 1000);
    if (ready == 0)
      return Failure{Failure::Kind::Transient, fmt::format("the server was silent for {} seconds", kStallSeconds)};
    if ((ready < 0 && errno != EINTR) || library.PQconsumeInput(handle_) != 1) return broken();
  }
}

// A failure is that of the connection. The statement's own goes into `reply`.
Status Connection::receive(Reply& reply) {
  const Library& library = libpq();
  // A null ends the results of a statement. In a pipeline, one more result confirms the end of its transaction.
  for (bool ended = false;;) {
    if (Status failure = await_result()) return failure;
    const std::unique_ptr<PGresult, decltype(library.PQclear)> result(library.PQgetResult(handle_), library.PQclear);
    if (library.PQstatus(handle_) != CONNECTION_OK) return broken();
    if (result == nullptr) {
      if (!pipelined_) return std::nullopt;
      if (std::exchange(ended, true)) return broken();
      continue;
    }
    ended = false;
    const ExecStatusType status = library.PQresultStatus(result.get());
    if (status == PGRES_TUPLES_OK) read_rows(result.get(), reply);
    if (status == PGRES_PIPELINE_SYNC) return std::nullopt;
    if (status == PGRES_TUPLES_OK || status == PGRES_COMMAND_OK) continue;
    reply.code = first_line(library.PQresultErrorField(result.get(), PG_DIAG_SQLSTATE));
    if (reply.code.empty()) return broken();
    // The detail of an error may quote a row.
    reply.failure = Failure{kind_of_code(reply.code),
                            first_line(library.PQresultErrorField(result.get(), PG_DIAG_MESSAGE_PRIMARY))};
    if (first_line(library.PQresultErrorField(result.get(), PG_DIAG_SEVERITY_NONLOCALIZED)) != "ERROR")
      return Failure{Failure::Kind::Transient, reply.failure->what};
  }
}

std::vector<Reply> Connection::run_all(std::span<const Statement> statements) {
  std::vector<Reply> replies(statements.size());
  runtime::Activity activity = runtime::Activity::call(runtime::loggable_setting(database_name(parameters_)),
                                                       handle_ == nullptr ? "connect and query" : "query");
  Status failure = handle_ == nullptr ? connect() : std::nullopt;
  for (size_t sent = 0, received = 0; !failure && received < statements.size();) {
    if (sent < statements.size() && (pipelined_ || sent == received))
      failure = send(statements[sent++]);
    else
      failure = receive(replies[received++]);
  }
  if (!failure) return replies;
  activity.result = "failed";
  close();
  std::ranges::fill(replies, Reply{{}, failure, {}});
  return replies;
}

}  // namespace pravo::remote::pg
