// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/document.hpp>
#include <tfpp/impl/base/lean_vector.hpp>
#include <tfpp/impl/compare/secrets/message_secrets.hpp>
#include <tfpp/impl/compare/secrets/secret_nodes.hpp>
#include <tfpp/impl/compare/secrets/secret_walk.hpp>

#include <optional>
#include <vector>

namespace tfpp::detail {

/// The secrets of a set of files. Reports, verdicts and errors all ask it what to hide.
///
///     SecretIndex index;
///     index.add(main_file);
///     index.add_unshown(other_file);
///     index.nodes().are_in(block.node())
class SecretIndex {
 public:
  /// Adds a file that a message may show. Takes linear time.
  /// @param document Must outlive this object, or the next call of `forget_shown`.
  void add(const Document& document, const SecretSources& sources = {}) {
    shown_.push_back({&document, sources, walk_.add(document, sources)});
  }

  /// Like `add`, for another version of the file that was added last. That is faster.
  void add_version(const Document& document, const SecretSources& sources) {
    shown_.push_back({&document, sources, walk_.add(document, sources, &shown_.back().candidates)});
  }

  /// Adds a file that only says which values of the others are secret. It does not refer to it.
  void add_unshown(const Document& document, const SecretSources& sources) {
    walk_.add(document, sources);
  }

  /// Adds a value that a program gives to a variable. It must outlive this object.
  void add_given(const ArgumentView& value) {
    given_.push_back(value);
    walk_.add_given(value);
  }

  /// Treats the files of `add` as if `add_unshown` had added them.
  void forget_shown() { shown_.clear(); }

  /// See `SecretWalk::hide_undeclared_inputs`.
  void hide_undeclared_inputs() { walk_.hide_undeclared_inputs(); }

  /// Answers the questions about all files together.
  [[nodiscard]] SecretWalk& all() noexcept { return walk_; }

  /// Returns the texts of the secrets, also of the passwords inside scripts and URLs.
  [[nodiscard]] const SecretFilter& texts() const noexcept { return walk_.graph().texts(); }

  /// Returns the values and comments of the shown files that are secret. Takes O(n log n) time.
  [[nodiscard]] SecretNodes nodes() const {
    SecretNodes found;
    for (const Shown& file : shown_)
      for (const SecretWalk::Candidate& one : file.candidates.values) add_value(one, found);
    // One secret comment does not hide the others of its block.
    LeanVector<NodeRef> comments;
    const SecretGraph& graph = walk_.graph();
    SecretGraph::Harmless harmless;
    for (const Shown& file : shown_) {
      for (const SecretComments::Comment& one : file.candidates.comments) {
        if (found.are_in(one.owner) || graph.is_reached(one.part) ||
            graph.unusual_texts().has_copy(one.text) ||
            graph.has_secret_source(one.values, {}, harmless))
          comments.append(one.nodes.begin(), one.nodes.end());
      }
    }
    found.nodes.insert_all(comments);
    return found;
  }

  /// Answers the questions about evaluated expressions. The first call reads the shown files again.
  /// @pre All files and values have been added.
  [[nodiscard]] MessageSecrets& messages() {
    if (messages_) return *messages_;
    SecretWalk& walk = messages_.emplace().walk();
    for (const Shown& file : shown_) walk.add(*file.document, file.sources);
    for (const ArgumentView& value : given_) walk.add_given(value);
    return *messages_;
  }

 private:
  struct Shown {
    const Document* document = nullptr;
    SecretSources sources{};
    SecretWalk::Candidates candidates{};
  };

  void add_value(const SecretWalk::Candidate& one, SecretNodes& found) const {
    using Kind = SecretWalk::Candidate::Kind;
    const SecretGraph& graph = walk_.graph();
    // One secret member does not make the keys of its object secret, and neither does a guess.
    const bool is_compound = one.kind == Kind::object || one.node.as_value().is_compound();
    if (!(is_compound ? graph.is_secret(one.part) : graph.is_reached(one.part))) return;
    if (one.kind == Kind::object) {
      found.pieces.insert({one.node, one.piece});
    } else if (one.kind == Kind::literal) {
      found.hide_wholly(one.node, one.piece);
    } else if (found.nodes.insert(one.node).second) {
      found.with_password.insert(one.node);
    }
    if (!graph.text_of(one.part).empty())
      found.texts.emplace(one.node, std::string(graph.text_of(one.part)));
  }

  SecretWalk walk_{};
  LeanVector<Shown> shown_{};
  std::vector<ArgumentView> given_{};
  std::optional<MessageSecrets> messages_{};
};

}  // namespace tfpp::detail
