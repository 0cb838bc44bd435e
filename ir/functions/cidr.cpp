// IP prefixes: cidrcontains cidrhost cidrnetmask cidrsubnet cidrsubnets, for IPv4 and IPv6.
#include <fmt/format.h>

#include "ir/base/ip_address.h"
#include "ir/functions/call.h"
#include "ir/value/number_rep.h"

namespace pravo::functions {

namespace {

// Unlike the compiler's own, it may be shifted by all its bits.
using IpAddress = boost::multiprecision::uint128_t;

IpAddress low_bits(int count) { return ~IpAddress(0) >> static_cast<unsigned>(128 - count); }

struct Prefix {
  IpAddress address = 0;  // with the host bits cleared
  int bits = 32;          // of an address: 32 or 128
  int length = 0;         // of the prefix
  // An IPv6 address that stands for an IPv4 one (::ffff:0:0/96) is shown, and partly treated, as that one.
  bool is_v4() const { return bits == 32 || (address >> 32) == 0xFFFF; }
};

std::optional<Prefix> parse_prefix(std::string_view text) {
  size_t slash = text.find('/');
  if (slash == std::string_view::npos) return std::nullopt;
  Prefix prefix;
  std::string_view address = text.substr(0, slash);
  if (address.find(':') == std::string_view::npos) {
    std::optional<uint64_t> v4 = parse_ipv4(address);
    if (!v4) return std::nullopt;
    prefix.address = *v4;
  } else {
    std::optional<IpNumber> v6 = parse_ipv6(address);
    if (!v6) return std::nullopt;
    prefix.address = *v6;
    prefix.bits = 128;
  }
  std::optional<uint64_t> length = parse_bounded_decimal(text.substr(slash + 1), static_cast<uint64_t>(prefix.bits));
  if (!length) return std::nullopt;
  prefix.length = static_cast<int>(*length);
  auto host_bits = static_cast<unsigned>(prefix.bits - prefix.length);
  prefix.address = prefix.address >> host_bits << host_bits;
  return prefix;
}

std::string address_text(const IpAddress& address, int bits) {
  const auto number = static_cast<IpNumber>(address);
  return bits == 32 || (number >> 32) == 0xFFFF ? ipv4_text(static_cast<uint32_t>(number)) : ipv6_text(number);
}

std::string prefix_text(const IpAddress& address, int bits, int length) {
  // A mapped IPv4 prefix is written as IPv4.
  bool mapped = bits == 128 && (address >> 32) == 0xFFFF;
  return address_text(address, bits) + '/' + std::to_string(mapped ? length - 96 : length);
}

Result<Prefix> read_prefix(const Call& call) {
  std::optional<Prefix> prefix = parse_prefix(call.text(0));
  if (!prefix)
    return call.fault(0, "an IP prefix such as `10.0.0.0/8` or `2001:db8::/32` is required", quoted(call.text(0)));
  return *prefix;
}

Result<BigInt> whole_number(const Call& call, size_t i) {
  Number number = call[i].as_number();
  if (!number.is_integer()) return call.fault(static_cast<int>(i), "a whole number is required");
  return NumberAccess::integer_part(number);
}

// address | number << shift in two's complement without end; of a negative result Terraform takes the magnitude.
IpAddress insert_number(const IpAddress& address, const BigInt& number, int shift, int bits) {
  BigInt magnitude = boost::multiprecision::abs(number);
  if (bit_length(magnitude) > 128) magnitude &= BigInt(low_bits(128));
  const IpAddress shifted = IpAddress(magnitude) << static_cast<unsigned>(shift);
  if (number.sign() >= 0) return (address | shifted) & low_bits(bits);
  return (((shifted - 1) & ~address) + 1) & low_bits(bits);
}

}  // namespace

Result<Value> run_Cidrhost(const Call& call, const Type&) {
  PRAVO_TRY(number, whole_number(call, 1));
  PRAVO_TRY(prefix, read_prefix(call));
  BigInt last = (BigInt(1) << static_cast<unsigned>(prefix.bits - prefix.length)) - 1;
  // Negative numbers count from the end.
  BigInt distance = number < 0 ? BigInt(-number - 1) : number;
  if (distance > last)
    return call.fault(1, "the host number is out of range for the prefix",
                      fmt::format("`/{}` has no host {}", prefix.length, number.str()));
  if (number < 0) number = last - distance;
  int shift = prefix.bits == 128 && prefix.is_v4() ? 96 : 0;
  IpAddress host = insert_number(prefix.address, number, shift, prefix.bits);
  return Value::string_normal(address_text(host, prefix.bits));
}

Result<Value> run_Cidrnetmask(const Call& call, const Type&) {
  PRAVO_TRY(prefix, read_prefix(call));
  if (!prefix.is_v4()) return call.fault(0, "only an IPv4 prefix has a netmask");
  IpAddress all = low_bits(prefix.bits);
  auto host_bits = static_cast<unsigned>(prefix.bits - prefix.length);
  return Value::string_normal(address_text(all >> host_bits << host_bits, prefix.bits));
}

Result<Value> run_Cidrcontains(const Call& call, const Type&) {
  PRAVO_TRY(outer, read_prefix(call));
  std::string_view text = call.text(1);
  std::optional<Prefix> inner = parse_prefix(text);
  if (!inner) {
    std::string_view length = text.find(':') == std::string_view::npos ? "/32" : "/128";
    inner = parse_prefix(std::string(text) + std::string(length));
  }
  if (!inner) return call.fault(1, "this is not a valid IP address or prefix", quoted(text));
  // ::ffff:1.2.3.4 is an IPv4 address.
  auto as_v6 = [](Prefix p) {
    if (p.bits == 32) p = {p.address | IpAddress(0xFFFF) << 32, 128, p.length + 96};
    return p;
  };
  if (outer.is_v4() != inner->is_v4())
    return call.fault(
        1, "cannot compare an IPv4 address with an IPv6 address; both must belong to the same address family");
  outer = as_v6(outer);
  *inner = as_v6(*inner);
  auto host_bits = static_cast<unsigned>(outer.bits - outer.length);
  bool contains = inner->length >= outer.length && (inner->address >> host_bits) == (outer.address >> host_bits);
  return Value::boolean(contains);
}

Result<Value> run_Cidrsubnet(const Call& call, const Type&) {
  PRAVO_TRY(new_bits, call.integer(1));
  PRAVO_TRY(number, whole_number(call, 2));
  PRAVO_TRY(prefix, read_prefix(call));
  if (new_bits > prefix.bits - prefix.length)
    return call.fault(1, "the prefix cannot be extended by that many bits",
                      fmt::format("`/{}` by {} bits", prefix.length, new_bits));
  if (new_bits < -prefix.length)
    return call.fault(1, "the prefix cannot be shortened by that many bits",
                      fmt::format("`/{}` by {} bits", prefix.length, -new_bits));
  // A prefix that is made shorter takes any number, as in Terraform.
  BigInt magnitude = boost::multiprecision::abs(number);
  if (new_bits >= 0 && bit_length(magnitude) > new_bits)
    return call.fault(2, "the subnet number is out of range",
                      fmt::format("{} bits cannot represent {}", new_bits, number.str()));
  int length = prefix.length + static_cast<int>(new_bits);
  IpAddress subnet = insert_number(prefix.address, number, prefix.bits - length, prefix.bits);
  return Value::string_normal(prefix_text(subnet, prefix.bits, length));
}

Result<Value> run_Cidrsubnets(const Call& call, const Type&) {
  PRAVO_TRY(prefix, read_prefix(call));
  BigInt next = prefix.address;
  BigInt end = next + (BigInt(1) << static_cast<unsigned>(prefix.bits - prefix.length));
  std::vector<Value> subnets;
  for (size_t i = 1; i < call.size(); ++i) {
    auto argument = static_cast<int>(i);
    PRAVO_TRY(new_bits, call.integer(i));
    if (new_bits < 1) return call.fault(argument, "a subnet must be at least one bit longer than the prefix");
    if (new_bits > 32 && prefix.bits == 32)
      return call.fault(argument, "a subnet must be at most 32 bits longer than the prefix");
    if (new_bits > prefix.bits - prefix.length)
      return call.fault(argument, "the prefix cannot be extended by that many bits",
                        fmt::format("`/{}` by {} bits", prefix.length, new_bits));
    int length = prefix.length + static_cast<int>(new_bits);
    BigInt size = BigInt(1) << static_cast<unsigned>(prefix.bits - length);
    BigInt start = (next + size - 1) / size * size;
    if (start >= end) return call.fault(argument, "not enough address space remains for this subnet");
    subnets.push_back(Value::string_normal(prefix_text(IpAddress(start), prefix.bits, length)));
    next = start + size;
  }
  return Value::list(Type::string(), std::move(subnets));
}

}  // namespace pravo::functions
