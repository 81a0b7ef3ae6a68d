// SPDX-License-Identifier: BSL-1.0
#include "support/linked_libraries.hpp"
#include "support/scratch_directory.hpp"
#include "support/written.hpp"
#include <tfpp/load.hpp>
#include <tfpp/structs.hpp>

#include <boost/test/unit_test.hpp>

#include <filesystem>
#include <map>
#include <optional>
#include <stdexcept>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

namespace settings_layers_tests {

using namespace tfpp;

struct Service {
  int port;
  std::string version = "1";
  std::optional<std::string> host{};
  std::vector<int> zones{0};
};

struct Settings {
  std::map<std::string, Service> services;
};

/// Merges the files in the order of their names.
template <class T = Settings>
T merged(const tfpp_test::Files& files) {
  const tfpp_test::ScratchDirectory folder;
  folder.write(files);
  std::vector<std::filesystem::path> paths;
  for (const auto& file : files) paths.push_back(folder.path() / file.first);
  return load_layers(paths).as<T>();
}

constexpr const char* base = R"({"services": {
  "api": {"port": 80, "version": "2", "host": "a", "zones": [1, 2]},
  "web": {"port": 81}}})";

struct Retry {
  int count = 1;
  int max_delay = 2;
};

struct Queue {
  std::string name;
  bool fifo = false;
  int error_threshold = 0;
  Retry retry_policy{};
  std::map<std::string, int> sizes{};
  static constexpr auto required_members = {"name"};
};

struct Cidr {
  std::string address;
  int bits = 0;
};
inline void emit_value(ValueSink& sink, const Cidr& cidr) {
  sink.value(cidr.address + "/" + std::to_string(cidr.bits));
}
inline Cidr read_value(const ValueReader& value, std::type_identity<Cidr> /*type*/) {
  const std::string text = value.as_string();
  const std::size_t slash = text.find('/');
  if (slash == std::string::npos) throw std::invalid_argument("expected a prefix length");
  return {text.substr(0, slash), std::stoi(text.substr(slash + 1))};
}

struct Network {
  Cidr range;
};

struct Port {
  int number = 0;
};
inline Port read_value(const ValueReader& value, std::type_identity<Port> /*type*/) {
  return {value.is_object() ? value.as<Retry>().max_delay : value.as<int>()};
}

struct Listener {
  Port port;
};

BOOST_AUTO_TEST_SUITE(settings_layers)

BOOST_AUTO_TEST_CASE(objects_merge_deeply_and_anything_else_is_replaced) {
  const Settings settings =
      merged({{"1.json", base},
              {"2.tfvars", "services = { api = { zones = [3], host = null }, db = { port = 5 } }"},
              {"3.json", R"({"services": {"api": {"port": 90}, "db": {"host": "d"}}})"}});
  const Service& api = settings.services.at("api");
  BOOST_TEST((api.port == 90 && api.version == "2" && !api.host && api.zones == std::vector{3}));
  BOOST_TEST(settings.services.at("web").port == 81);
  BOOST_TEST((settings.services.at("db").port == 5 && settings.services.at("db").host == "d"));
}

BOOST_AUTO_TEST_CASE(an_object_after_a_null_starts_afresh) {
  const Settings settings = merged({{"1.json", base},
                                    {"2.json", R"({"services": {"api": null}})"},
                                    {"3.json", R"({"services": {"api": {"port": 1}}})"}});
  BOOST_TEST(settings.services.at("api").version == "1");
  BOOST_TEST(
      (merged<std::vector<Service>>({{"1.json", R"([{"port": 1}])"}, {"2.csv", "port\n2\n3"}})
           .size() == 2));
}

BOOST_AUTO_TEST_CASE(each_layer_keeps_the_rules_of_its_format,
                     *tfpp_test::needs_linked_libraries()) {
  const Settings settings = merged({{"1.json", base},
                                    {"2.yaml", "services:\n  api: {version: 1.10}"},
                                    {"3.yaml", "# nothing differs here\n"}});
  BOOST_TEST(settings.services.at("api").version == "1.10");
}

BOOST_AUTO_TEST_CASE(a_key_without_a_value_neither_erases_nor_drops_an_object,
                     *tfpp_test::needs_linked_libraries()) {
  using Jobs = std::map<std::string, std::optional<Retry>>;
  const auto read = [](const char* first, const char* second) {
    return merged<Jobs>({{"1.yaml", first}, {"2.yaml", second}});
  };
  BOOST_TEST(
      tfpp_test::rejects([&] { return read("db: {count: 3}", "web: {}\ndb:\n  # count: 2\n"); },
                         {"2.yaml:2: db: the key has no value; write {}", "1.yaml, or null"}));
  BOOST_TEST(
      tfpp_test::rejects([&] { return read("web: {}", "db:"); }, {"2.yaml:1: db:", "{}", "null"}));
  BOOST_TEST(tfpp_test::rejects([] { return merged<Jobs>({{"1.yaml", "db:"}}); }, {"{}", "null"}));
  BOOST_TEST(!read("db: {count: 3}", "db: null").at("db"));
  BOOST_TEST(!read("db: {count: 3}", "db: ~").at("db"));
  BOOST_TEST(read("db: {count: 3}", "db: {}").at("db").value_or(Retry()).count == 3);
}

BOOST_AUTO_TEST_CASE(a_slip_in_a_later_layer_loses_nothing, *tfpp_test::needs_linked_libraries()) {
  using Services = std::map<std::string, std::optional<Service>>;
  const auto fails = [](const char* first, const char* second, const char* message) {
    return tfpp_test::rejects(
        [&] { return merged<Services>({{"1.yaml", first}, {"2.yaml", second}}); }, {message});
  };
  const char* const batch = "batch: {port: 1, zones: [1]}";
  BOOST_TEST(fails(batch, "bacth: null",
                   "2.yaml:1: bacth: no earlier file has this entry; did you mean \"batch\"?"));
  BOOST_TEST(fails(batch, "bacth: {host: a}", "did you mean \"batch\"?"));
  BOOST_TEST(fails(batch, "batch:\n  zones:", "2.yaml:2: batch.zones: the key has no value"));
  BOOST_TEST(fails("batch: {}", "batch: {host: a}", "1.yaml:1: batch: the required"));
  BOOST_TEST(
      merged<Services>({{"1.yaml", batch}, {"2.yaml", "batch2: {port: 2}\nweb: null"}}).size() ==
      3U);
}

BOOST_AUTO_TEST_CASE(a_hyphen_fills_a_member_in_any_layer_but_stays_in_a_map) {
  const auto queue = merged<Queue>(
      {{"1.json",
        R"({"name": "a", "error-threshold": 1, "retry_policy": {"count": 7, "max_delay": 8}, "sizes": {"a-b": 1}})"},
       {"2.json",
        R"({"error_threshold": 2, "retry-policy": {"max-delay": 9}, "sizes": {"a_b": 2}})"},
       {"3.json", R"({"error-threshold": 3})"}});
  BOOST_TEST((queue.error_threshold == 3 && queue.retry_policy.count == 7 &&
              queue.retry_policy.max_delay == 9));
  BOOST_TEST((queue.sizes == std::map<std::string, int>{{"a-b", 1}, {"a_b", 2}}));
  BOOST_TEST(tfpp_test::rejects(
      [] { return merged<Retry>({{"1.json", "{\"max_delay\": 1,\n\"max-delay\": 2}"}}); },
      {"1.json:2: max-delay: line 1 sets this too"}));
}

BOOST_AUTO_TEST_CASE(required_members_makes_all_others_optional) {
  const auto queue = merged<Queue>({{"1.json", R"({"name": "a"})"}});
  BOOST_TEST((!queue.fifo && queue.error_threshold == 0 && queue.retry_policy.count == 1));
  BOOST_TEST(tfpp_test::rejects([] { return merged<Queue>({{"1.json", "{}"}}); },
                                {"the required attribute \"name\" is missing"}));
}

BOOST_AUTO_TEST_CASE(a_class_of_the_program_reads_itself_and_its_error_has_the_line) {
  BOOST_TEST(merged<Network>({{"1.json", R"({"range": "10.0.0.0/8"})"}}).range.bits == 8);
  BOOST_TEST(
      tfpp_test::rejects([] { return merged<Network>({{"1.json", "{\n\"range\": \"10\"}"}}); },
                         {"1.json:2: range: expected a prefix length"}));
}

BOOST_AUTO_TEST_CASE(a_class_of_the_program_follows_the_rules_of_the_file) {
  BOOST_TEST(merged<std::vector<Listener>>({{"1.csv", "port\n8080\n"}}).at(0).port.number == 8080);
  BOOST_TEST(merged<Listener>({{"1.json", R"({"port": {"max-delay": 9}})"}}).port.number == 9);
  BOOST_TEST(tfpp_test::rejects(
      [] { return merged<Listener>({{"1.json", "{\"port\": {\n\"cuont\": 9}}"}}); },
      {"1.json:2: port.cuont: unknown key"}));
}

BOOST_AUTO_TEST_CASE(the_same_problem_of_two_members_takes_two_lines) {
  BOOST_TEST(tfpp_test::rejects(
      [] { return merged<Retry>({{"1.json", "{\"count\": \"x\",\n\"max_delay\": \"x\"}"}}); },
      {"1.json:1: count", "\n", "1.json:2: max_delay"}));
}

BOOST_AUTO_TEST_CASE(a_list_of_pairs_keeps_the_order_of_the_layers) {
  using Pairs = std::vector<std::pair<std::string, int>>;
  BOOST_TEST(
      (merged<Pairs>({{"1.json", R"({"z": 1, "a": 2})"}, {"2.json", R"({"m": 3, "z": 4})"}}) ==
       Pairs{{"z", 4}, {"a", 2}, {"m", 3}}));
}

BOOST_AUTO_TEST_CASE(equal_problems_take_one_line_and_hide_no_other) {
  std::string text = "[";
  for (int i = 0; i < 300; ++i) text += "{},\n";
  BOOST_TEST(tfpp_test::rejects(
      [&] { return merged<std::vector<Service>>({{"1.json", text + R"({"port": "x"}])"}}); },
      {"1.json:1: [0]: the required", "(also on lines 2, 3, 4, 5, 6 and 294 more)\n",
       "1.json:301: [300].port: expected a number"}));
}

BOOST_AUTO_TEST_CASE(a_mistake_is_reported_in_its_own_layer) {
  BOOST_TEST(tfpp_test::rejects(
      [] {
        return merged({{"1.json",
                        "{\"services\": {\"api\": {\"port\": 1,\n\"hots\": \"a\"},\n"
                        "\"web\": {\"port\": 1, \"zones\": [1,\n\"x\"]}}}"},
                       {"2.json", "{\"services\": {\n\"db\": {},\n\"api\": {\"port\": \"x\"}}}"}});
      },
      {"1.json:2: services.api.hots: unknown key; did you mean \"host\"?",
       "1.json:4: services.web.zones[1]: expected a number", "2.json:2: services.db: the required",
       "2.json:3: services.api.port: expected a number"}));
  BOOST_TEST(
      tfpp_test::rejects([] { return merged({{"1.json", "{"}, {"2.json", base}}); }, {"1.json:1"}));
}

BOOST_AUTO_TEST_CASE(a_missing_file_is_an_error) {
  BOOST_TEST(tfpp_test::rejects([] { return load_layers({"no-base.json", "no-prod.json"}); },
                                {"no-base.json: the file cannot be read"}));
  BOOST_TEST(tfpp_test::rejects([] { return load_layers({}); }, {"at least one path"}));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace settings_layers_tests
