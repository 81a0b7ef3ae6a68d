// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/lean_map.hpp>
#include <tfpp/impl/compare/secrets/secret_walk.hpp>
#include <tfpp/impl/language/credentials/secret_text.hpp>
#include <tfpp/impl/language/credentials/secret_wording.hpp>

#include <string_view>
#include <vector>

namespace tfpp::detail {

/// Decides whether a message about an evaluated expression would show a secret. A function may
/// change a secret beyond recognition, so this follows what the expression reads:
/// `upper(var.db.password)` is secret, and `var.db.port` is not.
class MessageSecrets {
 public:
  /// Add all documents and values to the result before the first question.
  [[nodiscard]] SecretWalk& walk() noexcept { return walk_; }

  /// Returns whether `node` is an added value, or contains one.
  [[nodiscard]] bool knows(NodeRef node) const {
    const auto next = traces_.lower_bound(node);
    return node && next != traces_.end() && node.contains(next->first);
  }

  /// Returns whether `text`, which is the result of `value`, has a secret.
  bool are_in_result(NodeRef value, std::string_view text) {
    const auto found = traces_.find(value);
    return found == traces_.end() || has_written_password(text) || is_secret(found->second.result);
  }

  /// Returns whether a key in `value` is secret, as those of a map called `credentials` are.
  bool are_in_keys(NodeRef value) {
    return any_in(value, [&](NodeRef node, const SecretWalk::Trace& trace) {
      return (node == value || node.as_value().is_object()) &&
             is_secret(trace.result, {SecretGraph::own_keys});
    });
  }

  /// Returns whether an error in the evaluation of `value` quotes a secret.
  bool are_in_error(NodeRef value, const Finding& error) {
    if (has_written_password(SecretWording::of(error).shown)) return true;
    // This error quotes only the index, so the collection may hold secrets.
    const bool is_about_index = error.summary == rules::invalid_index.summary;
    return any_in(value, [&](NodeRef /*node*/, const SecretWalk::Trace& trace) {
      if (has_secret(trace.selectors.indexes)) return true;
      return !is_about_index && (is_secret(trace.result) || has_secret(trace.selectors.others));
    });
  }

  /// Returns the detail of an error in the evaluation of `value`, without secrets.
  std::string detail_of(const Finding& error, NodeRef value) {
    std::string detail = error.detail;
    if (!knows(value) || are_in_error(value, error)) SecretWording::of(error).hide_in(detail);
    return detail;
  }

 private:
  /// Returns whether a text has a password, which harmless parts may have formed.
  static bool has_written_password(std::string_view text) {
    return has_password(text) ||
           is_encoded_secret(text, [](std::string_view plain) { return has_password(plain); });
  }

  [[nodiscard]] bool any_in(NodeRef outer,
                            FunctionRef<bool(NodeRef, const SecretWalk::Trace&)> test) const {
    if (!outer) return false;
    for (auto at = traces_.lower_bound(outer); at != traces_.end() && outer.contains(at->first);
         ++at)
      if (test(at->first, at->second)) return true;
    return false;
  }

  bool is_secret(SecretGraph::Part part, const SecretGraph::Path& path = {}) {
    return walk_.graph().has_secret_source(part, path, harmless_);
  }

  bool has_secret(const std::vector<SecretGraph::Part>& parts) {
    for (const SecretGraph::Part part : parts)
      if (is_secret(part)) return true;
    return false;
  }

  LeanMap<NodeRef, SecretWalk::Trace> traces_{};
  SecretWalk walk_{[this](NodeRef node, const SecretWalk::Trace& trace) { traces_[node] = trace; }};
  SecretGraph::Harmless harmless_{};
};

}  // namespace tfpp::detail
