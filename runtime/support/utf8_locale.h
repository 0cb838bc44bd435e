// UTF-8 for the C libraries that follow the thread's locale, whatever the environment says.
#pragma once

#include <clocale>

namespace pravo::runtime {

class Utf8Locale {
 public:
  Utf8Locale() : before_(::uselocale(load())) {}
  ~Utf8Locale() { ::uselocale(before_); }
  Utf8Locale(const Utf8Locale&) = delete;
  Utf8Locale& operator=(const Utf8Locale&) = delete;

  // Reads the locale's files on the first call.
  static locale_t load() {
    static auto* const kLocale = [] {
      locale_t own = ::newlocale(LC_CTYPE_MASK, "C.UTF-8", nullptr);
      return own != nullptr ? own : ::newlocale(LC_CTYPE_MASK, "", nullptr);
    }();
    return kLocale;
  }

 private:
  locale_t before_;
};

}  // namespace pravo::runtime
