// SPDX-License-Identifier: BSL-1.0
#include "support/scratch_directory.hpp"
#include "support/written.hpp"
#include <tfpp/backend_config.hpp>
#include <tfpp/merge.hpp>
#include <tfpp/rewrite.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/variable_values.hpp>
#include <tfpp/verify.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace backend_config_tests {

using namespace tfpp;
using namespace tfpp_test;

BOOST_AUTO_TEST_SUITE(backend_config)

BOOST_AUTO_TEST_CASE(writes_settings_literally) {
  BackendConfig config({{"bucket", "states"}, {"key", "${env}"}});
  config.comment("Generated.").set("assume_role", {{"role_arn", "r"}}).erase("key");
  config.set("key", "a${b}").set("retries", number("3.50"));
  BOOST_TEST(to_json(config, {.layout = Layout::compact}) ==
             R"({"//":"Generated.","bucket":"states","assume_role":{"role_arn":"r"},)"
             R"("key":"a${b}","retries":3.50})");
  BOOST_TEST(static_cast<bool>(verify(config)), verify(config).text());
}

BOOST_AUTO_TEST_CASE(escapes_templates_for_opentofu) {
  const WriteOptions tofu{.layout = Layout::compact, .target = target(opentofu, "1.8")};
  const std::string text = to_json(BackendConfig({{"path", "x${y}"}}), tofu);
  BOOST_TEST(text == R"({"path":"x$${y}"})");
  BOOST_TEST(to_json(*load(text, {.kind = FileKind::backend, .target = tofu.target}), tofu) ==
             text);
}

BOOST_AUTO_TEST_CASE(round_trips_through_a_file) {
  const BackendConfig config({{"path", "x%{y}.tfstate"}});
  const Loaded loaded = load(to_json(config), {.name = "prod.local.tfbackend.json"});
  BOOST_TEST((loaded->kind() == FileKind::backend));
  BOOST_TEST((config == BackendConfig(*loaded)));
  BOOST_TEST(BackendConfig(*loaded).get("path").as_string() == "x%{y}.tfstate");
  BOOST_TEST(!loaded->blocks().size());
  BOOST_TEST(!(config == VariableValues({{"path", "x%{y}.tfstate"}})));
}

BOOST_AUTO_TEST_CASE(is_one_object_of_names_and_values) {
  BOOST_TEST(says(load("[]", {.kind = FileKind::backend}).diagnostics().text(),
                  {"Backend settings", "single JSON object"}));
  BOOST_TEST(
      rejects([] { return BackendConfig({{"a", 1}, {"a", 2}}); }, {"the value of a is set twice"}));
  BOOST_TEST(rejects([] { return BackendConfig(Document()); },
                     {"a configuration file is not a backend configuration file"}));
  BackendConfig into;
  BOOST_TEST(rejects([&] { return merge(into, BackendConfig()); }, {"cannot be merged"}));
}

BOOST_AUTO_TEST_CASE(requires_a_known_file_name) {
  const ScratchDirectory folder;
  const BackendConfig config({{"path", "x"}});
  const auto save = [&](const char* name) {
    return [&config, path = (folder.path() / name).string()] { return config.save(path); };
  };
  BOOST_TEST(save("prod.s3.tfbackend.json")());
  BOOST_TEST(save("backend.json")());
  BOOST_TEST(rejects(save("prod.s3.txt"), {"tfbackend.json"}));
  BOOST_TEST(rejects(save("main.tf.json"), {"a configuration file"}));
  BOOST_TEST(rejects(save("prod.tfvars.json"), {"variable definitions"}));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace backend_config_tests
