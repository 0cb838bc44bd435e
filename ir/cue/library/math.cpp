// The package math. As in `cue`, some functions compute in decimal and the others on 64-bit floats.
#include <algorithm>
#include <climits>
#include <cmath>
#include <numbers>

#include "ir/cue/encode.h"
#include "ir/cue/library/core_packages.h"
#include "ir/cue/library/decimal_math.h"
#include "ir/cue/operators.h"
#include "ir/functions/go_math.h"

namespace pravo::cue {

namespace math_package {
namespace {

// The time of a Bessel function grows with its order, and that of the Jacobi symbol with the square of the digits.
constexpr int64_t kMaxBesselOrder = 1'000'000;
constexpr int kMaxJacobiDigits = 2000;

template <Rounding rounding>
Result<Data> to_integer(Arguments arguments) {
  const std::optional<Decimal> whole = arguments[0].number().quantized(0, rounding);
  return number_value(whole && whole->sign() == 0 ? Decimal() : whole);
}

Result<Data> absolute(Arguments arguments) { return number_value(arguments[0].number().absolute().rounded()); }

Result<Data> copy_sign(Arguments arguments) {
  const Decimal sign(arguments[1].number().has_minus() ? -1 : 1);
  return number_value(arguments[0].number().absolute().times(sign, Decimal::kExact));
}

Result<Data> sign_bit(Arguments arguments) { return Data::boolean(arguments[0].number().has_minus()); }

Result<Data> positive_difference(Arguments arguments) {
  const std::optional<Decimal> difference = arguments[0].number().minus(arguments[1].number());
  return number_value(difference && difference->has_minus() ? Decimal() : difference);
}

// Exact, where `cue` looks at a rounded quotient.
Result<Data> multiple_of(Arguments arguments) {
  const Decimal& x = arguments[0].number();
  const Decimal& y = arguments[1].number();
  if (y.sign() == 0) return bad_argument(1, "division by zero");
  const int32_t places = -std::min(x.exponent(), y.exponent());
  const std::optional<Decimal> dividend = x.shifted(places);
  const std::optional<Decimal> divisor = y.shifted(places);
  if (!dividend || !divisor) return number_out_of_range();
  return Data::boolean(dividend->integer_op(Decimal::IntegerOp::Rem, *divisor)->sign() == 0);
}

Decimal modulo(const Decimal& x, const Decimal& y) { return *x.integer_op(Decimal::IntegerOp::Mod, y); }

int64_t residue(const Decimal& x, int64_t modulus) { return *modulo(x, Decimal(modulus)).to_int64(); }

// By quadratic reciprocity.
Result<Data> jacobi(Arguments arguments) {
  Decimal top = arguments[0].number();
  Decimal bottom = arguments[1].number().absolute();
  if (residue(bottom, 2) == 0) return bad_argument(1, quoted_value(arguments[1]) + " is not odd");
  if (bottom.digit_count() + bottom.exponent() > kMaxJacobiDigits)
    return fail(EvalErrorKind::Limit, "the number has more than " + std::to_string(kMaxJacobiDigits) + " digits", 1);
  int symbol = top.sign() < 0 && arguments[1].number().sign() < 0 ? -1 : 1;
  for (top = modulo(top, bottom); top.sign() != 0; top = modulo(top, bottom)) {
    const int64_t eighth = residue(bottom, 8);
    for (; residue(top, 2) == 0; top = *top.integer_op(Decimal::IntegerOp::Quo, Decimal(2)))
      if (eighth == 3 || eighth == 5) symbol = -symbol;
    if (residue(top, 4) == 3 && eighth % 4 == 3) symbol = -symbol;
    std::swap(top, bottom);
  }
  return Data::integer(bottom.to_int64() == 1 ? symbol : 0);
}

Result<Data> cube_root(Arguments arguments) { return number_value(decimal_cbrt(arguments[0].number())); }

Result<Data> exponential(Arguments arguments) { return number_value(decimal_exp(arguments[0].number())); }

Result<Data> power_of_two(Arguments arguments) { return number_value(decimal_pow(Decimal(2), arguments[0].number())); }

Result<Data> power_of_ten(Arguments arguments) {
  PRAVO_TRY(exponent, int64_argument(arguments, 0));
  return number_value(Decimal(1).shifted(exponent));
}

Result<Data> power(Arguments arguments) {
  const Decimal& x = arguments[0].number();
  const Decimal& y = arguments[1].number();
  if (x.sign() == 0 && y.sign() > 0) return Data::integer(0);
  if (x.sign() == 0 || (x.sign() < 0 && !y.is_integer()))
    return fail(EvalErrorKind::Value,
                quoted_value(arguments[0]) + " to the power of " + quoted_value(arguments[1]) + " is undefined");
  return number_value(decimal_pow(x, y));
}

template <LogBase base>
Result<Data> logarithm(Arguments arguments) {
  if (arguments[0].number().sign() <= 0) return bad_argument(0, quoted_value(arguments[0]) + " has no logarithm");
  return number_value(decimal_log(arguments[0].number(), base));
}

template <double (*function)(double)>
Result<Data> of_float(Arguments arguments) {
  PRAVO_TRY(x, double_argument(arguments, 0));
  return float_value(function(x));
}

template <double (*function)(double, double)>
Result<Data> of_floats(Arguments arguments) {
  PRAVO_TRY(x, double_argument(arguments, 0));
  PRAVO_TRY(y, double_argument(arguments, 1));
  return float_value(function(x, y));
}

template <double (*function)(int, double)>
Result<Data> bessel(Arguments arguments) {
  PRAVO_TRY(order, int64_argument(arguments, 0, -kMaxBesselOrder, kMaxBesselOrder));
  PRAVO_TRY(x, double_argument(arguments, 1));
  return float_value(function(static_cast<int>(order), x));
}

Result<Data> load_exponent(Arguments arguments) {
  PRAVO_TRY(fraction, double_argument(arguments, 0));
  PRAVO_TRY(exponent, int64_argument(arguments, 1));
  return float_value(std::scalbn(fraction, static_cast<int>(std::clamp<int64_t>(exponent, INT_MIN, INT_MAX))));
}

Result<Data> binary_exponent(Arguments arguments) {
  PRAVO_TRY(x, double_argument(arguments, 0));
  return Data::integer(x == 0 ? INT32_MIN : std::ilogb(x));
}

// Newton's method, which approaches the root from below since erf is concave there.
double inverse_erf(double y) {
  const long double target = std::fabs(y);
  if (target >= 1) return target == 1 ? HUGE_VAL : NAN;
  long double x = 0;
  for (int round = 0; round < 100; ++round) {
    const long double error = target < 0.5L ? target - std::erf(x) : std::erfc(x) - (1 - target);
    x += error * std::exp(x * x) / (2 * std::numbers::inv_sqrtpi_v<long double>);
  }
  return std::copysign(static_cast<double>(x), y);
}

double inverse_erfc(double y) { return inverse_erf(1 - y); }

// These formulas agree with `cue` in the last digit more often than the C library does.
double hypotenuse(double x, double y) {
  const double longer = std::max(std::fabs(x), std::fabs(y));
  if (longer == 0) return 0;
  const double ratio = std::min(std::fabs(x), std::fabs(y)) / longer;
  return longer * std::sqrt(1 + ratio * ratio);
}

double hyperbolic_cosine(double x) {
  const double rising = functions::go_exp(std::fabs(x));
  return (rising + 1 / rising) / 2;
}

double hyperbolic_sine(double x) {
  if (std::fabs(x) <= 0.5) return std::sinh(x);
  const double rising = functions::go_exp(std::fabs(x));
  return std::copysign((rising - 1 / rising) / 2, x);
}

std::vector<Builtin> builtins() {
  return {
      {"Abs", {kNumber}, kNumber, absolute},
      {"Acos", {kNumber}, kFloat, of_float<::acos>},
      {"Acosh", {kNumber}, kFloat, of_float<::acosh>},
      {"Asin", {kNumber}, kFloat, of_float<::asin>},
      {"Asinh", {kNumber}, kFloat, of_float<::asinh>},
      {"Atan", {kNumber}, kFloat, of_float<::atan>},
      {"Atan2", {kNumber, kNumber}, kFloat, of_floats<::atan2>},
      {"Atanh", {kNumber}, kFloat, of_float<::atanh>},
      {"Cbrt", {kNumber}, kNumber, cube_root},
      {"Ceil", {kNumber}, kInt, to_integer<Rounding::Ceiling>},
      {"Copysign", {kNumber, kNumber}, kNumber, copy_sign},
      {"Cos", {kNumber}, kFloat, of_float<::cos>},
      {"Cosh", {kNumber}, kFloat, of_float<hyperbolic_cosine>},
      {"Dim", {kNumber, kNumber}, kNumber, positive_difference},
      {"Erf", {kNumber}, kFloat, of_float<::erf>},
      {"Erfc", {kNumber}, kFloat, of_float<::erfc>},
      {"Erfcinv", {kNumber}, kFloat, of_float<inverse_erfc>},
      {"Erfinv", {kNumber}, kFloat, of_float<inverse_erf>},
      {"Exp", {kNumber}, kNumber, exponential},
      {"Exp2", {kNumber}, kNumber, power_of_two},
      {"Expm1", {kNumber}, kFloat, of_float<::expm1>},
      {"Floor", {kNumber}, kInt, to_integer<Rounding::Floor>},
      {"Gamma", {kNumber}, kFloat, of_float<::tgamma>},
      {"Hypot", {kNumber, kNumber}, kFloat, of_floats<hypotenuse>},
      {"Ilogb", {kNumber}, kInt, binary_exponent},
      {"J0", {kNumber}, kFloat, of_float<::j0>},
      {"J1", {kNumber}, kFloat, of_float<::j1>},
      {"Jacobi", {kInt, kInt}, kInt, jacobi},
      {"Jn", {kInt, kNumber}, kFloat, bessel<::jn>},
      {"Ldexp", {kNumber, kInt}, kFloat, load_exponent},
      {"Log", {kNumber}, kNumber, logarithm<LogBase::E>},
      {"Log10", {kNumber}, kNumber, logarithm<LogBase::Ten>},
      {"Log1p", {kNumber}, kFloat, of_float<::log1p>},
      {"Log2", {kNumber}, kNumber, logarithm<LogBase::Two>},
      {"Logb", {kNumber}, kFloat, of_float<::logb>},
      {"Mod", {kNumber, kNumber}, kFloat, of_floats<::fmod>},
      predicate("MultipleOf", {kNumber, kNumber}, multiple_of),
      {"Pow", {kNumber, kNumber}, kNumber, power},
      {"Pow10", {kInt}, kNumber, power_of_ten},
      {"Remainder", {kNumber, kNumber}, kFloat, of_floats<::remainder>},
      {"Round", {kNumber}, kInt, to_integer<Rounding::HalfUp>},
      {"RoundToEven", {kNumber}, kInt, to_integer<Rounding::HalfEven>},
      predicate("Signbit", {kNumber}, sign_bit),
      {"Sin", {kNumber}, kFloat, of_float<::sin>},
      {"Sinh", {kNumber}, kFloat, of_float<hyperbolic_sine>},
      {"Sqrt", {kNumber}, kFloat, of_float<::sqrt>},
      {"Tan", {kNumber}, kFloat, of_float<::tan>},
      {"Tanh", {kNumber}, kFloat, of_float<::tanh>},
      {"Trunc", {kNumber}, kInt, to_integer<Rounding::Down>},
      {"Y0", {kNumber}, kFloat, of_float<::y0>},
      {"Y1", {kNumber}, kFloat, of_float<::y1>},
      {"Yn", {kInt, kNumber}, kFloat, bessel<::yn>},
  };
}

std::vector<LibraryConstant> constants() {
  static constexpr std::pair<std::string_view, std::string_view> kValues[] = {
      {"E", "2.71828182845904523536028747135266249775724709369995957496696763"},
      {"Pi", "3.14159265358979323846264338327950288419716939937510582097494459"},
      {"Phi", "1.61803398874989484820458683436563811772030917980576286213544861"},
      {"Sqrt2", "1.41421356237309504880168872420969807856967187537694807317667974"},
      {"SqrtE", "1.64872127070012814684865078781416357165377610071014801157507931"},
      {"SqrtPi", "1.77245385090551602729816748334114518279754945612238712821380779"},
      {"SqrtPhi", "1.27201964951406896425242246173749149171560804184009624861664038"},
      {"Ln2", kLn2Digits},
      {"Log2E", "1.442695040888963407359924681001892137426645954152985934135449408"},
      {"Ln10", kLn10Digits},
      {"Log10E", "0.43429448190325182765112891891660508229439700580366656611445378"},
      {"MaxExp", "2147483647"},
      {"MinExp", "-2147483648"},
      {"MaxPrec", "4294967295"},
      {"MaxBase", "62"},
      {"ToNearestEven", "0"},
      {"ToNearestAway", "1"},
      {"ToZero", "2"},
      {"AwayFromZero", "3"},
      {"ToNegativeInf", "4"},
      {"ToPositiveInf", "5"},
      {"Below", "-1"},
      {"Exact", "0"},
      {"Above", "1"},
  };
  std::vector<LibraryConstant> out;
  for (const auto& [name, digits] : kValues) out.push_back({name, *number_value(Decimal::parse(digits))});
  return out;
}

}  // namespace
}  // namespace math_package

LibraryPackage make_math_package() { return {{}, math_package::builtins(), math_package::constants()}; }

}  // namespace pravo::cue
