#include "configuration.hpp"

Settings settings() { return {{"api", 8080}, {"web", 8000}}; }

// Lint finds mistakes that Terraform accepts, such as a variable that nothing uses.
tfpp::CheckOptions check_options() {
  return {.lint = true,
          .disabled = {"unused-data", "unused-local", "unused-variable"},
          .errors = {"undeclared-move-target"}};
}

// If an address disappears, the save stops, and prints the command that accepts the move or the
// loss. A changed argument can still replace a resource, so read the plan.
tfpp::ProjectOptions save_options() {
  return {.write = {.line_width = 100, .attributes_as_blocks = true},
          .moves = {.version = 1}};
}

tfpp::Project folder_with(const tfpp::Document& doc) {
  return tfpp::Project().laid_over(output_folder).add(tfpp::Root(".").file(output_file, doc));
}

tfpp::Document configuration(const Settings& ports) {
  using namespace tfpp;
  const auto env = Variable("env").type(types::string).default_("dev");
  Document doc;
  doc.comment("Generated from configuration.cpp; edit that instead.");
  doc.add(env, Locals({{"prefix", tmpl("acme-{}", env)}}));
  for (const auto& [name, port] : ports) {
    doc.add(Resource("terraform_data", name)
                .set("input", {{"name", tmpl("{}-{}", local("prefix"), name)}, {"port", port}}));
  }
  return doc;
}
