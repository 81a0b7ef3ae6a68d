#include <tfpp/check.hpp>
#include <tfpp/fill.hpp>
#include <tfpp/load.hpp>
#include <tfpp/rewrite.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <iostream>
using namespace tfpp;

int main() {
  const Document model = load_file("queue.tf").value();
  const Document doc = render_template(model, {{"name", "jobs"}, {"retries", 5}});

  const Diagnostics found = check(doc);
  std::cerr << found;
  if (found.has_errors()) return 1;
  std::cout << to_hcl(doc, {.layout = Layout::as_loaded});
}
