#!/usr/bin/env bash
# Downloads the program `raft` of a release for this system, and checks it. action.yml calls this.
# Usage: install-raft.sh ADDRESS_OF_THE_RELEASE'S_FILES FOLDER
set -euo pipefail

archive="raft-$(uname -s)-$(uname -m).tar.gz"
downloads=$(mktemp -d)
trap 'rm -rf "$downloads"' EXIT
for file in "$archive" "$archive.sha256"; do
  curl --fail --silent --show-error --location --output "$downloads/$file" "$1/$file"
done
(cd "$downloads" && shasum -a 256 -c "$archive.sha256" && tar -xzf "$archive" raft && ./raft --version)
mkdir -p "$2"
mv "$downloads/raft" "$2/raft"
