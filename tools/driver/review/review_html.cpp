// The review as one page. Its script (page/) builds the document from JSON, and inserts strings only as text nodes.
#include <string>
#include <string_view>

#include <fmt/format.h>
#include <llvm/ADT/StringExtras.h>
#include <llvm/Support/raw_ostream.h>

#include "ir/base/encoding.h"
#include "ir/value/json_shapes.h"
#include "runtime/support/digest.h"
#include "tools/driver/review/review.h"

namespace pravo::driver {

namespace {

#include "review_page.inc"

// Writes the members that page/data.js declares.
class ReviewJson {
 public:
  explicit ReviewJson(std::string& out) : json_(out) {}

  void write(const Review& review) {
    json_.open('{');
    json_.member("summary", review.summary);
    json_.member("root", review.root);
    json_.member("workspace", review.workspace);
    json_.member("created", review.created);
    json_.member("missingSources", review.missing_sources);
    flag("specification", review.specification);
    flag("failed", review.failed);
    flag("partial", review.partial);
    flag("allPaths", review.all_paths);
    number("unchanged", review.unchanged);
    json_.member("withheld", review.withheld_note());
    objects("errors", review.errors, [&](const ReviewWarning& item) { warning(item); });
    objects("warnings", review.warnings, [&](const ReviewWarning& item) { warning(item); });
    objects("changes", review.changes, [&](const ReviewChange& item) { change(item); });
    objects("nodes", review.nodes, [&](const ReviewNode& item) { node(item); });
    objects("secrets", review.secrets, [&](const ReviewSecret& item) { secret(item); });
    objects("stored", review.stored, [&](const ReviewStoredSecret& stored) {
      json_.member("address", stored.address);
      json_.member("reason", stored.reason);
    });
    json_.member("preflightSummary", review.preflight.summary());
    json_.key("preflight");
    json_.raw(review.preflight.json());
    json_.close('}');
  }

 private:
  void warning(const ReviewWarning& warning) {
    json_.member("sentence", warning.sentence);
    json_.member("detail", warning.detail);
    json_.member("help", warning.help);
  }

  void change(const ReviewChange& change) {
    json_.member("kind", runtime::row_kind_text(change.kind));
    json_.member("address", change.address);
    json_.member("block", change.block);
    json_.member("type", change.type);
    flag("imported", change.imported);
    flag("moved", change.moved);
    json_.member("attributes", change.attributes);
    strings("reasons", change.reasons);
    std::string marks;
    std::string text;
    for (const ReviewLine& line : change.diff) {
      if (!marks.empty()) text += '\n';
      marks += line.mark;
      text += line.text;
    }
    json_.member("diff", text);
    json_.member("marks", marks);
  }

  void node(const ReviewNode& node) {
    json_.member("address", node.address);
    json_.member("type", node.type);
    strings("modules", node.modules);
    array("needs", node.needs, [&](uint32_t need) { json_.number(need); });
  }

  void secret(const ReviewSecret& secret) {
    json_.member("name", secret.name);
    json_.member("location", secret.location);
    flag("ephemeral", secret.ephemeral);
    strings("lifetime", secret.lifetime);
    objects("destinations", secret.destinations, [&](const ReviewDestination& destination) {
      json_.member("kind", destination.kind);
      json_.member("name", destination.name);
      json_.member("trusted", destination.trusted);
      objects("path", destination.path, [&](const ReviewStep& step) {
        json_.member("location", step.location);
        json_.member("message", step.message);
      });
    });
  }

  void flag(std::string_view name, bool value) {
    json_.key(name);
    json_.flag(value);
  }
  void number(std::string_view name, size_t value) {
    json_.key(name);
    json_.number(value);
  }
  template <class T, class Write>
  void array(std::string_view name, const std::vector<T>& items, const Write& write_item) {
    json_.key(name);
    json_.open('[');
    for (const T& item : items) write_item(item);
    json_.close(']');
  }
  void strings(std::string_view name, const std::vector<std::string>& items) {
    array(name, items, [&](const std::string& item) { json_.text(item); });
  }
  template <class T, class Write>
  void objects(std::string_view name, const std::vector<T>& items, const Write& write_members) {
    array(name, items, [&](const T& item) {
      json_.open('{');
      write_members(item);
      json_.close('}');
    });
  }

  JsonWriter json_;
};

// Without `<`, nothing in it can end the script element or open a comment.
std::string embedded_json(const Review& review) {
  std::string json;
  ReviewJson(json).write(review);
  std::string out;
  out.reserve(json.size());
  for (const char c : json) {
    if (c == '<')
      out += "\\u003c";
    else
      out += c;
  }
  return out;
}

// Some CI servers forbid scripts in artifacts. Their users must still see what is destroyed.
std::string scriptless_summary(const Review& review) {
  std::string out;
  llvm::raw_string_ostream html(out);
  auto element = [&](std::string_view tag, const std::string& text) {
    html << '<' << tag << '>';
    llvm::printHTMLEscaped(text, html);
    html << "</" << tag << ">\n";
  };
  element("h1", review.summary);
  for (const auto* list : {&review.errors, &review.warnings})
    for (const ReviewWarning& warning : *list) element("p", warning.sentence + " " + warning.detail);
  html << "<ul>\n";
  for (const ReviewChange& change : review.changes)
    if (change.destroys())
      element("li", fmt::format("{} {}: {}", runtime::row_kind_text(change.kind), change.address,
                                fmt::join(change.reasons, "; ")));
  html << "</ul>\n";
  return out;
}

std::string policy_hash(std::string_view source) {
  return fmt::format("'sha256-{}'", to_base64(runtime::sha256(source)));
}

}  // namespace

std::string review_html(const Review& review) {
  const std::string policy = fmt::format(
      "default-src 'none'; script-src {} {}; style-src {}; img-src data:; base-uri 'none'; form-action 'none'; "
      "require-trusted-types-for 'script'; trusted-types 'none'",
      policy_hash(kReviewLayoutLibrary), policy_hash(kReviewScript), policy_hash(kReviewStyle));
  return fmt::format(fmt::runtime(kReviewTemplate), fmt::arg("policy", policy), fmt::arg("title", review.summary),
                     fmt::arg("style", kReviewStyle), fmt::arg("fallback", scriptless_summary(review)),
                     fmt::arg("licences", kReviewLicences), fmt::arg("data", embedded_json(review)),
                     fmt::arg("library", kReviewLayoutLibrary), fmt::arg("script", kReviewScript));
}

}  // namespace pravo::driver
