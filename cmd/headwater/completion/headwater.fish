# Completion of headwater for fish. The command itself knows the candidates; without any, files are completed.
function __headwater_complete
    set -l words (commandline -opc)
    set -l current (commandline -ct)
    set -l candidates ($words[1] __complete $words[2..] "$current" 2>/dev/null)
    if set -q candidates[1]
        printf '%s\n' $candidates
    else
        __fish_complete_path "$current"
    end
end
complete -c headwater -f -a '(__headwater_complete)'
