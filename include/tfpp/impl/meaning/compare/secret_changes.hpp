// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/compare/change.hpp>
#include <tfpp/impl/language/diagnostic/secrets.hpp>
#include <tfpp/impl/language/grammar/readings.hpp>
#include <tfpp/impl/meaning/compare/secret_sources.hpp>

#include <algorithm>
#include <cstddef>
#include <functional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Keeps secrets out of a list of changes.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// Says which changes and excerpts may show a secret.
class SecretNames : public SecretSources {
 public:
  /// Adds the arguments of a call whose template may mark them.
  /// @param key What the source of each such call contains, in either syntax.
  void add_template_call(std::string_view key, std::string_view call) {
    template_keys_.emplace(key);
    add_sources({}, call);
  }

  [[nodiscard]] bool empty() const noexcept { return addresses().empty(); }

  /// Returns whether the block or local value at `address` may pass a literal on to a secret.
  [[nodiscard]] bool has_source(const std::string& address) const {
    if (addresses().contains("for_each." + address)) return true;
    return addresses().contains(address) && !address.starts_with("output.") &&
           (!address.starts_with("var.") || is_plain(address));
  }

  /// Returns whether some argument with this name gives a literal to a secret.
  [[nodiscard]] bool has_literal_for(std::string_view name) const {
    return addresses().contains(joined({"argument.", name}));
  }

  /// Returns whether a line sets a local value or an argument that is passed on to a secret.
  [[nodiscard]] bool has_source_in(std::string_view line) const {
    // A comment may have the old value of a secret.
    const bool has_comment = line.find('#') != std::string_view::npos ||
                             line.find("//") != std::string_view::npos ||
                             line.find("/*") != std::string_view::npos;
    const auto is_source = [&](std::string_view name) {
      return addresses().contains(joined({"local.", name})) ||
             addresses().contains(joined({"argument.", name})) ||
             (has_comment && (has_sensitive(name) || names_credential_in({}, name)));
    };
    return end_of_name(line, is_source, /*is_assigned=*/true) != 0;
  }

  /// Returns whether `source` mentions a secret variable or a credential.
  [[nodiscard]] bool are_in(std::string_view source) const {
    return end_of_name(
               source,
               [&](std::string_view name) { return has_variable(name) || names_credential(name); },
               /*is_assigned=*/false) != 0;
  }

  /// Returns whether `source` may have the default of a variable that any file makes secret.
  [[nodiscard]] bool have_default_in(std::string_view source) const {
    const auto has_one = [&](std::string_view name) {
      const std::string address = joined({"var.", name});
      return addresses().contains(joined({"default.", name})) ||
             (addresses().contains(address) && is_plain(address));
    };
    return mentions_default(source) && end_of_name(source, has_one, /*is_assigned=*/false) != 0;
  }

  /// Returns whether `source` may give a literal to a secret variable or a credential.
  [[nodiscard]] bool are_set_in(std::string_view source) const {
    if (calls_secret_template(source) || may_declare_source(source)) return true;
    const auto iterated = addresses().lower_bound("for_each.");
    if (iterated != addresses().end() && iterated->starts_with("for_each.") &&
        source.find("for_each") != std::string_view::npos)
      return true;
    const auto is_secret = [&](std::string_view name) {
      return has_variable(name) || names_credential(name) ||
             addresses().contains(joined({"argument.", name}));
    };
    for (std::size_t end = 0; (end = end_of_name(source, is_secret, /*is_assigned=*/true)) != 0;) {
      source.remove_prefix((std::min)(source.find_first_not_of("\" \t", end) + 1, source.size()));
      const std::string_view value = source.substr(0, source.find('\n'));
      if (has_literal(value.substr((std::min)(value.find_first_not_of(' '), value.size()))))
        return true;
    }
    return false;
  }

  /// Returns whether a line of a file that is not Terraform's own may be a secret.
  [[nodiscard]] bool may_be_in_data(std::string_view line) const {
    return addresses().contains(any_file) || are_in(line) || has_password_in_url(line);
  }

  /// Hides the secrets in `changes`. The changes within one secret become a single change, because
  /// its keys are secret too.
  /// @param kind That of the compared files.
  [[nodiscard]] std::vector<Change> hidden_in(std::vector<Change> changes, FileKind kind) const {
    std::vector<Change> out;
    Literals secrets;
    for (Change& change : changes) {
      const auto is_secret = [&](std::string_view name) {
        return is_secret_in(change.address, name) ||
               is_sensitive(change.address, change.path, name);
      };
      const std::size_t end = end_of_name(change.path, is_secret, /*is_assigned=*/false);
      const auto shows_secret = [&](std::string_view value) {
        if (may_be_in_comment(change, value, kind)) return true;
        if (change.address.starts_with("local.") && has_source(change.address)) return true;
        if (addresses().contains(change.address) && may_have_default(value)) return true;
        if (end != 0 &&
            (change.address.empty() || change.address.starts_with("var.") || has_literal(value)))
          return true;
        return end_of_name(value, is_secret, /*is_assigned=*/true) != 0 || marks_literal(value) ||
               has_password_in_url(value) || calls_secret_template(value);
      };
      if (shows_secret(change.before) || shows_secret(change.after)) {
        add_literals(secrets, change.before, is_secret);
        add_literals(secrets, change.after, is_secret);
        if (end != 0 && end < change.path.size()) {
          change.kind = ChangeKind::changed;
          change.path.resize(end);
        }
        if (change.kind != ChangeKind::added) change.before = hidden_text;
        if (change.kind != ChangeKind::removed) change.after = hidden_text;
        if (end != 0 && !out.empty() && out.back() == change) continue;
      }
      out.push_back(std::move(change));
    }
    // A secret may have moved to a name that nothing refers to yet.
    const auto comes_or_goes = [](const Change& change) {
      return change.kind != ChangeKind::changed && change.path.empty() &&
             (change.address.starts_with("local.") || change.address.starts_with("var."));
    };
    const bool may_be_renamed = std::ranges::any_of(out, [&](const Change& change) {
      return comes_or_goes(change) && (change.before == hidden_text || change.after == hidden_text);
    });
    for (Change& change : out) {
      if (may_be_renamed && comes_or_goes(change) && !is_read(change.address))
        (change.kind == ChangeKind::added ? change.after : change.before) = hidden_text;
      for (std::string* value : {&change.before, &change.after})
        if (has_any(*value, secrets)) *value = hidden_text;
    }
    return out;
  }

 private:
  using Literals = std::set<std::string, std::less<>>;

  /// Of more names than this, any is taken to match.
  static constexpr std::size_t most_compared = 1000;

  /// Calls `f(string, before)` for each string in compact JSON, with its quotes.
  template <class F>
  static void for_each_string(std::string_view json, const F& f) {
    for (std::size_t at = 0, from = 0; (at = json.find('"', from)) != std::string_view::npos;) {
      std::size_t end = at + 1;
      while (end < json.size() && json[end] != '"') end += json[end] == '\\' ? 2U : 1U;
      f(json.substr(at, end + 1 - at), json.substr(from, at - from));
      from = end + 1;
    }
  }

  /// Adds a hidden value, and the strings that it gives to secret names.
  static void add_literals(Literals& secrets, const std::string& value, NameTest is_secret) {
    const auto add = [&](std::string_view text) {
      if (has_literal(text) && text.find('"') != std::string_view::npos && text != "\"\"")
        secrets.emplace(text);
    };
    add(value);
    std::string_view key;
    for_each_string(value, [&](std::string_view text, std::string_view before) {
      if (before == ":" && key.size() > 2 && is_secret(key.substr(1, key.size() - 2))) add(text);
      key = text;
    });
  }

  static bool has_any(std::string_view value, const Literals& secrets) {
    bool is_found = secrets.contains(value);
    if (!secrets.empty())
      for_each_string(value, [&](std::string_view text, std::string_view) {
        is_found = is_found || secrets.contains(text);
      });
    return is_found;
  }

  /// People comment out an old secret, or note it beside the new one.
  [[nodiscard]] bool may_be_in_comment(const Change& change, std::string_view value,
                                       FileKind kind) const {
    const std::string comments =
        change.path.ends_with(comment_property) ? std::string(value) : comments_in(value);
    if (comments.empty()) return false;
    const std::string_view block =
        std::string_view(change.address).substr(0, change.address.find_first_of(".["));
    const auto has = [&](std::string_view part) {
      return comments.find(part) != std::string::npos;
    };
    return kind == FileKind::variables || addresses().contains(change.address) ||
           has_sensitive(change.address) || block == grammar::provider_block.name ||
           (block == grammar::locals_block.name && has_secret_local()) ||
           (has(R"(\")") && (!empty() || has("sensitive")));
  }

  /// Returns the comments in compact JSON, with their escapes.
  static std::string comments_in(std::string_view json) {
    constexpr std::string_view key = R"("//":)";
    std::string out;
    for (std::size_t at = 0; (at = json.find(key, at)) != std::string_view::npos;) {
      const std::size_t start = at += key.size();
      for (bool is_text = false; at < json.size(); ++at) {
        if (json[at] == '"') is_text = !is_text;
        if (json[at] == '\\')
          ++at;
        else if (!is_text && json[at] == (json[start] == '[' ? ']' : '"'))
          break;
      }
      out += json.substr(start, at - start);
    }
    return out;
  }

  /// Looks for a plain output that goes to a secret, and for a local value that may have been
  /// renamed without its use.
  [[nodiscard]] bool may_declare_source(std::string_view source) const {
    const auto is_source = [&](std::string_view name) {
      const std::string address = joined({"output.", name});
      return addresses().contains(address) && is_plain(address);
    };
    if (source.find(grammar::output_block.name) != std::string_view::npos &&
        end_of_name(source, is_source, /*is_assigned=*/false) != 0)
      return true;
    return source.find(grammar::locals_block.name) != std::string_view::npos &&
           std::any_of(addresses().lower_bound("local."), addresses().lower_bound("local/"),
                       [&](const std::string& local) { return !is_plain(local); });
  }

  [[nodiscard]] bool calls_secret_template(std::string_view source) const {
    const auto has = [&](std::string_view part) {
      return source.find(part) != std::string_view::npos;
    };
    return has("template") &&
           (template_keys_.size() > most_compared || std::ranges::any_of(template_keys_, has));
  }

  [[nodiscard]] bool has_variable(std::string_view name) const {
    return addresses().contains(joined({"var.", name})) ||
           addresses().contains(joined({"local.", name}));
  }

  /// Returns whether no variable has this name, and a secret one may be meant.
  [[nodiscard]] bool misspells_variable(std::string_view name) const {
    const std::string address = joined({"var.", name});
    if (is_plain(address)) return false;
    for (const std::string& secret : addresses())
      if (addresses().size() > most_compared || resembles(address, secret)) return true;
    return false;
  }

  /// Returns whether `name` holds a secret in the block at `address`, or in a file of values.
  [[nodiscard]] bool is_secret_in(const std::string& address, std::string_view name) const {
    if (name == "for_each" && addresses().contains("for_each." + address)) return true;
    if (addresses().contains(joined({address, ".", name}))) return true;
    if (addresses().contains(address) && !address.starts_with("module."))
      return resembles_any(name, "default value");
    const std::string_view block = std::string_view(address).substr(0, address.find_first_of(".["));
    if ((address.empty() || grammar::has_word("module run variables", block)) &&
        (has_variable(name) || misspells_variable(name)))
      return true;
    return names_credential_in(address.empty() ? "variables" : block, name);
  }

  std::set<std::string> template_keys_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
