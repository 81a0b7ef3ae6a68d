#include <tfpp/fill.hpp>
#include <tfpp/load.hpp>
#include <tfpp/write_hcl.hpp>
#include <iostream>
int main() {
  const tfpp::Document model = tfpp::load_file("templates/queue.tf").value();
  std::cout << to_hcl(render_template(model, {{"env", "dev"}}));
}
