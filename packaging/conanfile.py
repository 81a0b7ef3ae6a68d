# SPDX-License-Identifier: BSL-1.0
"""The Conan recipe. Run `conan create packaging` in a checkout."""
import re
from pathlib import Path

from conan import ConanFile
from conan.tools.cmake import CMake, CMakeDeps, CMakeToolchain, cmake_layout
from conan.tools.files import copy


class Tfpp(ConanFile):
    name = "tfpp"
    description = "Terraform configurations as typed, fluent C++"
    license = "BSL-1.0"
    package_type = "header-library"
    settings = "os", "compiler", "build_type", "arch"
    # With "none", the package provides only tfpp::core.
    options = {"boost": ["conan", "system", "none"], "functions": [True, False]}
    default_options = {"boost": "conan", "functions": False}

    def set_version(self):
        header = (Path(self.recipe_folder).parent / "include/tfpp/version.hpp").read_text()
        self.version = ".".join(re.findall(r"#define TFPP_VERSION_[A-Z]+ (\d+)", header))

    def export_sources(self):
        for pattern in ("CMakeLists.txt", "LICENSE", "cmake/*", "include/*", "src/*"):
            copy(self, pattern, Path(self.recipe_folder).parent, self.export_sources_folder, excludes="build/*")

    def requirements(self):
        if self.options.boost == "conan":
            self.requires("boost/[>=1.81 <2]", transitive_headers=True, transitive_libs=True)
        # The consumer compiles tfpp::functions, so it needs their headers too.
        if self.options.functions:
            for library in ("libyaml/[>=0.2]", "openssl/[>=3 <4]", "re2/[>=20220601]", "utf8proc/[>=2.8]",
                            "zlib/[>=1.2]"):
                self.requires(library, transitive_headers=True, transitive_libs=True)
            if self.settings.os == "Windows":
                self.requires("libiconv/[>=1.17]", transitive_headers=True, transitive_libs=True)

    def layout(self):
        cmake_layout(self)

    def package_id(self):
        self.info.settings.clear()

    def generate(self):
        CMakeDeps(self).generate()
        toolchain = CMakeToolchain(self)
        toolchain.cache_variables["TFPP_CORE_ONLY"] = self.options.boost == "none"
        toolchain.cache_variables["TFPP_BUILD_TOOLS"] = False
        toolchain.generate()

    def build(self):
        CMake(self).configure()

    def package(self):
        CMake(self).install()
        copy(self, "LICENSE", self.source_folder, Path(self.package_folder) / "licenses")

    def package_info(self):
        # tfpp's own CMake package defines tfpp::compiled and tfpp_generate(), which Conan's would lack.
        self.cpp_info.set_property("cmake_find_mode", "none")
        self.cpp_info.builddirs = ["share/cmake/tfpp"]
        self.cpp_info.bindirs = []
        self.cpp_info.libdirs = []
