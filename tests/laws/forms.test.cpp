// SPDX-License-Identifier: BSL-1.0
// Law B7: a call means the same on a built document, on its JSON and on its HCL, each with and
// without schemas. The judge makes the same call on a plain tree.
#include "plain_edits.hpp"
#include "support/sample.hpp"
#include "support/sanitized.hpp"
#include <tfpp/check.hpp>
#include <tfpp/diff.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/json.hpp>
#include <tfpp/rewrite.hpp>
#include <tfpp/structs.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace law_of_forms_tests {

using namespace tfpp;
using namespace tfpp_test;

struct Form {
  std::string name;
  Document document;
  bool has_schemas;
  bool is_from_json;
};

/// Appends the members of a provider's body, with one key for each block that `model` has several
/// of.
void append_with_repeated_keys(std::string& out, const boost::json::object& body,
                               const PlainItem& model) {
  std::string_view separator = "{";
  for (const auto& [key, value] : body) {
    const std::string name(key);
    const std::vector<std::size_t> blocks = blocks_of(model, name);
    const bool repeats = value.is_array() && blocks.size() > 1 && name != "provisioner" &&
                         value.get_array().size() == blocks.size() && name != "dynamic" &&
                         name != "ingress" && name != "egress";
    for (std::size_t i = 0; i < (repeats ? blocks.size() : 1); ++i) {
      out.append(std::exchange(separator, ",")).append("\"" + name + "\":");
      if (repeats) {
        append_with_repeated_keys(out, value.at(i).as_object(), model.items[blocks[i]]);
      } else {
        out += boost::json::serialize(value);
      }
    }
  }
  out += body.empty() ? "{}" : "}";
}

/// Returns `json`, in which the resources repeat a key instead of having an array of blocks.
std::string with_repeated_keys(const std::string& json, const PlainItem& module) {
  const boost::json::value tree = boost::json::parse(json);
  std::string out = boost::json::serialize(tree);
  for (const PlainItem& block : module.items) {
    if (block.name != "resource") continue;
    const auto& body = tree.at("resource").at(block.labels[0]).at(block.labels[1]).as_object();
    const std::string before = boost::json::serialize(body);
    std::string after;
    append_with_repeated_keys(after, body, block);
    if (const std::size_t at = out.find(before); at != std::string::npos)
      out.replace(at, before.size(), after);
  }
  return out == boost::json::serialize(tree) ? json : out;
}

/// Returns the seven forms, two with repeated keys, and four of the HCL that is written with
/// schemas.
std::vector<Form> forms_of(const PlainItem& module) {
  const Schemas* const schemas = &sample_schemas();
  const Document built = built_document(module);
  std::vector<Form> forms{{"built", built, false, false},
                          {"conformed", conform(built, *schemas), true, false}};
  Document noted;
  build_from({"entry", {{"a.yaml"}}}, [&] { noted.add(built); });
  forms.push_back({"built from settings", noted, false, false});
  const auto add = [&](const std::string& name, const std::string& text) {
    const bool is_json = name.ends_with(".json");
    forms.push_back({name, load(text, {.name = name}).value(), false, is_json});
    forms.push_back({name + " with schemas", load(text, {.name = name, .schemas = schemas}).value(),
                     true, is_json});
  };
  add("main.tf.json", to_json(built));
  add("main.tf", to_hcl(built));
  if (const std::string text = with_repeated_keys(to_json(built), module); text != to_json(built))
    add("repeated.tf.json", text);
  const std::string with_lists = to_hcl(built, {.schemas = schemas});
  if (with_lists == to_hcl(built)) return forms;
  add("lists.tf", with_lists);
  add("lists.tf.json", to_json(forms.back().document));
  return forms;
}

/// JSON without schemas cannot tell a provider's block from an object. This is all that follows:
/// - `blocks`, `edit_blocks` and `erase_blocks` take a map for a block, as on a built document.
/// - `get` and `arguments` find a block as a value, and `blocks()` does not list it.
/// - The paths of `for_each_value` lack the index of a single block, and `"//"` is a value.
/// - Removing the name of several blocks removes all of them, instead of throwing.
bool cannot_tell_blocks(const Form& form) { return form.is_from_json && !form.has_schemas; }

/// One top-level block of a sample, with a path in it.
struct Place {
  const PlainItem& module;
  std::size_t top;
  std::string address;
  PlainPath path;
  const std::vector<Form>& forms;

  [[nodiscard]] const PlainItem& body() const { return body_at(module.items[top], path); }
  [[nodiscard]] const PlainItem* argument() const { return argument_of(body(), path.name); }
  [[nodiscard]] std::vector<std::size_t> blocks() const { return blocks_of(body(), path.name); }
  [[nodiscard]] bool is_generated() const { return has_generator(body(), path.name); }
  [[nodiscard]] bool is_defined_by_provider() const {
    const std::string& first = path.blocks.empty() ? path.name : path.blocks[0].type;
    return module.items[top].name == "resource" && first != "lifecycle" && first != "connection" &&
           first != "provisioner";
  }
  [[nodiscard]] bool has_labeled_blocks() const {
    return !blocks().empty() && !body().items[blocks()[0]].labels.empty();
  }
};

void for_each_place(const std::function<void(const Place&)>& test) {
  for (const auto& [name, module] : sample_modules()) {
    const std::vector<Form> forms = forms_of(module);
    const std::vector<BlockView> views = forms[0].document.blocks();
    for (std::size_t top = 0; top < views.size(); ++top) {
      for (const PlainPath& path : paths_of(module.items[top])) {
        BOOST_TEST_INFO_SCOPE(name << ".tf, " << views[top].address() << ", " << path.text());
        test({module, top, views[top].address(), path, forms});
      }
    }
  }
}

// Reading.

void check_reading(const Place& place, const Form& form) {
  BlockView body = form.document.at(place.address);
  for (const BlockStep& step : place.path.blocks) {
    const std::vector<BlockView> blocks = body.static_blocks(step.type);
    BOOST_TEST(step.index < blocks.size(), form.name << " lacks " << step.type);
    if (step.index >= blocks.size()) return;
    body = blocks[step.index];
  }
  const std::string& name = place.path.name;
  const bool exists =
      place.argument() != nullptr || !place.blocks().empty() || place.is_generated();
  BOOST_TEST(body.has(name) == exists, form.name);
  if (place.argument() == nullptr) {
    BOOST_TEST(body.static_blocks(name).size() == place.blocks().size(),
               form.name << ": other blocks");
    if (place.is_generated() || place.blocks().size() > 1) {
      BOOST_CHECK_THROW(static_cast<void>(body.block(name)), Error);
      return;
    }
    BOOST_TEST(body.block(name).exists() == !place.blocks().empty(), form.name);
    if (place.blocks().empty()) BOOST_TEST(!body.get(name), form.name);
    return;
  }
  const ValueReader found = body.get(name);
  BOOST_TEST(found.exists(), form.name << " lacks the argument");
  BlockView built = place.forms[0].document.at(place.address);
  for (const BlockStep& step : place.path.blocks)
    built = built.static_blocks(step.type)[step.index];
  const ValueReader expected = built.at(name);
  if (!found.exists()) return;
  if (found.is_object() || found.is_list()) {
    BOOST_TEST(found.size() == expected.size(), form.name);
    for (const ObjectMember& member : detail::if_literal(expected).members())
      BOOST_TEST(found[member.name].exists(), form.name << " lacks the key " << member.name);
  }
  if (place.path.position.is_attribute() && !expected.is_expr())
    BOOST_TEST(body.static_blocks(name).size() == expected.size(), form.name << ": other rules");
  // A program may name an attribute with a string, whereas a file has a reference.
  if (name == "ignore_changes") return;
  BOOST_TEST(Locals().set("v", found.as_expr()) == Locals().set("v", expected.as_expr()),
             form.name << ": " << found << " is not " << expected);
}

/// Returns the references with their paths, which lack all indexes unless `with_indexes` is true.
std::set<std::string> references_of(const Document& document, bool with_indexes) {
  std::set<std::string> found;
  for (const BlockReference& reference : document.references()) {
    std::string path = reference.path;
    for (std::size_t at = 0; !with_indexes && (at = path.find('[')) != std::string::npos;)
      path.erase(at, path.find(']') + 1 - at);
    if (!with_indexes && path.contains("dynamic")) path = "dynamic";
    found.insert(reference.from + ", " + path + ": " + reference.to);
  }
  return found;
}

// Verdicts.

struct Question {
  std::string path;
  testing::Matcher matcher;
  /// What every form must answer, if the plain tree decides it.
  std::optional<bool> answer{};
  bool has_bare_braces = false;
};

std::vector<Question> questions_about(const Place& place) {
  using namespace testing;
  const std::string path = place.path.text();
  std::vector<Question> all{{path, anything()}, {path, absent()}, {path + "[0].missing", 1}};
  if (const PlainItem* const argument = place.argument()) {
    const Value value = value_of(argument->text);
    const bool is_string = value.kind() == ValueKind::text && !place.path.blocks.empty();
    const bool is_decided = is_string || value.kind() == ValueKind::number;
    all.push_back({path, value, is_decided ? std::optional(true) : std::nullopt});
    all.push_back({path, "other", is_string ? std::optional(false) : std::nullopt});
    for (const ObjectMember& member : detail::if_literal({detail::node_of(value), {}}).members()) {
      const bool is_literal = member.value.is_string() && place.body().name == "resource";
      all.push_back({path + "[\"" + std::string(member.name) + "\"]", member.value.to_value(),
                     is_literal ? std::optional(true) : std::nullopt});
    }
  }
  for (const std::size_t block : place.blocks()) {
    for (const PlainItem& item : place.body().items[block].items) {
      if (!item.is_argument() || place.has_labeled_blocks()) continue;
      const Matcher braces({{item.name, value_of(item.text)}});
      all.push_back({path, braces, std::nullopt, true});
      all.push_back({path, superset(braces)});
      all.push_back({path, contains(superset(braces))});
    }
  }
  return all;
}

void check_verdicts(const Place& place) {
  const PlainItem& top = place.module.items[place.top];
  if (top.labels.empty() || top.name == "check") return;
  const std::string name = top.labels.size() == 2 ? top.labels[0] + "." + top.labels[1] : "*";
  const testing::Selector selector = testing::blocks(top.name, name);
  for (const Question& question : questions_about(place)) {
    const testing::Expectation expected = testing::with(question.path, question.matcher);
    for (const bool forbids : {false, true}) {
      std::string passed;
      std::string failed;
      for (const Form& form : place.forms) {
        const testing::Verdict verdict = forbids ? testing::none(form.document, selector, expected)
                                                 : testing::has(form.document, selector, expected);
        if (!verdict.undecided()) (verdict ? passed : failed) += form.name + "; ";
        if (!question.answer || forbids || top.labels.size() != 2) continue;
        BOOST_TEST((!verdict.undecided() && static_cast<bool>(verdict) == *question.answer),
                   form.name << ": " << verdict);
      }
      BOOST_TEST((passed.empty() || failed.empty()), question.matcher.description()
                                                         << " passes on " << passed
                                                         << "but fails on " << failed);
      // The braces name only some members, so a guard must not take the block for a different one.
      if (question.has_bare_braces && forbids && place.is_defined_by_provider())
        BOOST_TEST(passed == "", question.matcher.description() << " is not found on " << passed);
    }
  }
}

// Edits.

struct Edit {
  std::string name;
  std::function<void(Block&)> call;
  /// Makes the same change in the body of the path. It is empty if the call must throw.
  std::function<void(PlainItem&)> effect{};
  bool may_throw = false;
};

/// Calls `edit` with the body of `path`, which it reaches through `edit_blocks`.
template <class B, class F>
void in_body(B& body, const PlainPath& path, const F& edit, std::size_t depth = 0) {
  if (depth == path.blocks.size()) return edit(body);
  std::size_t index = 0;
  body.edit_blocks(path.blocks[depth].type, [&](Body& nested) {
    if (index++ == path.blocks[depth].index) in_body(nested, path, edit, depth + 1);
  });
}

void add_argument_edits(const Place& place, std::vector<Edit>& edits) {
  const PlainPath& path = place.path;
  const std::string text = place.argument()->text;
  const auto set_to = [&path](const std::string& value) {
    return [&path, value](PlainItem& body) { argument_of(body, path.name)->text = value; };
  };
  if (!path.position.is_attribute()) {
    edits.push_back({"set_in(nullopt)", [&path](Block& b) { b.set_in(path.text(), std::nullopt); },
                     [&path](PlainItem& body) { erase_name(body, path.name); }});
  }
  if (text[0] == '"' || text == "true" || text == "false" || text == "22") {
    std::string other = text[0] == '"' ? text.substr(0, text.size() - 1) + "1\"" : "23";
    if (text[0] == 't' || text[0] == 'f') other = text == "true" ? "false" : "true";
    if (path.name.ends_with("version")) return;
    edits.push_back({"set_in", [&path, other](Block& b) { b.set_in(path.text(), value_of(other)); },
                     set_to(other)});
    edits.push_back({"set_in(as_is)",
                     [&path, other](Block& b) { b.set_in(path.text(), as_is(value_of(other))); },
                     set_to(other)});
    const auto set = [&path, other](auto& body) { body.set(path.name, value_of(other)); };
    edits.push_back({"set", [&path, set](Block& b) { in_body(b, path, set); }, set_to(other)});
  }
  if (text[0] == '{' && place.body().name != "required_providers" && path.name != "default") {
    const std::string extended = "{ added = \"x\"," + text.substr(1);
    edits.push_back({"set_in(key)", [&path](Block& b) { b.set_in(path.text() + ".added", "x"); },
                     set_to(extended)});
    const auto merge = [&path](auto& body) { body.merge(path.name, {{"added", "x"}}); };
    edits.push_back(
        {"merge", [&path, merge](Block& b) { in_body(b, path, merge); }, set_to(extended)});
  }
}

void add_block_edits(const Place& place, std::vector<Edit>& edits) {
  const PlainPath& path = place.path;
  const std::vector<std::size_t> blocks = place.blocks();
  const bool is_single = blocks.size() == 1 && !place.is_generated();
  const auto erase_blocks = [&path](auto& body) {
    body.erase_blocks(path.name);
    // The writer asks what an attribute without blocks means. `erase` answers that.
    if (path.position.is_attribute() && !body.has(path.name)) body.erase(path.name);
  };
  edits.push_back({"erase_blocks",
                   [&path, erase_blocks](Block& b) { in_body(b, path, erase_blocks); },
                   [&path](PlainItem& body) { erase_name(body, path.name); }});
  edits.push_back({"set_in(nullopt)", [&path](Block& b) { b.set_in(path.text(), std::nullopt); }});
  if (is_single) edits.back().effect = [&path](PlainItem& body) { remove_block(body, path, 0); };
  if (place.is_generated())
    edits.push_back({"set_in(member)", [&path](Block& b) { b.set_in(path.text() + ".a", 1); }});
  if (place.has_labeled_blocks()) return;
  for (std::size_t i = 0; i < blocks.size(); ++i) {
    std::vector<std::string> spellings{path.text() + "[" + std::to_string(i) + "]"};
    edits.push_back({"set_in([i], nullopt)",
                     [at = spellings[0]](Block& b) { b.set_in(at, std::nullopt); },
                     [&path, i](PlainItem& body) { remove_block(body, path, i); }});
    if (is_single) spellings.push_back(path.text());
    const std::vector<PlainItem>& items = place.body().items[blocks[i]].items;
    const auto kept = std::ranges::find_if(items, &PlainItem::is_argument);
    for (const std::string& at : spellings) {
      edits.push_back({"comment_above " + at, [at](Block& b) { b.comment_above("why", at); },
                       [](PlainItem&) {}, /*may_throw=*/!path.blocks.empty()});
      if (kept == items.end() || path.name == "lifecycle" || path.name == "connection") continue;
      const Object body{{kept->name, value_of(kept->text)}};
      edits.push_back({"set_in(object) " + at, [at, body](Block& b) { b.set_in(at, body); },
                       [block = blocks[i], item = *kept](PlainItem& parent) {
                         parent.items[block].items = {item};
                       }});
    }
  }
}

std::vector<Edit> edits_at(const Place& place) {
  const PlainPath& path = place.path;
  // Without its alias, a provider would be declared twice.
  if (path.name == "alias") return {};
  const auto erase = [&path](auto& body) { body.erase(path.name); };
  std::vector<Edit> edits{{"erase", [&path, erase](Block& b) { in_body(b, path, erase); },
                           [&path](PlainItem& body) { erase_name(body, path.name); }}};
  const auto unset = [&path](auto& body) { body.set(path.name, std::nullopt); };
  edits.push_back({"set(nullopt)", [&path, unset](Block& b) { in_body(b, path, unset); },
                   edits.front().effect});
  if (place.is_generated()) {
    const auto clear = [&path](auto& body) { body.set(path.name, List{}); };
    edits.push_back({"set(List{})", [&path, clear](Block& b) { in_body(b, path, clear); }});
  }
  const bool exists = place.argument() != nullptr || !place.blocks().empty();
  if (exists && !path.prefix.empty())
    edits.push_back({"erase(path)", [&path](Block& b) { b.erase(path.text()); }});
  if (place.argument() != nullptr) {
    add_argument_edits(place, edits);
  } else if (exists || place.is_generated()) {
    add_block_edits(place, edits);
  } else {
    edits.push_back({"set_in(nullopt)", [&path](Block& b) { b.set_in(path.text(), std::nullopt); },
                     [](PlainItem&) {}});
  }
  return edits;
}

/// Returns the rules that Terraform's validation would report for a file.
std::set<std::string> errors_in(const Loaded& file) {
  std::set<std::string> rules;
  for (const Diagnostic& one : check(file, {.schemas = &sample_schemas()}))
    if (one.severity == Severity::error) rules.insert(one.rule);
  return rules;
}

/// Returns `document` as a file that is loaded again, or nothing if writing throws.
std::optional<Loaded> written(const Document& document, bool as_json, const WriteOptions& options) {
  try {
    return load(as_json ? to_json(document, options) : to_hcl(document, options),
                {.name = as_json ? "out.tf.json" : "out.tf", .schemas = &sample_schemas()});
  } catch (const Error&) {
    return std::nullopt;
  }
}

void check_edit(const Place& place, const Edit& edit, Random& random) {
  std::optional<Loaded> expected;
  if (edit.effect) {
    PlainItem changed = place.module;
    edit.effect(body_at(changed.items[place.top], place.path));
    expected = written(built_document(changed), /*as_json=*/true, {.schemas = &sample_schemas()});
  }
  for (const Form& form : place.forms) {
    BOOST_TEST_INFO_SCOPE(edit.name << " on " << form.name);
    // A list in a file is an argument, and removing that must not delete the deployed rules.
    if (form.name.starts_with("lists") && place.path.position.is_attribute() &&
        edit.name == "set_in(nullopt)")
      continue;
    Document edited = form.document;
    try {
      edited.edit<Block>(place.address, edit.call);
    } catch (const Error& error) {
      BOOST_TEST((!edit.effect || edit.may_throw), "it throws: " << error.what());
      continue;
    }
    if (!edit.effect) {
      const bool sets_several = place.blocks().size() > 1 && !place.path.position.is_attribute() &&
                                edit.name == "set_in(nullopt)";
      BOOST_TEST((cannot_tell_blocks(form) && sets_several), "it does not throw");
      continue;
    }
    const bool as_json = random.flip();
    WriteOptions options;
    if (random.flip()) options.layout = Layout::as_loaded;
    if (!as_json && cannot_tell_blocks(form)) options.schemas = &sample_schemas();
    const std::optional<Loaded> result = written(edited, as_json, options);
    BOOST_TEST(result.has_value() == expected.has_value(), "only one of the two can be written");
    if (!result || !expected) continue;
    const Difference difference =
        diff(**expected, **result, {.comments = false, .schemas = &sample_schemas()});
    BOOST_TEST(difference.empty(), difference);
    BOOST_TEST((errors_in(*result) == errors_in(*expected)),
               check(*result, {.schemas = &sample_schemas()}));
  }
}

BOOST_AUTO_TEST_SUITE(law_of_forms)

BOOST_AUTO_TEST_CASE(some_sample_has_the_form_with_repeated_keys) {
  std::size_t count = 0;
  for (const auto& [name, module] : sample_modules())
    for (const Form& form : forms_of(module)) count += form.name == "repeated.tf.json" ? 1U : 0U;
  BOOST_TEST(count != 0U);
}

BOOST_AUTO_TEST_CASE(a_read_gives_the_same_value) {
  for_each_place([](const Place& place) {
    for (const Form& form : place.forms) check_reading(place, form);
  });
}

BOOST_AUTO_TEST_CASE(all_forms_are_equal_and_have_the_same_references) {
  for (const auto& [name, module] : sample_modules()) {
    const std::vector<Form> forms = forms_of(module);
    for (const Form& form : forms) {
      BOOST_TEST_INFO_SCOPE(name << ", " << form.name);
      const Document& built = forms[0].document;
      const Difference difference =
          diff(built, form.document, {.comments = false, .schemas = &sample_schemas()});
      BOOST_TEST(difference.empty(), difference);
      const auto from_tree =
          boost::json::value_to<Document>(boost::json::value_from(form.document));
      BOOST_TEST(equal(from_tree, load(to_json(form.document)).value()));
      const bool with_indexes = !cannot_tell_blocks(form);
      BOOST_TEST(references_of(form.document, with_indexes) == references_of(built, with_indexes),
                 boost::test_tools::per_element());
    }
  }
}

BOOST_AUTO_TEST_CASE(a_verdict_never_passes_on_one_form_and_fails_on_another, *random_test()) {
  Sample sample;
  for_each_place([&](const Place& place) {
    if (!sample.skips()) check_verdicts(place);
  });
}

BOOST_AUTO_TEST_CASE(an_edit_has_the_same_effect_or_throws, *random_test()) {
  Sample sample;
  Random random(1);
  for_each_place([&](const Place& place) {
    for (const Edit& edit : edits_at(place))
      if (!sample.skips() && random.between<std::size_t>(1, sanitized) == 1)
        check_edit(place, edit, random);
  });
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace law_of_forms_tests
