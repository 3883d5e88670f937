#!/bin/sh
# Stands in for npm, Vite and Rust in side-by-side.long.test.mjs. It is copied under each of their names.
set -e

# Logs a step. The step lasts as long as the file `hold-STEP` exists.
step() {
  echo "$1" >>steps
  while [ -e "hold-$1" ]; do sleep 0.05; done
}

case "${0##*/} $1" in
"npm ci")
  rm -rf node_modules/.bin
  case "$*" in *--workspace*) step install-page ;; *) step install-all ;; esac
  rm -rf node_modules
  mkdir -p node_modules/.bin
  cp "$0" node_modules/.bin/vite
  ;;
"vite build")
  mode=$5 folder=$7
  case $mode in draft | production) rm -rf "$folder" ;; esac
  step "bundle-$mode"
  test -e node_modules/.bin/vite
  mkdir -p "$folder/assets" "$folder/start"
  cp www/pkg/raft_wasm.js "$folder/index.html"
  ;;
"rustc --version") echo 9.0.0 ;;
"rustc --print") echo bin ;;
"cargo metadata") echo "{\"target_directory\": \"$CARGO_TARGET_DIR\"}" ;;
"cargo build")
  [ "$2" = --profile ] || exit 0
  step "compile-$3"
  folder="$CARGO_TARGET_DIR/wasm32-unknown-unknown/$3"
  mkdir -p "$folder"
  for name in raft raft_worker raft_import raft_outlook; do printf %s "$3" >"$folder/${name}_wasm.wasm"; done
  ;;
"cargo run")
  shift $(($# - 3))
  [ "$1" != meter ] || exec touch "$3"
  mkdir -p "$3"
  for ending in .js _bg.wasm; do cp "$2" "$3/$(basename "$2" .wasm)$ending"; done
  ;;
esac
