# SPDX-License-Identifier: BSL-1.0
# make BUILD=folder PACKAGE=tfpp|tfpp-core
$(BUILD)/consumer: ../main.cpp
	$(CXX) -std=c++23 $$(pkg-config --cflags $(PACKAGE)) $< -o $@ $$(pkg-config --libs $(PACKAGE))
