package sql

import "headwater/internal/usertext"

// Decode returns the text of a script. Tools on Windows save scripts as UTF-16, with a byte order mark, or in a code page.
// Unless the script declares its code page, that is detected, and guessed is set.
func Decode(script []byte) (text string, guessed bool) {
	text, guess := usertext.Text(script, "")
	return text, guess.Name != ""
}
