#include <tfpp/project.hpp>
#include <tfpp/tfpp.hpp>

#include <iostream>
using namespace tfpp;

int main() {
  const auto zip = Data("archive_file", "hello")
                       .set("type", "zip")
                       .set("source_dir", tmpl("{}/hello", path::module))
                       .set("output_path", tmpl("{}/hello.zip", path::module));
  const Variable role("role_arn");
  const auto function = Resource("aws_lambda_function", "hello")
                            .set("function_name", "hello")
                            .set("role", role)
                            .set("runtime", "python3.13")
                            .set("handler", "index.handler")
                            .set("filename", zip.attr("output_path"))
                            .set("source_code_hash", zip.attr("output_base64sha256"));
  Root app("app");
  app.add(zip, role, function).copy("hello", "src/hello");
  std::cout << Project().add(app).save("out");
}
