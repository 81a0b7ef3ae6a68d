// SPDX-License-Identifier: BSL-1.0
#include "mutated_case.hpp"

#include <boost/json/parse.hpp>
#include <boost/json/value.hpp>

#include <algorithm>
#include <filesystem>
#include <string_view>
#include <utility>

namespace tfpp_test {

namespace json = boost::json;

namespace {

constexpr std::string_view mutated_names[] = {
    "a",       "b",          "x",         "nope",     "1a",       "a.b",       "",
    "A",       "a-b",        "//",        "count",    "for_each", "each",      "self",
    "source",  "version",    "providers", "provider", "locals",   "lifecycle", "connection",
    "dynamic", "depends_on", "_",         "é",        "$a",       "${a}",      "${\"b\"}",
    "a b",     "terraform",  "content",   "value",    "default",  "type",      "terraform_data"};

constexpr std::string_view mutated_texts[] = {"",
                                              "x",
                                              "true",
                                              "1",
                                              "null",
                                              "~> 1.0",
                                              "./child",
                                              "string",
                                              "list(any)",
                                              "object({a=optional(string)})",
                                              "var.v",
                                              "terraform_data.a",
                                              "data.terraform_remote_state.r",
                                              "a.b",
                                              "$${x}",
                                              "%{ if true }x%{ endif }",
                                              "${null}",
                                              "${1}",
                                              "${true}",
                                              "${[]}",
                                              "${{}}",
                                              "${\"x\"}",
                                              "a${null}",
                                              "${[1, \"a\"]}",
                                              "${toset([\"a\"])}",
                                              "${{a = 1}}",
                                              "${nofunc(1)}",
                                              "${1 + \"a\"}",
                                              "${1 +}",
                                              "${timestamp()}",
                                              "${upper(1, 2)}",
                                              "${element([], 0)}",
                                              "${sensitive(\"x\")}",
                                              "${ephemeralasnull(1)}",
                                              "${tonumber(\"x\")}",
                                              "${[1][2]}",
                                              "${{a = 1}.b}",
                                              "${[for x in [1]: y]}",
                                              "${file(\"nope\")}"};

constexpr std::string_view mutated_references[] = {"var.v",
                                                   "var.nope",
                                                   "var",
                                                   "var[\"v\"]",
                                                   "local.l",
                                                   "local.nope",
                                                   "local",
                                                   "each.key",
                                                   "each.value",
                                                   "each.x",
                                                   "each",
                                                   "count.index",
                                                   "count.x",
                                                   "self",
                                                   "self.id",
                                                   "path.module",
                                                   "path.x",
                                                   "path",
                                                   "terraform.workspace",
                                                   "terraform.x",
                                                   "module.m",
                                                   "module.m.o",
                                                   "module.nope",
                                                   "module",
                                                   "terraform_data.a",
                                                   "terraform_data.a.id",
                                                   "terraform_data.a[0]",
                                                   "terraform_data.a[\"k\"].id",
                                                   "terraform_data.a[*].id",
                                                   "terraform_data.nope.id",
                                                   "terraform_data",
                                                   "data.terraform_remote_state.nope",
                                                   "data.x",
                                                   "data",
                                                   "ephemeral.x.y",
                                                   "resource.terraform_data.a.id",
                                                   "template.x",
                                                   "lazy.x",
                                                   "arg.x",
                                                   "run.x",
                                                   "check.c",
                                                   "output.o",
                                                   "provider::terraform::encode_tfvars({})",
                                                   "x",
                                                   "x.y"};

/// Stray tokens to insert into an expression.
constexpr std::string_view mutated_strays[] = {
    "${", "}",    "%{",      "%{ endif }", "~", "(",  ")", "[",       "]",   "[*]", ".0",   ".*",
    ",",  "?",    ":",       "=",          "!", "==", "+", "\"",      "\\",  "a",   " in ", " for ",
    "1",  "null", "${true}", "$${",        "é", "\n", "#", "[\"a\"]", "...", "=>",  "&&",   "::"};

bool is_word_letter(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_';
}

/// Finds the identifiers in a string, including their attribute and index steps.
std::vector<std::pair<std::size_t, std::size_t>> references_in(std::string_view text) {
  std::vector<std::pair<std::size_t, std::size_t>> out;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (!is_word_letter(text[at])) continue;
    std::size_t end = at;
    while (end < text.size() && (is_word_letter(text[end]) || text[end] == '.')) ++end;
    out.emplace_back(at, end);
    at = end;
  }
  return out;
}

JsonTree scalar_tree(std::string_view text) {
  JsonTree tree;
  tree.scalar = text;
  return tree;
}

JsonTree array_of(std::vector<JsonTree> elements) {
  JsonTree tree;
  tree.kind = JsonTree::Kind::array;
  tree.children = std::move(elements);
  return tree;
}

JsonTree empty_object() {
  JsonTree tree;
  tree.kind = JsonTree::Kind::object;
  return tree;
}

/// A value and its key. Array elements have the key of their array.
struct Keyed {
  JsonTree* value = nullptr;
  std::string_view key{};
};
void append_keyed(JsonTree& tree, std::string_view key, std::vector<Keyed>& out) {
  out.push_back({&tree, key});
  for (std::size_t i = 0; i < tree.children.size(); ++i)
    append_keyed(tree.children[i], tree.keys.empty() ? key : std::string_view(tree.keys[i]), out);
}

}  // namespace

std::vector<RecordedCase> recorded_cases() {
  const std::filesystem::path folder = TFPP_TESTS "/terraform/cases";
  const json::value verdicts =
      json::parse(read_file(folder / "verdicts.json"), {}, {.max_depth = 100});
  std::vector<RecordedCase> out;
  for (const auto& [name, verdict] : verdicts.as_object()) {
    if (verdict.as_object().contains("as")) continue;
    boost::system::error_code error;
    const json::value text =
        json::parse(read_file(folder / (std::string(name) + ".tf.json")), error);
    if (error || !text.is_object()) continue;
    RecordedCase one{.name = std::string(name), .root = JsonTree::from(text)};
    if (const json::value* more = verdict.as_object().if_contains("files")) {
      for (const auto& [path, content] : more->as_object())
        one.more[std::string(path)] = std::string(content.as_string());
    }
    one.is_valid = std::ranges::none_of(verdict.at("diagnostics").as_array(), [](const auto& each) {
      return each.at("severity").as_string() == "error";
    });
    out.push_back(std::move(one));
  }
  std::ranges::sort(out, {}, &RecordedCase::name);
  return out;
}

CaseMutator::CaseMutator(Random& random, const std::vector<RecordedCase>& cases)
    : random_(random), cases_(cases) {
  for (std::size_t i = 0; i < cases.size(); ++i) {
    if (cases[i].is_valid) valid_.push_back(i);
    std::vector<const JsonTree*> values;
    append_values(cases[i].root, values);
    for (const JsonTree* value : values)
      keys_.insert(keys_.end(), value->keys.begin(), value->keys.end());
  }
}

RecordedCase CaseMutator::next() {
  const bool from_valid = random_.between(0, 3) != 0;
  RecordedCase out = from_valid ? cases_[random_.pick(valid_)] : random_.pick(cases_);
  // Prefer a single mutation, because several can mask each other.
  const int kinds = random_.between(0, 5);
  for (int changes = kinds < 3 ? 1 : kinds - 1; changes > 0; --changes) mutate(out.root);
  return out;
}

void CaseMutator::mutate(JsonTree& root) {
  for (int tries = 0; tries < 20; ++tries) {
    std::vector<JsonTree*> values;
    append_values(root, values);
    JsonTree& value = *random_.pick(values);
    switch (random_.between(0, 6)) {
      case 0:
      case 1:
        if (mutate_member(value)) return;
        break;
      case 2:
        if (&value != &root && mutate_value(value)) return;
        break;
      case 3:
      case 4:
        if (mutate_text(value)) return;
        break;
      case 5:
        return move_member(root);
      default:
        return graft(root);
    }
  }
}

bool CaseMutator::mutate_member(JsonTree& object) {
  if (object.children.empty()) {
    if (object.kind != JsonTree::Kind::object) return false;
    std::string key = any_key();
    object.add(std::move(key), any_value());
    return true;
  }
  const auto at = random_.between<std::size_t>(0, object.children.size() - 1);
  if (object.kind == JsonTree::Kind::array) {
    if (random_.flip()) {
      object.erase(at);
    } else {
      const JsonTree copy = object.children[at];
      object.add(random_.flip() ? copy : any_value());
    }
    return true;
  }
  switch (random_.between(0, 4)) {
    case 0:
    case 1:
      object.erase(at);
      return true;
    case 2: {
      const JsonTree copy = object.children[at];
      object.add(random_.flip() ? object.keys[at] : any_key(), copy);
      return true;
    }
    case 3:
      object.keys[at] = any_key();
      return true;
    default: {
      std::string key = any_key();
      object.add(std::move(key), any_value());
      return true;
    }
  }
}

bool CaseMutator::mutate_value(JsonTree& value) {
  switch (random_.between(0, 6)) {
    case 0:
      value = scalar_tree("null");
      return true;
    case 1:
      value = array_of({value});
      return true;
    case 2:
      value = array_of({value, random_.flip() ? empty_object() : value});
      return true;
    case 3: {
      JsonTree object = empty_object();
      std::string key = any_key();
      object.add(std::move(key), value);
      value = object;
      return true;
    }
    case 4:
      // Unwrap the value.
      if (value.children.empty()) return false;
      {
        const JsonTree inner = random_.pick(value.children);
        value = inner;
      }
      return true;
    default:
      value = any_value();
      return true;
  }
}

bool CaseMutator::mutate_text(JsonTree& value) {
  if (!value.is_text()) return false;
  std::string text = value.as_text();
  const auto words = references_in(text);
  const int kind = random_.between(0, 4);
  if (kind <= 1 && !words.empty()) {
    const auto [begin, end] = random_.pick(words);
    text.replace(begin, end - begin, random_.pick(mutated_references));
  } else if (kind == 2 && !words.empty()) {
    const auto [begin, end] = random_.pick(words);
    text.replace(begin, end - begin, any_key());
  } else if (kind == 3 && text.find("${") == std::string::npos) {
    text = "${" + (random_.flip() ? text : std::string(random_.pick(mutated_references))) + "}";
  } else {
    auto at = random_.between<std::size_t>(0, text.size());
    while (at < text.size() && (static_cast<unsigned char>(text[at]) & 0xC0U) == 0x80U) ++at;
    if (at < text.size() && random_.flip() && static_cast<signed char>(text[at]) >= 0) {
      text.erase(at, 1);
    } else {
      text.insert(at, random_.pick(mutated_strays));
    }
  }
  value = JsonTree::text(text);
  return true;
}

/// Moves a member into another object.
void CaseMutator::move_member(JsonTree& root) {
  std::vector<JsonTree*> objects;
  append_values(root, objects);
  std::erase_if(objects, [](const JsonTree* value) {
    return value->kind != JsonTree::Kind::object || value->children.empty();
  });
  if (objects.empty()) return;
  JsonTree& from = *random_.pick(objects);
  const auto at = random_.between<std::size_t>(0, from.children.size() - 1);
  std::string key = from.keys[at];
  JsonTree value = from.children[at];
  if (random_.flip()) from.erase(at);
  objects.clear();
  append_values(root, objects);
  std::erase_if(objects, [](const JsonTree* each) { return each->kind != JsonTree::Kind::object; });
  random_.pick(objects)->add(std::move(key), std::move(value));
}

/// Copies a member from another case into an object that has the same key as its parent.
void CaseMutator::graft(JsonTree& root) {
  for (int tries = 0; tries < 30; ++tries) {
    JsonTree other = random_.pick(cases_).root;
    std::vector<Keyed> theirs;
    append_keyed(other, "", theirs);
    const Keyed from = random_.pick(theirs);
    if (from.value->keys.empty()) continue;
    std::vector<Keyed> ours;
    append_keyed(root, "", ours);
    std::erase_if(ours, [&](const Keyed& each) {
      return each.value->kind != JsonTree::Kind::object || each.key != from.key;
    });
    if (ours.empty()) continue;
    const auto at = random_.between<std::size_t>(0, from.value->children.size() - 1);
    JsonTree& into = *random_.pick(ours).value;
    const auto same = std::ranges::find(into.keys, from.value->keys[at]);
    if (same != into.keys.end() && random_.between(0, 3) != 0) {
      into.children[static_cast<std::size_t>(same - into.keys.begin())] = from.value->children[at];
    } else {
      into.add(from.value->keys[at], from.value->children[at]);
    }
    return;
  }
}

std::string CaseMutator::any_key() {
  return random_.flip() ? std::string(random_.pick(mutated_names)) : random_.pick(keys_);
}

JsonTree CaseMutator::any_value() {
  constexpr std::string_view scalars[] = {"null", "true", "false", "0",  "1",
                                          "-1",   "1.5",  "1e3",   "12", "123456789012345678"};
  switch (random_.between(0, 7)) {
    case 0:
      return scalar_tree(random_.pick(scalars));
    case 1:
      return JsonTree::text("${" + std::string(random_.pick(mutated_references)) + "}");
    case 2:
      return JsonTree::text(random_.pick(mutated_references));
    case 3:
      return array_of({});
    case 4:
      return array_of({any_value()});
    case 5: {
      JsonTree object = empty_object();
      if (random_.flip()) {
        std::string key = any_key();
        object.add(std::move(key), any_value());
      }
      return object;
    }
    default:
      return JsonTree::text(random_.pick(mutated_texts));
  }
}

}  // namespace tfpp_test
