function __palette_maas_complete
    set -l words (commandline -opc) (commandline -ct)
    set -l program palette-maas
    command -q $words[1]; and set program $words[1]
    command $program completion fish -- $words 2>/dev/null </dev/null
end
complete --command palette-maas --no-files --keep-order --arguments '(__palette_maas_complete)'
