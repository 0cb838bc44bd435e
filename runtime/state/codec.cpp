#include "runtime/state/codec.h"

namespace pravo::runtime {

namespace {

class StateV4Codec : public StateCodec {
 public:
  std::optional<State> decode(std::string_view document, std::string_view name, Diagnostics& diags) const override {
    return parse_state(document, name, diags);
  }
  void encode(const State& state, StateSchemas& schemas, TextSink sink) const override {
    stream_state(state, schemas, state.one_line ? StateLayout::OneLine : StateLayout::File, sink);
    if (state.one_line) sink("\n");
  }
  std::string encode_instance(const StateResource& resource, const StateInstance& instance,
                              StateSchemas& schemas) const override {
    return format_instance(resource, instance, schemas);
  }
  std::expected<State, std::string> decode_instances(const std::vector<std::string_view>& records) const override {
    return parse_resources(records);
  }
  const AddressSyntax& addresses() const override { return terraform_addresses(); }
};

}  // namespace

const StateCodec& state_v4_codec() {
  static const StateV4Codec kCodec;
  return kCodec;
}

}  // namespace pravo::runtime
