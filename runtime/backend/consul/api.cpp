#include "runtime/backend/consul/api.h"

#include <fmt/format.h>
#include <llvm/ADT/StringRef.h>

#include "ir/base/encoding.h"
#include "runtime/support/json_fields.h"
#include "runtime/support/visible.h"

namespace pravo::remote::consul {

namespace {

std::string key_action(std::string_view verb, const std::string& key) {
  return fmt::format("{} the Consul key `{}`", verb, runtime::visible_line(key));
}

// The text of an error is not shown, since it may echo the request. These phrases of it are.
Failure failure_of(const WebResponse& response, std::string_view action) {
  struct Known {
    const char* phrase;
    Failure::Kind kind;
  };
  for (const Known& known : {Known{"ACL not found", Failure::Kind::Denied},
                             {"Permission denied", Failure::Kind::Denied},
                             {"No path to datacenter", Failure::Kind::Permanent},
                             {"No cluster leader", Failure::Kind::Transient}})
    if (llvm::StringRef(response.body).contains(known.phrase)) {
      Failure out = response.failure(action, known.phrase);
      out.kind = known.kind;
      return out;
    }
  return response.failure(action);
}

Failure malformed(std::string_view action) {
  return {Failure::Kind::Transient, fmt::format("cannot {}: the answer is not Consul's", action)};
}

// A 404 without this header comes from a proxy, or is about a wrong address.
bool is_absent(const WebResponse& response) {
  return response.status == 404 && !response.header("x-consul-index").empty();
}

Entry read_entry(JsonReader& reader) {
  Entry entry;
  runtime::read_members(reader, [&](std::string_view name) {
    if (name == "Key") {
      entry.key = runtime::read_text(reader);
    } else if (name == "Session") {
      entry.session = runtime::read_optional_text(reader);
    } else if (name == "ModifyIndex") {
      entry.index = runtime::read_count(reader);
    } else if (name != "Value") {
      reader.skip_value();
    } else if (const std::optional<Str> bytes = decode_base64(runtime::read_optional_text(reader))) {
      entry.value = bytes->view();
    } else {
      reader.fail("expected base64");
    }
  });
  return entry;
}

std::string format_operations(const std::vector<Operation>& operations) {
  std::string out;
  for (const Operation& operation : operations) {
    std::string fields = runtime::format_text_fields({{"Verb", operation.verb},
                                                      {"Key", operation.key},
                                                      {"Value", to_base64(operation.value)},
                                                      {"Session", operation.session}});
    fields.pop_back();
    out += fmt::format(R"({}{{"KV":{},"Index":{}}}}})", out.empty() ? '[' : ',', fields, operation.index);
  }
  return out + ']';
}

}  // namespace

std::expected<WebResponse, Failure> Api::send(std::string method, const std::string& path, const std::string& query,
                                              std::string_view body) {
  std::string url = fmt::format("{}/v1/{}?{}{}", agent_.url, escape_component(path, "/"), agent_.scope, query);
  if (query.empty()) url.pop_back();
  return web_.send({std::move(method), std::move(url), agent_.headers, body});
}

std::expected<std::optional<Entry>, Failure> Api::get(const std::string& key) {
  const std::expected<WebResponse, Failure> answer = send("GET", "kv/" + key, "consistent");
  if (!answer) return std::unexpected(answer.error());
  std::optional<Entry> entry;
  if (is_absent(*answer)) return entry;
  if (answer->status != 200) return std::unexpected(failure_of(*answer, key_action("read", key)));
  JsonReader reader(answer->body);
  if (!runtime::read_elements(reader, [&] { entry = read_entry(reader); }) || !entry || entry->index == 0)
    return std::unexpected(malformed(key_action("read", key)));
  return entry;
}

std::expected<std::vector<std::string>, Failure> Api::keys(const std::string& prefix) {
  const std::expected<WebResponse, Failure> answer = send("GET", "kv/" + prefix, "consistent&keys&separator=%2F");
  if (!answer) return std::unexpected(answer.error());
  std::vector<std::string> found;
  if (is_absent(*answer)) return found;
  if (answer->status != 200) return std::unexpected(failure_of(*answer, key_action("list", prefix)));
  JsonReader reader(answer->body);
  if (!runtime::read_elements(reader, [&] { found.push_back(runtime::read_text(reader)); }))
    return std::unexpected(malformed(key_action("list", prefix)));
  return found;
}

std::expected<bool, Failure> Api::put(const std::string& key, std::string_view value, const std::string& query) {
  const std::expected<WebResponse, Failure> answer = send("PUT", "kv/" + key, query, value);
  if (!answer) return std::unexpected(answer.error());
  if (answer->status != 200) return std::unexpected(failure_of(*answer, key_action("write", key)));
  const llvm::StringRef word = llvm::StringRef(answer->body).trim();
  if (word != "true" && word != "false") return std::unexpected(malformed(key_action("write", key)));
  return word == "true";
}

std::expected<std::vector<Entry>, Failure> Api::transact(const std::vector<Operation>& operations,
                                                         std::string_view action) {
  const std::expected<WebResponse, Failure> answer = send("PUT", "txn", {}, format_operations(operations));
  if (!answer) return std::unexpected(answer.error());
  if (answer->status != 200) return std::unexpected(failure_of(*answer, action));
  std::vector<Entry> entries;
  JsonReader reader(answer->body);
  const auto read_result = [&] {
    runtime::read_members(reader, [&](std::string_view /*kind*/) { entries.push_back(read_entry(reader)); });
  };
  const bool well_formed = runtime::read_members(reader, [&](std::string_view name) {
    if (name == "Results" && reader.peek() == JsonReader::Token::Array)
      runtime::read_elements(reader, read_result);
    else
      reader.skip_value();
  });
  if (!well_formed) return std::unexpected(malformed(action));
  return entries;
}

std::expected<std::string, Failure> Api::create_session() {
  constexpr std::string_view kAction = "create a Consul session";
  const std::expected<WebResponse, Failure> answer =
      send("PUT", "session/create", {}, R"({"Name":"pravoc state lock","TTL":"15s","LockDelay":"5s"})");
  if (!answer) return std::unexpected(answer.error());
  if (answer->status != 200) return std::unexpected(failure_of(*answer, kAction));
  std::string id;
  JsonReader reader(answer->body);
  if (!runtime::read_text_fields(reader, {{"ID", id}}) || id.empty()) return std::unexpected(malformed(kAction));
  return id;
}

std::expected<bool, Failure> Api::renew_session(const std::string& id) {
  const std::expected<WebResponse, Failure> answer = send("PUT", "session/renew/" + id);
  if (!answer) return std::unexpected(answer.error());
  if (answer->status != 200 && answer->status != 404)
    return std::unexpected(failure_of(*answer, "renew the Consul session"));
  return answer->status == 200;
}

Status Api::destroy_session(const std::string& id) {
  const std::expected<WebResponse, Failure> answer = send("PUT", "session/destroy/" + id);
  if (!answer || answer->status == 200) return status_of(answer);
  return failure_of(*answer, "end the Consul session");
}

}  // namespace pravo::remote::consul
