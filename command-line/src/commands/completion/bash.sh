_palette_maas() {
    local program=${COMP_WORDS[0]/#\~/$HOME} candidate
    type -P "$program" >/dev/null || program=palette-maas
    COMPREPLY=()
    while IFS= read -r candidate; do
        COMPREPLY+=("$candidate")
    done < <("$program" completion bash -- "${COMP_LINE:0:COMP_POINT}" "$2" 2>/dev/null </dev/null)
}
complete -o nospace -F _palette_maas palette-maas
