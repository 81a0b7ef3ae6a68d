#include <tfpp/json.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/json/parse.hpp>

#include <iostream>
using namespace tfpp;

int main() {
  auto app = Module("app").source("./approved");
  for (const char* request : {R"({"size": 2})", R"({"size": 9, "source": "./other"})"}) {
    try {
      app.set_arguments(boost::json::parse(request));
    } catch (const Error&) {
      std::cout << "rejected: " << request << '\n';
    }
  }
  std::cout << to_hcl(Document().add(app));
}
