// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/expr/loop.hpp>
#include <tfpp/impl/document/expr/native_printer.hpp>

#include <cstdint>
#include <string>

namespace tfpp::detail {

TFPP_INLINE bool names_variable(std::string_view text, Lexer::Start start, std::string_view name) {
  if (!text.contains(name)) return false;
  Lexer lexer(text, start);
  TokenType before = TokenType::end;
  for (Token token = lexer.next(); token.type != TokenType::end;) {
    const Token next = lexer.next();
    if (token.type == TokenType::identifier && before != TokenType::dot &&
        before != TokenType::double_colon && next.type != TokenType::equals &&
        next.type != TokenType::open_parenthesis && next.type != TokenType::double_colon &&
        lexer.text(token) == name) {
      return true;
    }
    before = token.type;
    token = next;
  }
  return false;
}

TFPP_INLINE Loop::Loop() : number_(++open_loops) {
  // No later loop may get the same names. Each thread and each shared library has its own counter.
  thread_local std::size_t built = 0;
  const std::string name =
      joined({loop_mark, std::to_string(reinterpret_cast<std::uintptr_t>(&built)), "_",
              std::to_string(++built)});
  key_ += name + "_key";
  value_ += name + "_value";
}

TFPP_INLINE Loop::~Loop() { --open_loops; }

TFPP_INLINE Expr Loop::key() {
  has_key_ = true;
  return from_native(text::ShortText(key_), Precedence::primary);
}

TFPP_INLINE Expr Loop::tuple() {
  text::ShortText out("[for ");
  append_head(out, Lexer::Start::expression);
  out += " : ";
  append_renamed(out, result_.view());
  append_condition(out);
  out += ']';
  return from_native(std::move(out), Precedence::primary);
}

TFPP_INLINE Expr Loop::object() {
  text::ShortText out("{ for ");
  append_head(out, Lexer::Start::expression);
  out += " : ";
  append_renamed(out, result_key_.view());
  out += " => ";
  append_renamed(out, result_.view());
  if (groups_) out += "...";
  append_condition(out);
  out += " }";
  return from_native(std::move(out), Precedence::primary);
}

TFPP_INLINE Expr Loop::directive(std::string_view content, Suspects suspects) {
  result_ += content;
  result_.add_flags(suspects);
  text::ShortText out("%{ for ");
  append_head(out, Lexer::Start::template_text);
  out += " }";
  append_renamed(out, result_.view());
  out += "%{ endfor }";
  return from_template(std::move(out));
}

TFPP_INLINE void Loop::print(text::ShortText& out, const ValueView& value) {
  append_operand(out, value, Precedence::conditional);
}

TFPP_INLINE void Loop::append_head(text::ShortText& out, Lexer::Start start) {
  if (has_key_) {
    key_name_ = free_name('k', start);
    out += key_name_.view();
    out += ", ";
  }
  value_name_ = free_name('v', start);
  out += value_name_.view();
  out += " in ";
  out += collection_.view();
  for (const text::ShortText* part : {&collection_, &result_key_, &result_, &condition_})
    out.add_flags(part->flags());
}

TFPP_INLINE void Loop::append_condition(text::ShortText& out) const {
  if (condition_.empty()) return;
  out += " if ";
  append_renamed(out, condition_.view());
}

TFPP_INLINE text::ShortText Loop::free_name(char letter, Lexer::Start start) const {
  for (std::size_t number = number_;; ++number) {
    text::ShortText name;
    name += letter;
    if (number != 1) name += std::to_string(number);
    if (!names_variable(result_.view(), start, name.view()) &&
        !names_variable(result_key_.view(), Lexer::Start::expression, name.view()) &&
        !names_variable(condition_.view(), Lexer::Start::expression, name.view()))
      return name;
  }
}

TFPP_INLINE void Loop::append_renamed(text::ShortText& out, std::string_view text) const {
  for (std::size_t at = text.find(loop_mark); at != std::string_view::npos;
       at = text.find(loop_mark)) {
    out += text.substr(0, at);
    text.remove_prefix(at);
    const bool is_key = has_key_ && text.starts_with(key_.view());
    if (is_key || text.starts_with(value_.view())) {
      out += is_key ? key_name_.view() : value_name_.view();
      text.remove_prefix(is_key ? key_.size() : value_.size());
    } else {
      out += text.front();
      text.remove_prefix(1);
    }
  }
  out += text;
}

}  // namespace tfpp::detail
