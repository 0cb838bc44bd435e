// A provider's schemas: from the cache, or from the provider itself.
#include <algorithm>

#include <fmt/format.h>
#include <tfplugin6.pb.h>

#include "runtime/provider/plugin/plugin.h"
#include "runtime/provider/protocol/convert.h"
#include "runtime/provider/protocol/session.h"
#include "runtime/provider/schema_cache.h"
#include "runtime/support/named_lock.h"

namespace pravo::provider {

namespace {

using Response = tfplugin6::GetProviderSchema::Response;
using Identities = tfplugin6::GetResourceIdentitySchemas::Response;

// A provider that is older than identities has none. False, after errors.
bool ask_identities(PluginSession& session, std::string_view address, Identities& out, Messages& messages) {
  std::string answer;
  bool too_old = false;
  if (!session.call(Method::GetResourceIdentitySchemas, "", answer, messages, &too_old)) return too_old;
  if (out.ParseFromString(answer))
    read_diagnostics(out.diagnostics(), messages);
  else
    messages.push_back(malformed_answer(address, Method::GetResourceIdentitySchemas));
  return !has_errors(messages);
}

std::shared_ptr<const SchemaStore> to_store(const Response& response, const Identities& identities, int protocol) {
  SchemaFacts facts;
  facts.protocol = protocol;
  facts.capabilities.plan_destroy = response.server_capabilities().plan_destroy();
  facts.capabilities.move_resource_state = response.server_capabilities().move_resource_state();
  facts.capabilities.generate_resource_config = response.server_capabilities().generate_resource_config();
  facts.schema_optional = response.server_capabilities().get_provider_schema_optional();
  std::vector<SchemaPart> parts;
  if (!response.provider().empty()) parts.push_back({SchemaKind::Provider, "", response.provider()});
  if (!response.provider_meta().empty()) parts.push_back({SchemaKind::ProviderMeta, "", response.provider_meta()});
  auto add = [&](SchemaKind kind, const google::protobuf::Map<std::string, std::string>& schemas) {
    for (const auto& [name, schema] : schemas) parts.push_back({kind, name, schema});
  };
  add(SchemaKind::Resource, response.resource_schemas());
  add(SchemaKind::DataSource, response.data_source_schemas());
  add(SchemaKind::EphemeralResource, response.ephemeral_resource_schemas());
  add(SchemaKind::ListResource, response.list_resource_schemas());
  for (const auto& [name, action] : response.action_schemas())
    parts.push_back({SchemaKind::Action, name, action.schema()});
  add(SchemaKind::Function, response.functions());
  add(SchemaKind::Identity, identities.identity_schemas());
  return SchemaStore::make(facts, std::move(parts));
}

// The legacy SDK reports a required argument as optional while the environment variable with its default is set.
bool may_depend_on_environment(const ProviderSchema& schema) {
  return std::ranges::any_of(schema.provider.attributes, &SchemaAttribute::required);
}

}  // namespace

Plugin::Plugin(PluginOptions options) : options_(std::move(options)) {}
Plugin::~Plugin() = default;

const Messages& Plugin::load() {
  std::lock_guard lock(mutex_);
  if (!loaded_) load_locked();
  loaded_ = true;
  return faults_;
}

void Plugin::load_locked() {
  const auto open = [this](const std::shared_ptr<const SchemaStore>& store) {
    schema_.reset();
    return open_schemas(store).transform([&](ProviderSchema schema) {
      schema_ = std::move(schema);
      store_ = store;
    });
  };
  const auto filling = runtime::lock_by_name("schemas of " + options_.address);
  FileCache cache(options_.cache_directory, kSchemas, options_.executable);
  if (std::shared_ptr<const SchemaStore> cached = cache.read_schemas())
    if (open(cached) && !may_depend_on_environment(*schema_)) return;

  std::unique_ptr<PluginSession> session = open_session(faults_);
  std::string answer;
  if (session == nullptr || !session->call(Method::GetProviderSchema, "", answer, faults_)) return;
  Response response;
  if (!response.ParseFromString(answer)) {
    faults_.push_back(malformed_answer(options_.address, Method::GetProviderSchema));
    return;
  }
  read_diagnostics(response.diagnostics(), faults_);
  if (has_errors(faults_)) return;
  Identities identities;
  if (!ask_identities(*session, options_.address, identities, faults_)) return;
  std::shared_ptr<const SchemaStore> store = to_store(response, identities, session->protocol());
  if (const auto opened = open(store); !opened) {
    Message message;
    message.summary = fmt::format("the provider `{}` cannot be used: {}", options_.address, opened.error());
    faults_.push_back(std::move(message));
    return;
  }
  spare_ = std::move(session);
  cache.write_schemas(*store);
}

std::unique_ptr<PluginSession> Plugin::open_session(Messages& messages) {
  if (options_.check) {
    std::call_once(checked_, [this] { refusal_ = options_.check(options_.stop); });
    if (!refusal_.empty()) {
      Message message;
      message.summary = fmt::format("the provider `{}` was not started: {}", options_.address, refusal_);
      message.detail = "run `pravoc init` to reinstall it";
      messages.push_back(std::move(message));
      return nullptr;
    }
  }
  return PluginSession::open(options_, messages);
}

std::unique_ptr<PluginSession> Plugin::start(Messages& messages) {
  {
    std::lock_guard lock(mutex_);
    if (spare_ != nullptr) return std::move(spare_);
  }
  std::unique_ptr<PluginSession> session = open_session(messages);
  if (session == nullptr || store_ == nullptr || store_->facts().schema_optional) return session;
  // Older providers make ready for all else while they answer this.
  std::string answer;
  if (!session->call(Method::GetProviderSchema, "", answer, messages)) return nullptr;
  return session;
}

}  // namespace pravo::provider
