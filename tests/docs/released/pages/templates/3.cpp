#include <tfpp/fill.hpp>
#include <tfpp/load.hpp>
#include <tfpp/structs.hpp>
#include <tfpp/tfpp.hpp>

#include <print>
#include <string>
#include <string_view>
using namespace tfpp;

struct Request {
  std::string name;
  int queues = 1;
};

void serve(const Document& model, std::string_view body) {
  try {
    const auto request = load_value_text(body, "request.json").as<Request>();
    std::println("200 {}", to_json(render_template(model, request), {.layout = Layout::compact}));
  } catch (const Error& error) {
    const Diagnostics& problems = error.diagnostics();
    if (problems.empty() || problems[0].violates(rules::invalid_template)) throw;  // our own mistake
    for (const Diagnostic& each : problems) std::println("400 {}: {}", each.path, each.detail);
  }
}

int main() {
  const Document model = load_file("tenant.tf").value();
  serve(model, R"({"name": "shop", "queues": "many"})");
  serve(model, R"({"name": "Shop", "queues": 50})");
  serve(model, R"({"name": "shop"})");
}
