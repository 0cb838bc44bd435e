// {fmt} as an archive: its definitions, and the templates that its headers expect a library to have.
#include <fmt/format-inl.h>

namespace detail = fmt::detail;

template void detail::vformat_to(detail::buffer<char>&, fmt::string_view, fmt::format_args, detail::locale_ref);
template char detail::decimal_point_impl<char>(detail::locale_ref);
template detail::thousands_sep_result<char> detail::thousands_sep_impl<char>(detail::locale_ref);
template detail::dragonbox::decimal_fp<double> detail::dragonbox::to_decimal(double) noexcept;
template detail::dragonbox::decimal_fp<float> detail::dragonbox::to_decimal(float) noexcept;
