//! Escapes the names in a JSON pointer.

pub(crate) fn escape_pointer(name: &str) -> String {
    name.replace('~', "~0").replace('/', "~1")
}

pub(crate) fn unescape_pointer(path: &str) -> String {
    path.replace("~1", "/").replace("~0", "~")
}
