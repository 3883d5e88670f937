#!/bin/sh
# `npm test` puts this between Cargo and the compiler. Cargo does not record that, so a plain `cargo test` reuses the build.
# A profile cannot do the same: its settings apply to all code of a package, and also to the builds while you edit.

# A cache for incremental builds would make the first build a fifth longer.
for argument do
  shift
  case "$argument" in
  incremental=*) set -- "$@" codegen-units=16 ;;
  *) set -- "$@" "$argument" ;;
  esac
done

# In an optimised profile, Cargo does not say that debug assertions are off. The `-Copt-level=0` below would turn them on.
case " $* " in
*" debug-assertions="*) ;;
*" opt-level="*) set -- "$@" -Cdebug-assertions=off ;;
esac

# Optimising the code of tests and examples takes longer than running it. The model checker's tests contain the checker itself.
case " $* " in
*" raft_explore "*) exec "$@" ;;
*" --test "* | *" --crate-type bin "*) exec "$@" -Copt-level=0 ;;
*) exec "$@" ;;
esac
