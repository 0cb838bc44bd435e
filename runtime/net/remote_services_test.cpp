// Settings, XML and escaping, which all clients of remote services share.
#include <doctest/doctest.h>

#include "ir/base/encoding.h"
#include "ir/value/json_codec.h"
#include "runtime/net/http.h"
#include "runtime/net/proxy.h"
#include "runtime/net/web.h"
#include "runtime/net/xml.h"
#include "runtime/support/digest.h"
#include "runtime/support/settings.h"

namespace pravo::remote {
namespace {

TEST_CASE("settings are converted, and a failure quotes no value") {
  const Type role = Value::object({{Str("arn"), Value::string("")}, {Str("name"), Value::string("")}}).type();
  const std::vector<Setting> known = {{"key"}, {"retries", Type::number()}, {"role", role}};
  auto conform = [&](std::string_view json) { return conform_settings(known, *decode_json(json)); };
  const Settings settings(*conform(R"({"retries": "3", "role": {"arn": "a"}})"), Environment({"KEY=k"}, "."));
  CHECK(settings.number("retries") == 3);
  CHECK(settings.text("key", {"UNSET", "KEY"}) == "k");
  CHECK((settings.nested("role").text("arn") == "a" && !settings.nested("role").has("name")));
  for (const auto& [json, argument] : {std::pair{R"({"retries": "hunter2"})", "retries"},
                                       {R"({"role": {"anr": "hunter2"}})", "role"},
                                       {R"({"kye": "hunter2"})", "kye"}}) {
    const Failure failure = status_of(conform(json)).value_or(Failure());
    CHECK(failure.argument == argument);
    CHECK(failure.what.find("hunter2") == std::string::npos);
  }
}

TEST_CASE("XML is read whole or not at all") {
  const std::string document = R"(<?xml version="1.0"?><List xmlns="x"><Key>a&amp;b</Key><Key/></List>)";
  const std::expected<XmlElement, Failure> root = parse_xml(document);
  CHECK((root.value().name == "List" && root.value().text_of("Key") == "a&b" && root.value().children.size() == 2));
  for (size_t length = 0; length < document.size(); ++length)
    CHECK_FALSE(parse_xml(document.substr(0, length)).has_value());
  CHECK_FALSE(parse_xml(R"(<!DOCTYPE a [<!ENTITY e "x">]><a>&e;</a>)").has_value());
}

TEST_CASE("text stays text in URLs and headers") {
  CHECK(escape_component("a b/ü?&%", "/") == "a%20b/%C3%BC%3F%26%25");
  Web web(WebOptions{Environment()});
  const std::expected<WebResponse, Failure> response =
      web.send({"GET", "http://127.0.0.1:1/", {{"X-Name", "a\r\nX-Other: b"}}});
  CHECK(status_of(response).value_or(Failure()).what.find("newline") != std::string::npos);
}

TEST_CASE("downloads take the proxy and the netrc file from their environment") {
  install::HttpRequest request;
  request.url = "http://packages.localhost:0/m.zip";
  request.only_https = false;
  request.use_netrc = true;
  for (const std::string variable : {"HTTP_PROXY", "http_proxy", "ALL_PROXY"}) {
    const Environment environment({variable + "=http://me:password@127.0.0.1:port", "NETRC=/dev/null/netrc"}, "/");
    const install::HttpAnswer answer = install::make_http(nullptr, environment)->get(request);
    CHECK(answer.fault == "the URL of the proxy in " + variable + " is malformed or not supported");
    CHECK(answer.login_problem.find("/dev/null/netrc") != std::string::npos);
  }
}

TEST_CASE("digests equal the vectors of RFC 1321 and RFC 4231") {
  CHECK(to_hex(runtime::md5("abc")) == "900150983cd24fb0d6963f7d28e17f72");
  CHECK(to_hex(runtime::hmac_sha256("Jefe", "what do ya want for nothing?")) ==
        "5bdcc146bf60754e6a042426089575c75a003f089d2739839dec58b964ec3843");
}

}  // namespace
TEST_CASE("NO_PROXY covers the hosts that it covers in Go") {
  for (const char* list : {"*", "a, EXAMPLE.test", ".example.test", "*.example.test:443", "state.example.test"})
    CHECK(bypasses_proxy(list, "https://state.example.test/x"));
  for (const char* list : {"", ".", "ample.test", ".state.example.test", "example.test:80", "0.0.0.0/0"})
    CHECK_FALSE(bypasses_proxy(list, "https://state.example.test/x"));
  for (const char* list : {"2001:db8::/33", "2001:db8:0::1", "[2001:db8::1]:80"})
    CHECK(bypasses_proxy(list, "http://[2001:db8::1]/"));
  for (const char* list : {"192.0.2.128/25", "2.1", "192.0.2.1/33"})
    CHECK_FALSE(bypasses_proxy(list, "http://192.0.2.1/"));
}

TEST_CASE("a proxy without a port has that of its scheme") {
  const auto url_of = [](const std::string& text) {
    return choose_proxy({Environment({"HTTPS_PROXY=" + text}, "/")}, "https://state.example.test")->url;
  };
  CHECK(url_of("proxy") == "http://proxy:80");
  CHECK(url_of("https://me:a@b@proxy/") == "https://proxy:443");
  CHECK(url_of("socks5://[::1]") == "socks5h://[::1]:1080");
}

}  // namespace pravo::remote
