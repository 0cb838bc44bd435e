// The address syntax of the Terraform language.
#include <algorithm>
#include <charconv>

#include "ir/base/unicode.h"
#include "ir/base/url_text.h"
#include "ir/program/address_syntax.h"
#include "ir/program/walk.h"
#include "ir/value/quoted.h"

namespace pravo {

namespace {

bool is_name_byte(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' || c == '-' ||
         (static_cast<unsigned char>(c) >= 0x80);
}

// Reads the parts of an address from the left.
class AddressCursor {
 public:
  explicit AddressCursor(std::string_view text) : rest_(text) {}

  bool done() const { return rest_.empty(); }
  std::string_view rest() const { return rest_; }
  bool take(std::string_view prefix) {
    if (!rest_.starts_with(prefix)) return false;
    rest_.remove_prefix(prefix.size());
    return true;
  }
  bool name(std::string& out) {
    size_t n = 0;
    while (n < rest_.size() && is_name_byte(rest_[n])) ++n;
    if (n == 0) return false;
    out.assign(rest_.substr(0, n));
    rest_.remove_prefix(n);
    return true;
  }
  // `"..."` with the escapes of append_quoted().
  bool quoted(std::string& out) {
    if (!take("\"")) return false;
    out.assign(rest_.begin(),
               std::ranges::find_if(rest_, [](char c) { return c == '"' || c == '\\' || c == '$' || c == '%'; }));
    rest_.remove_prefix(out.size());
    while (!rest_.empty()) {
      char c = rest_[0];
      if (c == '"') {
        rest_.remove_prefix(1);
        return true;
      }
      if (c == '\\') {
        if (!escape(out)) return false;
        continue;
      }
      if ((c == '$' || c == '%') && rest_.size() >= 3 && rest_[1] == c && rest_[2] == '{') {
        out += c;
        out += '{';
        rest_.remove_prefix(3);
        continue;
      }
      out += c;
      rest_.remove_prefix(1);
    }
    return false;
  }
  // An optional `[key]`.
  bool key(InstanceKey& out) {
    out = InstanceKey::none();
    if (!take("[")) return true;
    std::string text;
    if (!rest_.empty() && rest_[0] == '"') {
      if (!quoted(text)) return false;
      out = InstanceKey::named(normalized(text));
    } else {
      size_t n = 0;
      while (n < rest_.size() && rest_[n] >= '0' && rest_[n] <= '9') ++n;
      uint64_t number = 0;
      auto [end, error] = std::from_chars(rest_.data(), rest_.data() + n, number);
      if (n == 0 || error != std::errc()) return false;
      rest_.remove_prefix(n);
      out = InstanceKey::at(number);
    }
    return take("]");
  }
  // `module.a["k"]` steps, as long as there are any.
  bool modules(std::vector<ModulePath::Step>& steps) {
    while (rest_.starts_with("module.")) {
      take("module.");
      ModulePath::Step step;
      if (!name(step.name) || !key(step.key)) return false;
      steps.push_back(std::move(step));
      if (done()) return true;
      if (!take(".")) return false;
    }
    return true;
  }

 private:
  bool escape(std::string& out) {
    if (rest_.size() < 2) return false;
    char c = rest_[1];
    rest_.remove_prefix(2);
    switch (c) {
      case 'n':
        out += '\n';
        return true;
      case 'r':
        out += '\r';
        return true;
      case 't':
        out += '\t';
        return true;
      case '"':
        out += '"';
        return true;
      case '\\':
        out += '\\';
        return true;
      case 'u':
        return code_point(out, 4);
      case 'U':
        return code_point(out, 8);
    }
    return false;
  }
  bool code_point(std::string& out, size_t digits) {
    if (rest_.size() < digits) return false;
    uint32_t value = 0;
    auto [end, error] = std::from_chars(rest_.data(), rest_.data() + digits, value, 16);
    if (error != std::errc() || end != rest_.data() + digits || value > 0x10ffff) return false;
    rest_.remove_prefix(digits);
    if (value < 0x80) {
      out += static_cast<char>(value);
    } else if (value < 0x800) {
      out += static_cast<char>(0xc0 | (value >> 6));
      out += static_cast<char>(0x80 | (value & 0x3f));
    } else if (value < 0x10000) {
      out += static_cast<char>(0xe0 | (value >> 12));
      out += static_cast<char>(0x80 | ((value >> 6) & 0x3f));
      out += static_cast<char>(0x80 | (value & 0x3f));
    } else {
      out += static_cast<char>(0xf0 | (value >> 18));
      out += static_cast<char>(0x80 | ((value >> 12) & 0x3f));
      out += static_cast<char>(0x80 | ((value >> 6) & 0x3f));
      out += static_cast<char>(0x80 | (value & 0x3f));
    }
    return true;
  }

  std::string_view rest_;
};

std::string_view prefix_of(NameKind kind) {
  switch (kind) {
    case NameKind::Variable:
      return "var.";
    case NameKind::Local:
      return "local.";
    case NameKind::Output:
      return "output.";
    case NameKind::Check:
      return "check.";
    case NameKind::ModuleCall:
      return "module.";
  }
  PRAVOC_UNREACHABLE();
}

class TerraformAddresses : public AddressSyntax {
 public:
  std::string resource(ResourceMode mode, std::string_view type, std::string_view name) const override {
    std::string out;
    out.reserve(type.size() + name.size() + 8);  // a key usually follows
    if (mode != ResourceMode::Managed) out.append(resource_mode_text(mode)).push_back('.');
    out.append(type).push_back('.');
    out.append(name);
    return out;
  }
  std::string named(NameKind kind, std::string_view name) const override {
    return std::string(prefix_of(kind)).append(name);
  }
  std::optional<InstanceAddress> parse_instance(std::string_view text) const override {
    return InstanceAddress::parse(text);
  }
  std::optional<ModulePath> parse_module(std::string_view text) const override { return ModulePath::parse(text); }
};

}  // namespace

const AddressSyntax& terraform_addresses() {
  static const TerraformAddresses kSyntax;
  return kSyntax;
}

std::optional<ModulePath> ModulePath::parse(std::string_view text) {
  AddressCursor cursor(text);
  std::vector<Step> steps;
  if (!cursor.modules(steps) || !cursor.done() || text.ends_with('.')) return std::nullopt;
  return ModulePath(std::move(steps));
}

std::optional<InstanceAddress> InstanceAddress::parse(std::string_view text) {
  AddressCursor cursor(text);
  std::vector<ModulePath::Step> steps;
  if (!cursor.modules(steps)) return std::nullopt;
  InstanceAddress out;
  if (!steps.empty()) out.resource.module = std::make_shared<const ModulePath>(ModulePath(std::move(steps)));
  if (cursor.take("data."))
    out.resource.mode = ResourceMode::Data;
  else if (cursor.take("ephemeral."))
    out.resource.mode = ResourceMode::Ephemeral;
  else if (cursor.take("action."))
    out.resource.mode = ResourceMode::Action;
  if (!cursor.name(out.resource.type) || !cursor.take(".") || !cursor.name(out.resource.name)) return std::nullopt;
  // `resource.` is an optional prefix, but may also be a type.
  if (out.resource.mode == ResourceMode::Managed && out.resource.type == "resource" && cursor.take(".")) {
    out.resource.type = out.resource.name;
    if (!cursor.name(out.resource.name)) return std::nullopt;
  }
  if (!cursor.key(out.key) || !cursor.done()) return std::nullopt;
  return out;
}

std::string ProviderConfigAddress::to_string() const {
  std::string out;
  if (!module.empty()) out = module + ".";
  out += "provider[";
  append_quoted(out, provider);
  out += ']';
  if (!alias.empty()) out += "." + alias;
  return out;
}

std::optional<ProviderConfigAddress> ProviderConfigAddress::parse(std::string_view text) {
  AddressCursor cursor(text);
  std::vector<ModulePath::Step> steps;
  if (!cursor.modules(steps)) return std::nullopt;
  ProviderConfigAddress out;
  out.module = ModulePath(std::move(steps)).text();
  if (!cursor.take("provider[") || !cursor.quoted(out.provider) || !cursor.take("]")) return std::nullopt;
  // Earlier releases recorded the port 443 if the source named it.
  if (const size_t slash = out.provider.find('/'); slash != std::string::npos)
    out.provider.replace(0, slash, registry_host(std::string_view(out.provider).substr(0, slash)));
  if (cursor.done()) return out;
  // In a specification the alias is a CUE path.
  if (!cursor.take(".") || cursor.done()) return std::nullopt;
  out.alias = cursor.rest();
  return out;
}

InstanceKey take_provider_key(std::string& address) {
  const std::optional<ProviderConfigAddress> config = ProviderConfigAddress::parse(address);
  const size_t bracket = config ? config->alias.find('[') : std::string::npos;
  if (bracket == std::string::npos) return {};
  const std::string_view written = std::string_view(config->alias).substr(bracket);
  AddressCursor cursor(written);
  std::string key;
  if (!cursor.take("[") || !cursor.quoted(key) || !cursor.take("]") || !cursor.done()) return {};
  address.resize(address.size() - written.size());
  return InstanceKey::named(std::string_view(key));
}

InstanceKey::Kind key_kind(const ModuleBody& body, InstId expand) {
  if (!expand.valid() || is_enabled_switch(body, expand)) return InstanceKey::Kind::None;
  return body.inst(expand).kind == OpKind::ExpandCount ? InstanceKey::Kind::Number : InstanceKey::Kind::String;
}

}  // namespace pravo
