#!/bin/sh
# Cargo calls this in place of the compiler (see TESTING in rust.mjs). It does not optimise the code of tests, which takes longer than running
# it. The libraries that the tests call are optimised. A profile cannot say this, because its settings apply to a whole package.
case " $* " in
*" --test "*) exec clippy-driver "$@" -Copt-level=0 ;;
*) exec clippy-driver "$@" ;;
esac
