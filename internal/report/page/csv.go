package page

import (
	"encoding/csv"
	"strings"
	"unicode/utf8"
)

// WriteCSV writes one row. Control characters are escaped, and a cell that a spreadsheet would evaluate as a formula gets a leading
// apostrophe. All CSV output goes through here, because cells hold text from other people's files.
func WriteCSV(w *csv.Writer, row []string) error {
	cells := make([]string, len(row))
	for i, cell := range row {
		if cell = Safe(cell); isFormula(cell) {
			cell = "'" + cell
		}
		cells[i] = cell
	}
	return w.Write(cells)
}

func isFormula(cell string) bool {
	if len(cell) > 1 && cell[0] == '-' && strings.Trim(cell[1:], "0123456789") == "" {
		return false // a negative number has to stay a number
	}
	first, _ := utf8.DecodeRuneInString(strings.TrimLeft(cell, " ")) // importers may trim spaces
	switch first {
	case '=', '+', '-', '@', '＝', '＋', '－', '＠':
		return true
	}
	return false
}
