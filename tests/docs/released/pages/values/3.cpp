#include <tfpp/json.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/json/parse.hpp>

#include <optional>
#include <string>
#include <vector>
using namespace tfpp;

struct Service {
  std::string name;
  std::optional<int> port{};
};

void emit_value(ValueSink& sink, const Service& service) {
  sink.value({{"name", service.name}, {"port", service.port}});
}

int main() {
  const auto settings = boost::json::parse(R"({"tags": {"Owner": "ops", "Home": "${HOME}"}})");
  const std::vector<Service> services{{"api", 8080}, {"worker"}};
  Document().add(Locals({{"tags", settings.at("tags")}, {"services", services}})).save("main.tf");
}
