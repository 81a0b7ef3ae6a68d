// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/compare.hpp>
#include <tfpp/impl/base/fingerprint.hpp>
#include <tfpp/impl/base/inline.hpp>

namespace tfpp {
namespace detail {

TFPP_INLINE SignificantDigits::SignificantDigits(std::string_view number)
    : is_negative_(number.starts_with('-')) {
  if (is_negative_) number.remove_prefix(1);
  const std::size_t mantissa_size = number.find_first_of("eE");
  const std::string_view mantissa = number.substr(0, mantissa_size);
  if (mantissa_size != std::string_view::npos) point_ = exponent(number.substr(mantissa_size + 1));
  bool after_point = false;
  for (const char c : mantissa) {
    if (c == '.') {
      after_point = true;
      continue;
    }
    const bool is_leading_zero = digits_.empty() && c == '0';
    if (!is_leading_zero) digits_.push_back(c);
    if (!is_leading_zero && !after_point) ++point_;
    if (is_leading_zero && after_point) --point_;
  }
  while (!digits_.empty() && digits_.back() == '0') digits_.pop_back();
  if (!digits_.empty()) return;
  point_ = 0;
  is_negative_ = false;
}

TFPP_INLINE std::int64_t SignificantDigits::exponent(std::string_view text) noexcept {
  const bool is_negative = text.starts_with('-');
  std::int64_t value = 0;
  for (const char c : text) {
    if (c >= '0' && c <= '9' && value < 1'000'000'000'000) value = value * 10 + (c - '0');
  }
  return is_negative ? -value : value;
}

TFPP_INLINE bool append_decimal(std::string& out, const SignificantDigits& number) {
  constexpr std::int64_t max_exponent = 512;
  const std::string_view digits = number.digits();
  const std::int64_t point = number.point();
  if (point > max_exponent || point < -max_exponent) return false;
  if (digits.empty()) {
    out += '0';
    return true;
  }
  if (number.is_negative()) out += '-';
  const std::size_t whole = point > 0 ? static_cast<std::size_t>(point) : 0;
  if (whole == 0) {
    out.append("0.").append(static_cast<std::size_t>(-point), '0').append(digits);
  } else if (whole >= digits.size()) {
    out.append(digits).append(whole - digits.size(), '0');
  } else {
    out.append(digits.substr(0, whole)).append(".").append(digits.substr(whole));
  }
  return true;
}

TFPP_INLINE std::string number_as_string(std::string_view number) {
  constexpr std::size_t exact_digits = 153;  // of Terraform's 512 bits
  const SignificantDigits parts(number);
  std::string out;
  if (parts.digits().empty() && number.starts_with('-')) out += '-';
  if (parts.digits().size() <= exact_digits) append_decimal(out, parts);
  return out;
}

/// Returns whether two nodes are equal, ignoring their children.
inline bool same_node(const SyntaxNode& a, const SyntaxNode& b) {
  if (a.kind() != b.kind() || a.op() != b.op() || a.flags() != b.flags()) return false;
  if (a.text() == b.text()) return true;
  return a.kind() == SyntaxKind::number &&
         SignificantDigits(a.text()) == SignificantDigits(b.text());
}

}  // namespace detail

TFPP_INLINE bool same(const SyntaxTree& a, const SyntaxTree& b) {
  struct Pair {
    SyntaxNode::Iterator a;
    SyntaxNode::Iterator b;
  };
  if (!detail::same_node(a.root(), b.root())) return false;
  detail::PlainArray<Pair> open;
  open.push_back({a.root().begin(), b.root().begin()});
  while (!open.empty()) {
    Pair& at = open.back();
    const bool a_ends = at.a == a.root().end();
    const bool b_ends = at.b == b.root().end();
    if (a_ends != b_ends) return false;
    if (a_ends) {
      open.pop_back();
      continue;
    }
    const SyntaxNode node_a = *at.a;
    const SyntaxNode node_b = *at.b;
    ++at.a;
    ++at.b;
    if (!detail::same_node(node_a, node_b)) return false;
    if (!node_a.empty() || !node_b.empty()) open.push_back({node_a.begin(), node_b.begin()});
  }
  return true;
}

TFPP_INLINE bool same(const Expr& a, const Expr& b) {
  const ExprView view_a = a.view();
  const ExprView view_b = b.view();
  if (view_a.is_template == view_b.is_template && view_a.text == view_b.text) return true;
  return same(syntax(a), syntax(b));
}

TFPP_INLINE std::size_t hash(const Expr& e) {
  std::uint64_t hash = detail::fnv_basis;
  const auto mix = [&](std::uint64_t value) { hash = (hash ^ value) * detail::fnv_prime; };
  const auto mix_text = [&](std::string_view text) {
    hash = detail::fnv1a(text, hash);
    mix(0x100U);
  };
  const SyntaxTree tree = syntax(e);
  visit(tree.root(), [&](const SyntaxNode& node) {
    mix(static_cast<std::uint64_t>(node.kind()) << 16U |
        static_cast<std::uint64_t>(node.op()) << 8U | node.flags());
    if (node.kind() == SyntaxKind::number) {
      const detail::SignificantDigits number(node.text());
      mix_text(number.digits());
      mix(static_cast<std::uint64_t>(number.point()));
    } else {
      mix_text(node.text());
    }
    mix(node.empty() ? 0x200U : 0x201U);
  });
  return static_cast<std::size_t>(hash);
}

}  // namespace tfpp
