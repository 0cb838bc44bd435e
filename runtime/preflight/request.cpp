#include "runtime/preflight/request.h"

#include <algorithm>

#include <fmt/format.h>
#include <llvm/ADT/StringExtras.h>
#include <re2/re2.h>

#include "ir/value/json_codec.h"
#include "runtime/plan/rules.h"

namespace pravo::preflight {

namespace {

using Clock = std::chrono::steady_clock;

// An error may quote the name that was asked for, or a segment of it, which must not decide what kind of error it is.
std::string without_request_text(std::string text, const Request& request) {
  constexpr size_t kShortest = 6;  // shorter strings are also parts of ordinary words
  Value::tuple({request.id, request.identity, request.arguments}).walk([&](auto /*path*/, const Value& part) {
    if (part.kind() != ValueKind::String) return true;
    llvm::SmallVector<llvm::StringRef> names{part.as_string()};
    llvm::SplitString(part.as_string(), names, "/:.@");
    for (const llvm::StringRef name : names)
      if (name.size() >= kShortest) RE2::GlobalReplace(&text, RE2(RE2::QuoteMeta(name.str()), RE2::Quiet), "_");
    return true;
  });
  return text;
}

Answer failure_of(const provider::Messages& messages, const Request& request) {
  static const RE2 kDenied(
      R"((?i)access ?denied|unauthori[sz]ed|not authori[sz]ed|forbidden|permission.denied|auth(orization|entication)? ?(error|fail))"
      R"(|(status ?code|error|status)[:=]? ?40[13]\b|credentials|expired ?token|token (is|has) expired)");
  static const RE2 kThrottled(
      R"((?i)throttl|rate ?(limit ?)?exceeded|RequestLimitExceeded|too ?many ?requests|SlowDown|(code|error):? 429\b)");
  static const RE2 kUnreachable(
      R"((?i)dial tcp|no such host|connection (refused|reset)|request send failed|i/o timeout|proxyconnect|x509:)");
  static const RE2 kCancelled("context (deadline exceeded|canceled)");
  Answer out{Answer::Kind::Error};
  for (const provider::Message& message : messages) {
    if (message.timed_out) return {Answer::Kind::TimedOut};
    // The provider itself broke down or was stopped.
    if (message.own_summary) return {Answer::Kind::Unreachable, {}, message.summary};
    if (message.severity == Severity::Error) out.error += fmt::format("{}\n{}\n", message.summary, message.detail);
  }
  const std::string text = without_request_text(out.error, request);
  if (!request.late_errors.empty() && RE2::PartialMatch(text, RE2(request.late_errors, RE2::Quiet)))
    return {Answer::Kind::Found, Value::empty_object()};
  if (RE2::PartialMatch(text, kUnreachable))
    out.kind = Answer::Kind::Unreachable;
  else if (RE2::PartialMatch(text, kThrottled))
    out.kind = Answer::Kind::Throttled;
  else if (RE2::PartialMatch(text, kCancelled))
    out.kind = Answer::Kind::TimedOut;
  else if (RE2::PartialMatch(text, kDenied))
    out.kind = Answer::Kind::Denied;
  return out;
}

Answer look_up(provider::Provider& provider, const Request& request, std::chrono::milliseconds timeout) {
  const provider::StateResponse response =
      provider.read_data({request.type, request.arguments, request.provider_meta, timeout});
  if (provider::has_errors(response.messages)) return failure_of(response.messages, request);
  if (response.deferred || !response.state.is_compound() || !response.state.is_wholly_known() ||
      !runtime::shape_faults(request.schema->block, response.state).empty())
    return {Answer::Kind::Error};
  return {Answer::Kind::Found, with_schema_marks(request.schema->block, response.state)};
}

Answer read_answer(provider::Provider& provider, const Request& request, const provider::ReadRequest& asked) {
  const provider::StateResponse read = provider.read_resource(asked);
  if (provider::has_errors(read.messages)) return failure_of(read.messages, request);
  if (read.deferred || read.state.is_unknown()) return {Answer::Kind::Error};
  if (read.state.is_null()) return {Answer::Kind::Absent};
  if (!read.state.is_compound()) return {Answer::Kind::Error};
  return {Answer::Kind::Found, read.state.unknown_as_null()};
}

Answer import_and_read(provider::Provider& provider, const Request& request, std::chrono::milliseconds timeout) {
  if (!request.object.is_null())
    return read_answer(provider, request, {request.type, request.object, {}, request.provider_meta, {}, timeout});
  const Clock::time_point deadline = Clock::now() + timeout;
  const provider::ImportResponse imported = provider.import_resource_state(
      {request.type, request.id.is_null() ? std::string_view() : request.id.as_string(), request.identity, timeout});
  if (provider::has_errors(imported.messages)) return failure_of(imported.messages, request);
  const auto object = std::ranges::find(imported.objects, request.type, &provider::ImportResponse::Object::type);
  if (object == imported.objects.end() || object->state.is_null()) return {Answer::Kind::Absent};
  const auto left = std::chrono::duration_cast<std::chrono::milliseconds>(deadline - Clock::now());
  if (left.count() <= 0) return {Answer::Kind::TimedOut};
  return read_answer(provider, request,
                     {request.type, object->state.unknown_as_null(), object->private_data, request.provider_meta,
                      object->identity, left});
}

Answer ask_once(provider::Provider& provider, const Request& request, std::chrono::milliseconds timeout) {
  if (timeout.count() <= 0) return {Answer::Kind::TimedOut};
  return request.arguments.is_null() ? import_and_read(provider, request, timeout)
                                     : look_up(provider, request, timeout);
}

// An attribute as text, as it would be for the real name.
std::string attribute_text(const Value& object, std::string_view name, std::string_view mark = {}) {
  const Value* value = object.find(name);
  const Result<std::string> json = encode_json(value == nullptr ? Value() : value->without_deep_marks());
  std::string text = json.ok() ? *json : std::string();
  if (!mark.empty()) RE2::GlobalReplace(&text, RE2(fmt::format("(?i){}", mark)), "");
  return text;
}

// Whether it has nothing but zero values and parts of the request.
bool is_blank(const Value& found, const Request& request) {
  const std::string asked = request.key();
  bool blank = true;
  found.walk([&](auto /*path*/, const Value& part) {
    if (part.kind() == ValueKind::String) blank = blank && asked.find(part.as_string()) != std::string::npos;
    if (part.kind() == ValueKind::Number) blank = blank && part.as_number().to_int64() == 0;
    if (part.kind() == ValueKind::Bool) blank = blank && !part.as_bool();
    return blank;
  });
  return blank;
}

// Whether `found` has an attribute that free names do not read as. The second decoy rules out what differs between any
// two reads, such as a time or a hash of the name.
bool differs_from_decoys(provider::Provider& provider, const Request& request, const Value& found,
                         Clock::time_point deadline) {
  std::vector<Value> read;
  for (Request decoy : request.decoys) {
    decoy.provider_meta = request.provider_meta;
    const Answer answer =
        ask_once(provider, decoy, std::chrono::duration_cast<std::chrono::milliseconds>(deadline - Clock::now()));
    if (answer.is_absent(request.missing)) return true;
    // The credentials may be limited to the real name, or the decoy may be too long.
    if (answer.kind != Answer::Kind::Found || answer.found.length() == 0) return !is_blank(found, request);
    read.push_back(answer.found);
    const bool differs = std::ranges::any_of(found.keys().all(), [&](const Str& name) {
      const std::string usual = attribute_text(read.front(), name.view(), kDecoyMarks.front());
      return usual != attribute_text(found, name.view()) &&
             usual == attribute_text(read.back(), name.view(), kDecoyMarks.at(read.size() - 1));
    });
    if (!differs) return false;
  }
  return true;
}

}  // namespace

std::string Request::key() const {
  const Value all = Value::tuple({id, identity, arguments, listing, object}).without_deep_marks();
  return type + encode_typed_json(all, all.type()) + (decoys.empty() ? "" : decoys.front().key());
}

Request look_up_request(const BoundRule& rule, const Value& arguments) {
  return {rule->data, rule.data, {}, {}, arguments.without_deep_marks()};
}

bool Answer::matches(const std::string& pattern) const {
  return !pattern.empty() && !error.empty() && RE2::PartialMatch(error, RE2(pattern, RE2::Quiet));
}

bool Answer::is_absent(const std::string& missing) const {
  static const std::string kNotFound =
      "(?i:not ?found|no matching|does ?not ?exist|(could ?not|couldn't|unable to) find|no results|empty result|"
      "no such (file|key|object))|NoSuch[A-Z]";
  return kind == Kind::Absent || (kind == Kind::Error && matches(missing.empty() ? kNotFound : missing));
}

std::string_view Answer::reason() const {
  switch (kind) {
    case Kind::AnyName:
      return "the provider reads the same for any name, and the rule has no `exists`";
    case Kind::OtherObject:
      return "the provider read an object with another name";
    case Kind::Denied:
      return "permission was denied";
    case Kind::Throttled:
      return "the API throttled the requests";
    case Kind::Unreachable:
      return "the API is unreachable";
    case Kind::TimedOut:
      // A provider retries a throttled request by itself.
      return "the API was slow, unreachable or throttling";
    case Kind::OutOfTime:
      return "the pre-flight timeout expired";
    case Kind::OverBudget:
      return "the service has a low rate limit, and its `request_budget` is used up";
    case Kind::Interrupted:
      return "the run was interrupted";
    case Kind::Absent:
    case Kind::Found:
    case Kind::Error:
      break;
  }
  return "the provider reported an error";
}

Answer perform(provider::Provider& provider, const Request& request, std::chrono::milliseconds timeout) {
  const Clock::time_point deadline = Clock::now() + timeout;
  Answer answer = ask_once(provider, request, timeout);
  if (answer.kind == Answer::Kind::Found && answer.found.length() > 0 &&
      !differs_from_decoys(provider, request, answer.found, deadline))
    return {Answer::Kind::AnyName};
  if (!request.listing.is_null() && (answer.kind == Answer::Kind::Found || answer.is_absent(request.missing))) {
    const Request list{request.type, request.schema, {}, {}, request.listing, request.provider_meta};
    answer.listed =
        ask_once(provider, list, std::chrono::duration_cast<std::chrono::milliseconds>(deadline - Clock::now())).found;
  }
  return answer;
}

}  // namespace pravo::preflight
