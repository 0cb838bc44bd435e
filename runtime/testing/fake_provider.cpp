#include "runtime/testing/fake_provider.h"

#include <algorithm>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "ir/value/json_codec.h"

namespace pravo::testing {

SchemaAttribute attribute(std::string_view spec, Type type) {
  SchemaAttribute out;
  size_t colon = spec.find(':');
  out.name = spec.substr(0, colon);
  out.type = std::move(type);
  for (char c : colon == std::string_view::npos ? std::string_view() : spec.substr(colon + 1)) {
    out.required |= c == 'r';
    out.optional |= c == 'o';
    out.computed |= c == 'c';
    out.sensitive |= c == 's';
    out.write_only |= c == 'w';
  }
  return out;
}

Schema schema(std::vector<SchemaAttribute> attributes, std::vector<SchemaNestedBlock> blocks) {
  Schema out;
  out.block.attributes = std::move(attributes);
  out.block.blocks = std::move(blocks);
  out.block.finish();
  return out;
}

SchemaNestedBlock block(std::string name, NestingMode nesting, std::vector<SchemaAttribute> attributes) {
  SchemaNestedBlock out;
  out.name = std::move(name);
  out.nesting = nesting;
  out.block.attributes = std::move(attributes);
  return out;
}

namespace {

using provider::Messages;

// A value on one line: what is null or empty is left out of objects, `?` is unknown.
std::string show(const Value& value) {
  if (value.is_unknown()) return "?";
  if (value.is_null()) return "null";
  if (!value.is_compound()) return debug_string(value);
  const bool keyed = value.is_keyed();
  std::string out;
  for (size_t i = 0; i < value.length(); ++i) {
    const Value& part = value.element(i);
    if (keyed && (part.is_null() || (part.is_compound() && part.length() == 0))) continue;
    if (!out.empty()) out += ", ";
    if (keyed) out += fmt::format("{}=", value.key(i).view());
    out += show(part);
  }
  return keyed ? "{" + out + "}" : "[" + out + "]";
}

// Every attribute in an object, at any depth, as `change` makes it.
using Change = std::function<Value(const SchemaAttribute&, const Value&)>;
Value rebuild(const SchemaBlock& schema, const Value& value, const Change& change);

Value rebuild_nested(NestingMode nesting, const SchemaBlock& schema, const Value& value, const Change& change) {
  if (!value.is_compound()) return value;
  if (nesting == NestingMode::Single || nesting == NestingMode::Group) return rebuild(schema, value, change);
  std::vector<Value> out;
  for (const Value& element : value.elements()) out.push_back(rebuild(schema, element, change));
  switch (value.kind()) {
    case ValueKind::Map:
      return Value::map(value.type().element(), value.keys(), std::move(out));
    case ValueKind::Object:
      return Value::object(value.keys(), std::move(out));
    case ValueKind::Set:
      return Value::set(value.type().element(), std::move(out));
    case ValueKind::List:
      return Value::list(value.type().element(), std::move(out));
    default:
      return Value::tuple(std::move(out));
  }
}

Value rebuild(const SchemaBlock& schema, const Value& value, const Change& change) {
  if (!value.is_compound()) return value;
  std::vector<Value> out(value.elements().begin(), value.elements().end());
  for (size_t i = 0; i < out.size(); ++i) {
    if (schema.members[i] >= 0) {
      const SchemaAttribute& attribute = schema.attributes[static_cast<size_t>(schema.members[i])];
      if (attribute.nested != nullptr)
        out[i] = rebuild_nested(attribute.nested->nesting, attribute.nested->block, out[i], change);
      out[i] = change(attribute, out[i]);
    } else {
      const SchemaNestedBlock& nested = schema.blocks[static_cast<size_t>(-1 - schema.members[i])];
      out[i] = rebuild_nested(nested.nesting, nested.block, out[i], change);
    }
  }
  return Value::object(schema.keys, std::move(out));
}

class FakeProvider : public provider::Provider {
 public:
  FakeProvider(FakeBehaviour& behaviour, FakeLog& log) : b_(behaviour), log_(log) {}
  ~FakeProvider() override {
    if (configured_) say("end");
  }

  const ProviderSchema& schema() override { return b_.schema; }
  provider::Capabilities capabilities() override { return b_.capabilities; }
  bool immediate() const override { return b_.immediate; }
  // What takes its time stands for a cloud.
  bool has_objects() const override { return !b_.immediate; }

  Messages validate_provider(const Value& config) override {
    const Value* name = config.is_compound() ? config.find("name") : nullptr;
    if (name != nullptr && name->kind() == ValueKind::String) name_ = name->as_string();
    Messages messages;
    run({"validate-provider"}, {}, config, &config, [&](FakeCall& call) { call.messages = &messages; });
    return messages;
  }
  Messages configure(const Value& config) override {
    configured_ = true;
    say("configure " + show(config));
    Messages messages;
    run({"configure"}, {}, config, &config, [&](FakeCall& call) { call.messages = &messages; });
    return messages;
  }
  void stop() override {
    say("stop");
    if (b_.on_stop) b_.on_stop();
  }

  Messages validate_resource(const provider::ConfigRequest& request) override { return validate(request); }
  Messages validate_data(const provider::ConfigRequest& request) override { return validate(request); }
  Messages validate_ephemeral(const provider::ConfigRequest& request) override { return validate(request); }

  provider::StateResponse upgrade_resource_state(const provider::UpgradeRequest& request) override {
    say(fmt::format("upgrade {} from {}", request.type, request.version));
    provider::StateResponse response;
    // What the schema has no more is dropped, what is new is null.
    auto old = nlohmann::json::parse(request.json, nullptr, false);
    nlohmann::json now = nlohmann::json::object();
    const SchemaBlock& schema = block(request.type);
    for (const Str& key : schema.keys.all()) {
      std::string name(key.view());
      if (old.is_object() && old.contains(name)) now[name] = old[name];
    }
    Value empty = empty_block(schema);
    for (size_t i = 0; i < schema.keys.size(); ++i)
      if (std::string name(schema.keys[i]); !now.contains(name))
        now[name] = nlohmann::json::parse(encode_typed_json(empty.element(i), empty.element(i).type()));
    Result<Value> state = decode_known_attributes(now.dump(), schema.type);
    if (state.ok())
      response.state = std::move(*state);
    else
      response.messages.push_back({Severity::Error, "not of the schema", state.error().text(), {}});
    run({"upgrade"}, request.type, response.state, nullptr, [&](FakeCall& call) { fill_in(call, response); });
    return response;
  }

  provider::StateResponse read_resource(const provider::ReadRequest& request) override {
    say(fmt::format("read {} {}{}", request.type, show(request.state), private_text(request.private_data)));
    provider::StateResponse response;
    response.state = request.state;
    response.private_data = request.private_data;
    run({"read"}, request.type, request.state, nullptr, [&](FakeCall& call) { fill_in(call, response); });
    if (b_.on_read) b_.on_read(request, response);
    return response;
  }

  provider::PlanResponse plan_resource_change(const provider::PlanRequest& request) override {
    say(fmt::format("plan {} {} -> {}{}", request.type, show(request.prior), show(request.proposed),
                    private_text(request.prior_private)));
    provider::PlanResponse response;
    response.planned_private = request.prior_private;
    response.planned = plan(request, response.requires_replace);
    run({"plan"}, request.type, request.config.is_null() ? request.prior : request.config, &request.config,
        [&](FakeCall& call) {
          call.messages = &response.messages;
          call.result = &response.planned;
          call.replace = &response.requires_replace;
          call.private_data = &response.planned_private;
          call.legacy = &response.legacy_type_system;
          call.deferred = &response.deferred;
        });
    if (b_.on_plan) b_.on_plan(request, response);
    return response;
  }

  provider::ApplyResponse apply_resource_change(const provider::ApplyRequest& request) override {
    provider::ApplyResponse response;
    const bool gone = request.planned.is_null();
    std::string_view what = gone ? "delete" : request.prior.is_null() ? "create" : "update";
    say(fmt::format("{} {} {}{}", what, request.type, show(gone ? request.prior : request.planned),
                    private_text(request.planned_private)));
    response.state = gone ? request.planned : fill(block(request.type), request.planned);
    response.private_data = request.planned_private;
    std::vector<std::string_view> names{what};
    if (!gone) names.emplace_back("apply");
    run(std::move(names), request.type, gone ? request.prior : request.planned, &request.config, [&](FakeCall& call) {
      call.messages = &response.messages;
      call.optional_result = &response.state;
      call.private_data = &response.private_data;
      call.legacy = &response.legacy_type_system;
    });
    if (b_.on_apply) b_.on_apply(request, response);
    return response;
  }

  provider::ImportResponse import_resource_state(const provider::ImportRequest& request) override {
    return b_.on_import ? b_.on_import(request) : provider::ImportResponse();
  }

  provider::StateResponse read_data(const provider::ConfigRequest& request) override {
    say(fmt::format("read-data {} {}", request.type, show(request.config)));
    provider::StateResponse response;
    response.state = fill(b_.schema.data_sources.find(request.type)->block, request.config);
    run({"read-data"}, request.type, request.config, &request.config, [&](FakeCall& call) { fill_in(call, response); });
    if (b_.on_read_data) b_.on_read_data(request, response);
    return response;
  }

  provider::OpenResponse open_ephemeral(const provider::ConfigRequest& request) override {
    say(fmt::format("open {} {}", request.type, show(request.config)));
    provider::OpenResponse response;
    response.result = fill(b_.schema.ephemeral_resources.find(request.type)->block, request.config);
    run({"open"}, request.type, request.config, &request.config, [&](FakeCall& call) {
      fill_in(call, response);
      call.result = &response.result;
      call.renew_at = &response.renew_at;
    });
    return response;
  }

  provider::RenewResponse renew_ephemeral(std::string_view type, std::string_view private_data) override {
    say(fmt::format("renew {}{}", type, private_text(private_data)));
    provider::RenewResponse response;
    run({"renew"}, type, Value::string(private_data), nullptr, [&](FakeCall& call) {
      call.messages = &response.messages;
      call.private_data = &response.private_data;
      call.renew_at = &response.renew_at;
    });
    return response;
  }

  Messages close_ephemeral(std::string_view type, std::string_view private_data) override {
    say(fmt::format("close {}{}", type, private_text(private_data)));
    Messages messages;
    run({"close"}, type, Value::string(private_data), nullptr, [&](FakeCall& call) { call.messages = &messages; });
    return messages;
  }

  Messages validate_action(const provider::ConfigRequest& request) override { return validate(request); }

  provider::PlanActionResponse plan_action(const provider::ConfigRequest& request) override {
    say(fmt::format("plan-action {} {}", request.type, show(request.config)));
    provider::PlanActionResponse response;
    run({"plan-action"}, request.type, request.config, &request.config, [&](FakeCall& call) {
      call.messages = &response.messages;
      call.deferred = &response.deferred;
    });
    return response;
  }

  // Its progress message repeats the configuration.
  Messages invoke_action(const provider::ConfigRequest& request, const provider::ActionProgress& progress) override {
    say(fmt::format("invoke {} {}", request.type, show(request.config)));
    progress("got " + show(request.config));
    Messages messages;
    run({"invoke"}, request.type, request.config, &request.config, [&](FakeCall& call) { call.messages = &messages; });
    if (b_.on_invoke) b_.on_invoke(request, messages);
    return messages;
  }

  Messages validate_list(const provider::ValidateListRequest& request) override {
    return validate({request.type, request.config});
  }

  Messages list_resource(const provider::ListRequest& request, const provider::ListReceiver& receive) override {
    say(fmt::format("list {} {}", request.type, show(request.config)));
    return b_.on_list ? b_.on_list(request, receive) : Messages();
  }

  // The first argument, where the result has its type.
  Result<Value> call_function(std::string_view name, std::span<const Value> arguments) override {
    std::string text;
    for (const Value& argument : arguments) text += (text.empty() ? "" : ", ") + show(argument);
    say(fmt::format("function {}({})", name, text));
    const Type& type = b_.schema.functions.find(name)->second.result;
    Value result = !arguments.empty() && arguments[0].type() == type ? arguments[0] : Value::null(type);
    Messages messages;
    run({"function"}, name, result, nullptr, [&](FakeCall& call) {
      call.result = &result;
      call.messages = &messages;
    });
    if (provider::has_errors(messages)) return fail(EvalErrorKind::Value, messages[0].summary, 0);
    return result;
  }

 private:
  void say(std::string line) { log_.add(name_.empty() ? std::move(line) : fmt::format("{}: {}", name_, line)); }
  static std::string private_text(std::string_view data) {
    return data.empty() ? std::string() : fmt::format(" private {}", data);
  }

  template <class F>
  void run(std::vector<std::string_view> names, std::string_view type, const Value& object, const Value* config,
           F complete) {
    FakeCall call;
    call.names = std::move(names);
    call.type = type;
    call.instance = name_;
    Value about = object;  // the result may be changed
    call.object = &about;
    call.config = config;
    complete(call);
    b_.script.run(call);
  }
  template <class Response>
  static void fill_in(FakeCall& call, Response& response) {
    call.messages = &response.messages;
    call.private_data = &response.private_data;
    call.deferred = &response.deferred;
    if constexpr (requires { response.state; }) call.result = &response.state;
  }

  Messages validate(const provider::ConfigRequest& request) {
    say(fmt::format("validate {} {}", request.type, show(request.config)));
    Messages messages;
    run({"validate"}, request.type, request.config, &request.config,
        [&](FakeCall& call) { call.messages = &messages; });
    if (b_.on_validate) b_.on_validate(request, messages);
    return messages;
  }

  const SchemaBlock& block(std::string_view type) { return b_.schema.resources.find(type)->block; }

  // Computed attributes that are not set become unknown when the object is made or changed, all but `id`, and those in
  // blocks when the block is new; write-only ones vanish.
  Value plan(const provider::PlanRequest& request, std::vector<Path>& replace) {
    if (request.proposed.is_null()) return request.proposed;
    const SchemaBlock& schema = block(request.type);
    const bool create = request.prior.is_null();
    Value proposed = rebuild(schema, request.proposed, [](const SchemaAttribute& attribute, const Value& value) {
      return attribute.write_only ? Value::null(attribute.type) : value;
    });
    bool changes = create;
    for (size_t i = 0; i < schema.keys.size() && !create; ++i) {
      if (proposed.element(i).equals_raw(request.prior.element(i))) continue;
      changes = true;
      std::string name(schema.keys[i]);
      if (std::find(b_.force_new.begin(), b_.force_new.end(), name) != b_.force_new.end())
        replace.push_back({PathStep::attribute(Str(name))});
    }
    if (!changes) return proposed;
    proposed = rebuild(schema, proposed, [](const SchemaAttribute& attribute, const Value& value) {
      return attribute.computed && value.is_null() ? Value::unknown(attribute.type) : value;
    });
    std::vector<Value> values(proposed.elements().begin(), proposed.elements().end());
    for (size_t i = 0; i < values.size(); ++i) {
      if (schema.members[i] < 0) continue;
      const SchemaAttribute& attribute = schema.attributes[static_cast<size_t>(schema.members[i])];
      bool keeps = !create && (attribute.name == "id" || attribute.optional) && replace.empty();
      if (attribute.computed && request.config.element(i).is_null() && !keeps)
        values[i] = Value::unknown(attribute.type);
    }
    return Value::object(schema.keys, std::move(values));
  }

  // Computed strings that are unknown, or not set, become "made-NAME"; other unknowns are null.
  Value fill(const SchemaBlock& schema, const Value& planned) {
    const bool final_values = planned.is_wholly_known();
    return rebuild(schema, planned, [&](const SchemaAttribute& attribute, const Value& value) {
      bool open = value.is_unknown() || (attribute.computed && value.is_null() && final_values);
      if (open && attribute.type == Type::string()) return Value::string("made-" + attribute.name);
      return value.unknown_as_null();
    });
  }

  FakeBehaviour& b_;
  FakeLog& log_;
  std::string name_;
  bool configured_ = false;
};

}  // namespace

std::unique_ptr<provider::Provider> make_fake_provider(FakeBehaviour& behaviour, FakeLog& log) {
  return std::make_unique<FakeProvider>(behaviour, log);
}

}  // namespace pravo::testing
