// SPDX-License-Identifier: BSL-1.0
#include "support/linked_libraries.hpp"
#include "support/scratch_directory.hpp"
#include "support/standard_error.hpp"
#include "support/written.hpp"
#include <tfpp/load.hpp>
#include <tfpp/structs.hpp>

#include <boost/test/unit_test.hpp>

#include <filesystem>
#include <map>
#include <optional>
#include <string>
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

BOOST_AUTO_TEST_CASE(a_key_without_a_value_that_erases_an_object_gets_a_warning,
                     *tfpp_test::needs_linked_libraries()) {
  using Sizes = std::map<std::string, std::optional<std::map<std::string, int>>>;
  const auto printed = [](const char* first, const char* second) {
    return tfpp_test::printed_by([&] {
      BOOST_TEST(!merged<Sizes>({{"1.yaml", first}, {"2.yaml", second}}).at("db"));
    });
  };
  const std::string warning = printed("db: {main: 1}", "web: {}\ndb:\n  # main: 2\n");
  BOOST_TEST(warning.starts_with("tfpp: warning: "), warning);
  BOOST_TEST(warning.find("2.yaml:2: db: a key without a value erases") != std::string::npos);
  BOOST_TEST(warning.find("1.yaml; delete the key") != std::string::npos);
  BOOST_TEST(printed("db: {main: 1}", "db: null").empty());
  BOOST_TEST(printed("db: {main: 1}", "db: ~").empty());
  BOOST_TEST(printed("db: {}", "db:").empty());
  BOOST_TEST(printed("web: {main: 1}", "db:").empty());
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
  BOOST_TEST(tfpp_test::rejects(
      [] {
        return merged({{"1.json", "{"}, {"2.json", base}});
      },
      {"1.json:1"}));
}

BOOST_AUTO_TEST_CASE(a_missing_file_is_an_error) {
  BOOST_TEST(tfpp_test::rejects(
      [] {
        return load_layers({"no-base.json", "no-prod.json"});
      },
      {"no-base.json: the file cannot be read"}));
  BOOST_TEST(tfpp_test::rejects([] { return load_layers({}); }, {"at least one path"}));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace settings_layers_tests
