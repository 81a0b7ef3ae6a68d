// SPDX-License-Identifier: BSL-1.0
#include <tfpp/all.hpp>
#include <tfpp/fill.hpp>

namespace single_counts_program {

using namespace tfpp;

constexpr const char* module_call = R"(module "dns" {
  source = "./dns"
  count  = 1
}
output "zone" { value = module.dns[0].zone }
)";

int run() {
  const Document model = load_file("../../inputs/templates/queue.tf").value();
  Document queue = render_template(model, {{"retries", 5}});
  remove_single_counts(queue);
  queue.save("queue.tf", {.write = {.layout = Layout::as_loaded}});
  queue.save("queue.tf.json");

  Document dns = load(module_call, {.name = "main.tf"}).value();
  remove_single_counts(dns);
  dns.save("kept_module.tf");
  remove_single_counts(dns, {.moved = true});
  dns.save("moved_module.tf");
  return 0;
}

}  // namespace single_counts_program
