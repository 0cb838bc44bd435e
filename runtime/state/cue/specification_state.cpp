#include "runtime/state/cue/specification_state.h"

#include "ir/base/text_encoding.h"
#include "ir/program/cue_addresses.h"

namespace pravo::runtime {

namespace {

class SpecificationStateCodec : public StateCodec {
 public:
  std::optional<State> decode(std::string_view document, std::string_view name, Diagnostics& diags) const override {
    return read_specification_state(document, name, diags);
  }
  void encode(const State& state, StateSchemas& schemas, TextSink sink) const override {
    write_specification_state(state, schemas, sink);
  }
  // The journal holds JSON. Terraform's form of a resource fits, since it has the name apart from type and mode.
  std::string encode_instance(const StateResource& resource, const StateInstance& instance,
                              StateSchemas& schemas) const override {
    return format_instance(resource, instance, schemas);
  }
  std::expected<State, std::string> decode_instances(const std::vector<std::string_view>& records) const override {
    return parse_resources(records, cue_addresses());
  }
  const AddressSyntax& addresses() const override { return cue_addresses(); }
  bool has_transactions() const override { return true; }
};

}  // namespace

const StateCodec& specification_state_codec() {
  static const SpecificationStateCodec kCodec;
  return kCodec;
}

bool looks_like_specification_state(std::string_view text) { return without_byte_order_mark(text).starts_with("-- "); }

}  // namespace pravo::runtime
