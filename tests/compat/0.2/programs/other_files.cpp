// SPDX-License-Identifier: BSL-1.0
#include <tfpp/backend_config.hpp>
#include <tfpp/blocks/encryption.hpp>
#include <tfpp/blocks/language.hpp>
#include <tfpp/blocks/list_resource.hpp>
#include <tfpp/blocks/mock_provider.hpp>
#include <tfpp/blocks/overrides.hpp>
#include <tfpp/blocks/run.hpp>
#include <tfpp/example_values.hpp>
#include <tfpp/query_file.hpp>
#include <tfpp/test_file.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write.hpp>
#include <tfpp/write_options.hpp>
#include <iostream>
#include <string>

namespace other_files_program {

using namespace tfpp;

int run() {
  const auto key = KeyProvider("pbkdf2", "main").set("passphrase", var("passphrase"));
  const auto aes = EncryptionMethod("aes_gcm", "main").set("keys", key);
  Document doc;
  doc.add(Language().compatible_with(">= 1.12"), Variable("passphrase").default_value("example"));
  doc.add(Terraform().encryption(Encryption().key_provider(key).method(aes).state(EncryptionTarget(aes))));
  std::cout << to_json(doc, WriteOptions{.layout = Layout::compact}) << '\n';
  example_values(doc).save("example.tfvars.json");

  BackendConfig({{"bucket", "states"}, {"key", "prod"}}).save("prod.s3.tfbackend.json");

  QueryFile queries;
  queries.add(ListResource("aws_instance", "all").provider(Provider("aws").alias("west")).limit(10));
  queries.save("all.tfquery.json");

  TestFile tests;
  tests.add(MockProvider("aws").mock_resource(MockResource("aws_vpc").defaults({{"id", "vpc-1"}})));
  tests.add(Run("plans").command(Command::plan).override_resource(
      OverrideResource(Resource("aws_instance", "web")).values({{"id", "i-1"}})));
  tests.save("main.tftest.json");
  return 0;
}

}  // namespace other_files_program
