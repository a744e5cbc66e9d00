#compdef palette-maas
_palette_maas() {
    local program=${(Q)words[1]/#\~/$HOME} line value
    local -a how ended ended_shown open open_shown
    how=(-U -V values -l)
    whence -p -- "$program" >/dev/null || program=palette-maas
    while IFS= read -r line; do
        value=${line%%$'\t'*}
        # A value that starts with ~ is already quoted.
        [[ $value == \~* ]] && how+=(-Q)
        if [[ $value == *[/=] ]]; then
            open+=("$value")
            open_shown+=("${line/$'\t'/  -- }")
        else
            ended+=("$value")
            ended_shown+=("${line/$'\t'/  -- }")
        fi
    done < <("$program" completion zsh -- "${(@Q)words[1,CURRENT]}" 2>/dev/null </dev/null)
    (( $#ended )) && compadd $how -d ended_shown -a ended
    (( $#open )) && compadd $how -S '' -d open_shown -a open
    (( $#ended + $#open ))
}
if [ "$funcstack[1]" = "_palette_maas" ] || [ "$funcstack[1]" = "_palette-maas" ]; then
    _palette_maas "$@"
else
    (( $+functions[compdef] )) || { autoload -Uz compinit && compinit }
    compdef _palette_maas palette-maas
fi
