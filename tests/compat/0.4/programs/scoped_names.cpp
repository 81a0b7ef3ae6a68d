// SPDX-License-Identifier: BSL-1.0
#include <tfpp/all.hpp>

#include <iostream>

namespace scoped_names_program {

using namespace tfpp;
using namespace tfpp::testing;

int run() {
  Document doc;
  doc.add(Variable("name"));
  Scope db(doc, "db");
  db.add(Variable("name"), Output("inner").value(db.inner(var("name"))),
         Output("outer").value(db.outer(var("name"))));
  doc.add(Resource("terraform_data", "kept")
              .lifecycle(Lifecycle().prevent_destroy().create_before_destroy()));
  doc.save("main.tf.json");

  CheckOptions options;
  options.lint = true;
  std::cout << static_cast<bool>(has_diagnostic(check(doc, options), "ambiguous-reference"))
            << '\n';
  db.add(Output("either").value(var("name")));
  std::cout << static_cast<bool>(has_diagnostic(check(doc, options), "ambiguous-reference"))
            << '\n';
  return 0;
}

}  // namespace scoped_names_program
