#include "configuration.hpp"

const tfpp::Schemas& schemas() {
  static const auto loaded = tfpp::load_schemas(PROJECT_DIRECTORY "/providers.tfpp-schemas");
  if (!loaded) throw tfpp::Error(loaded.diagnostics().text());
  return *loaded;
}

// Lint finds mistakes that Terraform accepts, such as a variable that nothing uses.
tfpp::CheckOptions check_options() {
  return {.schemas = &schemas(), .lint = true, .errors = {"undeclared-move-target"}};
}

// If an address disappears, the save stops, and prints the command that accepts the move or the
// loss. A changed argument can still replace a resource, so read the plan.
tfpp::ProjectOptions save_options() {
  return {.write = {.line_width = 100, .attributes_as_blocks = true},
          .moves = {.version = 1},
          .keep_layout = true};
}

using tfpp::Document, tfpp::LocalModule, tfpp::Root;

namespace dev_root {
Document banner_tf();
Document firewall_tf();
Document main_tf();
Document moved_tf_json();
Document network_tf();
Document versions_tf();
}

namespace service_module {
Document main_tf();
}

tfpp::Project configuration() {
  tfpp::Project project;
  // Checks, tests and saves also see the hand-written files and the installed modules there.
  project.laid_over(output_folder);
  project.add(Root("envs/dev")
    .file("banner.tf", dev_root::banner_tf())
    .file("firewall.tf", dev_root::firewall_tf())
    .file("main.tf", dev_root::main_tf())
    .file("moved.tf.json", dev_root::moved_tf_json())
    .file("network.tf", dev_root::network_tf())
    .file("versions.tf", dev_root::versions_tf()));
  project.add(LocalModule("modules/service")
    .file("main.tf", service_module::main_tf()));
  return project;
}

tfpp::Diagnostics new_findings(const tfpp::Project& project) {
  return without_known_findings(check(project, check_options()), PROJECT_DIRECTORY "/known_findings.txt");
}
