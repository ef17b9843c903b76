# Completion of headwater for bash. The command itself knows the candidates; without any, files are completed.
_headwater() {
  local line words
  # COMP_WORDS would split a URL at its colons.
  read -ra words <<<"${COMP_LINE:0:COMP_POINT}"
  [[ ${COMP_LINE:COMP_POINT-1:1} == ' ' ]] && words+=('')
  COMPREPLY=()
  while IFS= read -r line; do
    COMPREPLY+=("${line%%$'\t'*}")
  done < <("$1" __complete "${words[@]:1}" 2>/dev/null)
}
complete -o default -F _headwater headwater
