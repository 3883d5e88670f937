//! Servers and clients as the page names them: `S1`, `C2`.

pub(crate) fn names<T: ToString>(names: impl IntoIterator<Item = T>) -> Vec<String> {
    names.into_iter().map(|name| name.to_string()).collect()
}
