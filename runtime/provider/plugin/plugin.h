// A provider that is installed as a plugin: a program of its own, started when it is needed, spoken to over gRPC.
#pragma once

#include <atomic>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "ir/base/environment.h"
#include "runtime/provider/provider.h"
#include "runtime/provider/run_log.h"
#include "runtime/provider/schema_store.h"

namespace pravo::provider {

class PluginSession;

struct PluginOptions {
  std::string address;     // host/namespace/type, for messages
  std::string executable;  // empty where it runs already
  // Of a plugin that somebody else started (TF_REATTACH_PROVIDERS): where it listens. It is never ended from here.
  std::string target;
  int protocol = 0;
  std::string cache_directory;  // of schemas; empty: none
  Environment environment;
  Release release;
  // Says why the executable must not be started, or nothing. Empty: anybody may have written it.
  std::function<std::string(const std::atomic<int>* stop)> check;
  bool has_objects = true;                 // as Provider::has_objects()
  const std::atomic<int>* stop = nullptr;  // how often the user asked to stop; may be null
  RunLog* log = nullptr;                   // null: nobody wants to read it
};

// What all configurations of one provider share: its schemas, and a process that was started to ask for them.
class Plugin : public std::enable_shared_from_this<Plugin> {
 public:
  explicit Plugin(PluginOptions options);
  ~Plugin();

  const PluginOptions& options() const { return options_; }
  // Finds the schemas: in the cache, else by asking a process. Errors say why there are none. Later calls are free.
  const Messages& load();
  // After load() without errors.
  const ProviderSchema& schema() const { return *schema_; }
  const SchemaFacts& facts() const { return store_->facts(); }
  // Whether modules may tell the provider about themselves.
  bool has_meta() const { return store_->find(SchemaKind::ProviderMeta, "").has_value(); }

  // A process that is not configured. Null, after errors in `messages`.
  std::unique_ptr<PluginSession> start(Messages& messages);

 private:
  void load_locked();
  std::unique_ptr<PluginSession> open_session(Messages& messages);

  const PluginOptions options_;
  std::once_flag checked_;
  std::string refusal_;
  std::mutex mutex_;
  bool loaded_ = false;
  Messages faults_;
  std::shared_ptr<const SchemaStore> store_;
  std::optional<ProviderSchema> schema_;
  std::unique_ptr<PluginSession> spare_;  // it answered for its schemas, and has done nothing else
};

// One configuration of the provider.
std::unique_ptr<Provider> make_plugin_client(std::shared_ptr<Plugin> plugin);

}  // namespace pravo::provider
