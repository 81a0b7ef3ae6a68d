// SPDX-License-Identifier: BSL-1.0
// YAML keys that hold anchors, and keys without a value.
#include "support/scratch_directory.hpp"
#include "support/written.hpp"
#include <tfpp/edit.hpp>
#include <tfpp/fill.hpp>
#include <tfpp/load.hpp>
#include <tfpp/structs.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <initializer_list>
#include <map>
#include <optional>
#include <string>
#include <vector>

#if TFPP_TEST_HAS_FUNCTIONS
namespace yaml_keys_tests {

using namespace tfpp;
using tfpp_test::rejects;

struct Service {
  std::string image = "base";
  int port = 80;
};
using Services = std::map<std::string, Service>;

struct Settings {
  Services services;
  std::string region = "eu";
  int x_y = 1;
};

struct Labels {
  std::vector<std::string> names{};
};

struct Firewall {
  std::vector<std::string> allow{"0.0.0.0/0"};
  std::vector<std::string> deny{};
  std::string note{};
  bool logs = false;
  Service probe{};
  Labels labels{};
  std::optional<int> limit{};
  std::map<std::string, Value> extra{};
  static constexpr std::initializer_list<const char*> required_members{};
};

LoadedValue yaml(const std::string& text) { return load_value_text(text, "a.yaml"); }

LoadedValue layers(const std::string& first, const std::string& second) {
  const tfpp_test::ScratchDirectory folder;
  folder.write({{"1.yaml", first}, {"2.yaml", second}});
  return load_layers({folder.path() / "1.yaml", folder.path() / "2.yaml"});
}

std::string json_of(const Value& value) {
  return to_json(Document().add(Output("o").value(value)));
}

const Document& model() {
  static const Document document = Document().add(Variable("services").type(types::of<Services>()),
                                                  Output("o").value(var("services")));
  return document;
}

constexpr const char* holder_names[] = {"x-base", ".base", "_base", "default", "defaults"};

BOOST_AUTO_TEST_SUITE(yaml_keys)

BOOST_AUTO_TEST_CASE(a_struct_and_a_template_skip_a_holder_at_any_depth) {
  for (const std::string name : holder_names) {
    for (const char* value : {"&a 1", "&a {n: 1}", "[&a 1, &b 2]", "{n: &a 1}"}) {
      const std::string line = name + ": " + value;
      for (const std::string& text :
           {line + "\nservices: {web: {}}", "services: {web: {" + line + "}}"}) {
        BOOST_TEST(yaml(text).as<Settings>().services.size() == 1U);
        BOOST_TEST(render_template(model(), yaml(text).as<Object>()).size() == 1U);
      }
    }
  }
}

BOOST_AUTO_TEST_CASE(they_skip_no_other_key) {
  for (const std::string line : {"primary_region: &r us", "my_defaults: &r us", "x-a: [&r us, b]",
                                 "region: &r us\nx-a: *r", "region: &r us\nx-a: []"}) {
    const LoadedValue file = yaml(line + "\nservices: {web: {image: *r}}");
    BOOST_TEST(rejects([&] { return file.as<Settings>(); }, {"unknown key"}));
    BOOST_TEST(rejects(
        [&] { return render_template(model(), file.as<Object>().set("region", std::nullopt)); },
        {"does not declare"}));
  }
}

BOOST_AUTO_TEST_CASE(a_holder_fills_the_member_that_it_names) {
  const LoadedValue file = yaml("x-y: &n 5\nservices: {web: {port: *n}}");
  BOOST_TEST(file.as<Settings>().x_y == 5);
  BOOST_TEST(file.as<std::optional<Settings>>().value_or(Settings()).x_y == 5);
}

BOOST_AUTO_TEST_CASE(a_map_drops_a_marked_holder_at_the_top_level) {
  for (const std::string name : {"x-base", ".base"}) {
    const LoadedValue file = yaml(name + ": &d {port: 1}\napi: {<<: *d}\n");
    BOOST_TEST(to_native(file.as<Value>()) == "{ api = { port = 1 } }");
    BOOST_TEST(json_of(file.as<Object>().set("b", 1)) ==
               json_of({{"api", {{"port", 1}}}, {"b", 1}}));
    BOOST_TEST(file.as<Services>().size() == 1U);
    BOOST_TEST(rejects([&] { return yaml(name + ": &d 1\napi: {prot: 1}").as<Services>(); },
                       {"a.yaml:2: api.prot"}));
  }
  BOOST_TEST(yaml("web: &d {}\napi: *d\nx-a: {}").as<Services>().size() == 3U);
}

BOOST_AUTO_TEST_CASE(a_nested_default_is_an_entry) {
  const LoadedValue file = yaml("services: {default: &d {}, web: *d}");
  BOOST_TEST(file.as<Settings>().services.size() == 2U);
  BOOST_TEST(json_of(file.as<Value>()).contains("default"));
}

BOOST_AUTO_TEST_CASE(any_other_holder_in_a_map_throws) {
  for (const std::string name : {"x-base", ".base", "_base", "defaults"}) {
    const LoadedValue file = yaml("services:\n  " + name + ": &d {}\n  web: *d");
    const auto values = file.as<Object>();
    const std::string keep = name + ": *name";
    BOOST_TEST(rejects([&] { return file.as<Settings>(); },
                       {"a.yaml:2", "top-level key, as in `x-", keep}));
    BOOST_TEST(rejects([&] { return json_of(values); }, {keep}));
    BOOST_TEST(rejects([&] { return json_of(raw(values)); }, {keep}));
    BOOST_TEST(rejects([&] { return render_template(model(), values); }, {keep}));
  }
  for (const std::string name : {"_base", "default", "defaults"}) {
    const LoadedValue file = yaml(name + ": &d {}\nweb: *d");
    const auto values = file.as<Object>();
    const auto expect_error = [&](const auto& call) {
      BOOST_TEST(rejects(call, {name, "anchor"}));
    };
    expect_error([&] { return file.as<Services>(); });
    expect_error([&] { Module("m").set_arguments(values); });
    expect_error([&] { Resource("t_a", "a").block("b", values); });
    expect_error([&] { return VariableValues::from(values); });
    expect_error([&] { return fn::keys(values); });
    for (const Value& before : {Value{{"a", 1}}, Value(var("tags"))})
      expect_error([&] { Resource("t_a", "a").set("tags", before).merge("tags", values); });
  }
}

BOOST_AUTO_TEST_CASE(the_advice_keeps_the_entry) {
  const auto all = yaml("x-dmarc: &d {}\n_dmarc: *d\n_dmarc.shop: *d").as<Services>();
  BOOST_TEST((all.size() == 2U && all.contains("_dmarc")));
}

BOOST_AUTO_TEST_CASE(a_later_layer_cannot_change_a_holder) {
  for (const std::string name : holder_names) {
    const std::string base = name + ": &d {port: 1}\nservices: {web: {<<: *d}}";
    for (const char* value : {": &d {port: 3}", ": {port: 3}", ": {a: &a 1, b: &b [*a]}"}) {
      const LoadedValue files = layers(base, name + value);
      BOOST_TEST(rejects([&] { return files.as<Settings>(); }, {"2.yaml:1", "within its file"}));
      BOOST_TEST(rejects([&] { return render_template(model(), files.as<Object>()); },
                         {"within its file"}));
    }
    const LoadedValue files = layers(base, name + ": &d {port: 3}\nservices: {api: *d}");
    BOOST_TEST(files.as<Settings>().services.at("api").port == 3);
    BOOST_TEST(render_template(model(), files.as<Object>()).size() == 1U);
  }
  BOOST_TEST(rejects([] { return layers("x-a: &d {}\nweb: *d", "x-a: {}").as<Services>(); },
                     {"2.yaml:1", "within its file"}));
  BOOST_TEST(rejects([] { return layers("web: {_a: &a 1}", "web: {_a: &a 2}").as<Services>(); },
                     {"within its file"}));
  BOOST_TEST(layers("x-y: &n 5\nservices: {}", "x-y: 6").as<Settings>().x_y == 6);
  const LoadedValue entry = layers("services: {default: &d {}}", "services: {default: {port: 2}}");
  BOOST_TEST(entry.as<Settings>().services.at("default").port == 2);
}

BOOST_AUTO_TEST_CASE(a_key_without_a_value_takes_only_an_empty_default) {
  for (const std::string key : {"allow", "logs", "probe"}) {
    BOOST_TEST(rejects([&] { return yaml("\n" + key + ":\n  # - a\n").as<Firewall>(); },
                       {"a.yaml:2", key, "the key has no value"}));
    BOOST_TEST(yaml(key + ": null").as<Firewall>().allow.size() == 1U);
  }
  const auto read = yaml("deny:\nnote:\nlabels:\nlimit:\nextra:\n  a:\n").as<Firewall>();
  BOOST_TEST((read.deny.empty() && read.note.empty() && !read.limit));
  BOOST_TEST(to_native(read.extra) == "{ a = null }");
}

BOOST_AUTO_TEST_CASE(a_key_without_a_value_sets_no_argument) {
  const auto values = yaml("a: 1\nsize:\n").as<Object>();
  Module call("m");
  BOOST_TEST(rejects([&] { call.set_arguments(values); }, {"size", "the key has no value"}));
  BOOST_TEST(!call.has("a"));
  BOOST_TEST(rejects([&] { VariableValues().set_arguments(values); }, {"size", "no value"}));
  BOOST_TEST(rejects([&] { return VariableValues::from(values); }, {"size", "no value"}));
  call.set_arguments(yaml("size: null\ntags: {a: }").as<Object>());
  BOOST_TEST((call.get("size").is_null() && call.get("tags")["a"].is_null()));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace yaml_keys_tests
#endif
