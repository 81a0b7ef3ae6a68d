// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/base/printable.hpp>
#include <tfpp/compare/value_comparison.hpp>
#include <tfpp/grammar/readings.hpp>
#include <tfpp/view/block_address.hpp>
#include <tfpp/write/json_writer.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Turns the differences that a comparison reports into `Change` records.
namespace tfpp {
inline namespace v1 {

/// Whether something exists only in the second document, only in the first, or differs between
/// them.
enum class ChangeKind : std::uint8_t { added, removed, changed };

/// One difference between two documents.
struct Change {
  ChangeKind kind{};
  /// The block or local value, such as `aws_instance.web` or `local.x`, in the form that
  /// `Document::at` accepts. Empty for a change to the file itself.
  std::string address{};
  /// The path within it, such as `tags.Name` or `ebs_block_device[1].volume_size`, or `//` for
  /// comments. Empty if the whole block or local value is affected.
  std::string path{};
  /// The old value as compact JSON. Empty for an addition. If nested blocks became an argument with
  /// the same contents, or the reverse, the two values are the words `block` and `argument`.
  std::string before{};
  /// The new value as compact JSON. Empty for a removal.
  std::string after{};

  friend bool operator==(const Change&, const Change&) = default;
};

namespace detail {

/// Formats a change as one line without a newline, using `subject` to name the changed item.
/// Control characters are escaped.
inline std::string change_line(const Change& change, std::string_view subject) {
  constexpr std::string_view signs[] = {"+ ", "- ", "~ "};
  std::string out(signs[static_cast<std::size_t>(change.kind)]);
  out += subject;
  // Omit the contents of whole blocks, which would fill the screen.
  const bool is_block = change.path.empty() && !change.address.starts_with("local.") &&
                        !change.address.starts_with("local[");
  if (!is_block || change.kind == ChangeKind::changed) {
    (out += ": ") += change.before;
    if (change.kind == ChangeKind::changed) out += " -> ";
    out += change.after;
  }
  return text::printable(out);
}

}  // namespace detail

/// Prints `added`, `removed` or `changed`.
///
///     std::cout << ChangeKind::added;  // added
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, ChangeKind kind) {
  constexpr std::string_view words[] = {"added", "removed", "changed"};
  return detail::write_text(stream, words[static_cast<std::size_t>(kind)]);
}
/// Prints a line such as `~ aws_instance.web, tags.Name: "a" -> "b"`.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const Change& change) {
  std::string subject = change.address.empty() ? "file" : change.address;
  if (!change.path.empty()) (subject += ", ") += change.path;
  return detail::write_text(stream, detail::change_line(change, subject));
}

namespace detail {

/// Formats parts of a document as compact JSON.
class CompactText {
 public:
  static std::string of(const Fragment& fragment) {
    StringOutput out(64);
    Writer writer(out);
    switch (fragment.kind) {
      case Fragment::Kind::value:
        writer.write_read(fragment.at, fragment.reading);
        break;
      case Fragment::Kind::block:
        writer.write_one(fragment.at);
        break;
      case Fragment::Kind::labeled_block:
        writer.write_labeled(fragment.at);
        break;
      case Fragment::Kind::comments:
        writer.write_lines(*fragment.comments);
        break;
    }
    return out.take();
  }

  static std::string of(const PlainArray<std::string_view>& strings) {
    StringOutput out(64);
    Writer(out).write_texts(strings);
    return out.take();
  }

 private:
  class Writer : public JsonWriter {
   public:
    explicit Writer(Output& out)
        : JsonWriter(out, {.layout = Layout::compact, .override_file = true}) {
      // The text is only displayed, so version-dependent strings need not be rejected.
      read_undecided_as(TextForm::live);
    }
    void write_read(const char* value, grammar::Reading reading) {
      const bool live = reading == grammar::Reading::expression || is_gated(reading);
      write_value(value, read_node(value), live ? TextForm::live : TextForm::bare);
    }
    void write_lines(const CommentLines& comments) {
      const PlainArray<CommentLines::Line>& lines = comments.lines();
      if (lines.size() == 1) return write_line(lines[0]);
      open('[');
      for (std::size_t i = 0; i < lines.size(); ++i) {
        next(i == 0);
        write_line(lines[i]);
      }
      close(']', !lines.empty());
    }
    void write_texts(const PlainArray<std::string_view>& strings) {
      open('[');
      for (std::size_t i = 0; i < strings.size(); ++i) {
        next(i == 0);
        quote(strings[i]);
      }
      close(']', !strings.empty());
    }

   private:
    void write_line(const CommentLines::Line& line) {
      if (line.value == nullptr) return quote(line.text);
      write_value(line.value, read_node(line.value), TextForm::bare);
    }
  };
};

/// A comparison listener that records each difference with its address and path.
class DifferenceRecorder {
 public:
  static constexpr bool listens = true;

  [[nodiscard]] std::vector<Change> take() noexcept { return std::move(changes_); }

  /// Sets the address of the changes that follow.
  void begin(std::string_view address) {
    address_ = address;
    path_.clear();
    first_step_ = 0;
  }

  std::size_t enter(std::string_view name) {
    const std::size_t mark = path_.size();
    if (name == comment_property) {
      if (mark != 0) path_ += '.';
      path_ += name;
    } else {
      append_step(path_, name);
    }
    if (mark == 0) {
      first_name_ = name;
      first_step_ = path_.size();
    }
    return mark;
  }
  std::size_t enter_key(const char* key) {
    const Node node = read_node(key);
    if (node.tag == Tag::text) return enter(text_of(key, node));
    const std::size_t mark = path_.size();
    const bool is_whole = (node.flags & is_template) == 0;
    path_ += is_whole ? "[${" : "[\"";
    path_ += text_of(key, node);
    path_ += is_whole ? "}]" : "\"]";
    return mark;
  }
  std::size_t enter_index(std::size_t index) {
    const std::size_t mark = path_.size();
    path_ += '[';
    path_ += std::to_string(index);
    path_ += ']';
    return mark;
  }
  void leave(std::size_t mark) { path_.resize(mark); }

  void added(const Fragment& fragment) { record(ChangeKind::added, {}, CompactText::of(fragment)); }
  void removed(const Fragment& fragment) {
    record(ChangeKind::removed, CompactText::of(fragment), {});
  }
  void changed(const Fragment& before, const Fragment& after) {
    record(ChangeKind::changed, CompactText::of(before), CompactText::of(after));
  }
  /// Records that the documents have different file kinds.
  void changed_kind(std::string_view before, std::string_view after) {
    path_ = "kind";
    record(ChangeKind::changed, std::string(before), std::string(after));
    path_.clear();
  }
  /// Records that an argument became nested blocks with the same contents, or the reverse.
  void changed_spelling(bool was_argument) {
    record(ChangeKind::changed, was_argument ? "argument" : "block",
           was_argument ? "block" : "argument");
  }
  void reordered(const PlainArray<std::string_view>& before,
                 const PlainArray<std::string_view>& after) {
    record(ChangeKind::changed, CompactText::of(before), CompactText::of(after));
  }

 private:
  void record(ChangeKind kind, std::string before, std::string after) {
    Change change{kind, address_, path_, std::move(before), std::move(after)};
    if (address_ == grammar::locals_block.name && !path_.starts_with("//")) {
      change.address = BlockAddress::of_local(first_name_).text();
      const bool has_rest = first_step_ != path_.size();
      const std::size_t rest = first_step_ + (has_rest && path_[first_step_] == '.' ? 1 : 0);
      change.path = path_.substr(rest);
    }
    changes_.push_back(std::move(change));
  }

  std::vector<Change> changes_{};
  std::string address_{};
  std::string path_{};
  /// The first name in `path_`, and the length of its spelling there.
  std::string first_name_{};
  std::size_t first_step_ = 0;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
