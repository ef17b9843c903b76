#compdef headwater
# Completion of headwater for zsh. The command itself knows the candidates; without any, files are completed.
_headwater() {
  local -a candidates
  candidates=(${(f)"$(${words[1]} __complete "${(@)words[2,CURRENT]}" 2>/dev/null)"})
  candidates=("${(@)candidates/$'\t'/:}")
  if [[ -n ${candidates[1]} ]]; then
    _describe headwater candidates
  else
    _files
  fi
}
if [[ ${funcstack[1]} == _headwater ]]; then
  _headwater "$@"
else
  compdef _headwater headwater
fi
