#!/usr/bin/env python3
# SPDX-License-Identifier: BSL-1.0
"""A module registry on 127.0.0.1, which prints its port and ends with its standard input.

    module_registry.py REPOSITORY

Every module is that Git repository, whose tags `v1.2.3` are the versions.
"""
import json
import subprocess
import sys
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

REPOSITORY = sys.argv[1]


class Registry(BaseHTTPRequestHandler):
    def do_GET(self):
        *_, version, action = self.path.split("/")
        if action == "download":
            self.send_response(204)
            self.send_header("X-Terraform-Get", f"git::file://{REPOSITORY}?ref=v{version}")
            self.end_headers()
            return
        tags = subprocess.check_output(["git", "-C", REPOSITORY, "tag"], text=True).split()
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps({"modules": [{"versions": [{"version": tag[1:]} for tag in tags]}]}).encode())

    def log_message(self, *_):
        pass


server = HTTPServer(("127.0.0.1", 0), Registry)
print(server.server_port, flush=True)
threading.Thread(target=server.serve_forever, daemon=True).start()
sys.stdin.read()
