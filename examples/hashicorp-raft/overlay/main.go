// Writes an overlay for go build that takes the random choices out of Go's runtime, so that each run of the adapter repeats.
// The overlay has changed copies of a few files. Neither your Go installation nor the library changes.
//
//	go build -overlay "$(go run ./overlay FOLDER)" .
package main

import (
	"encoding/json"
	"fmt"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// Each edit makes a choice that the runtime could also make by chance, so the program does nothing that it could not do before.
var edits = []struct{ file, old, new string }{
	// A select takes the first case that is ready.
	{"runtime/select.go", "j := cheaprandn(uint32(norder + 1))", "j := norder"},
	// Timers of the same instant keep their order in the heap.
	{"runtime/time.go", "t.rand = cheaprand()", "t.rand = 0"},
	// A loop over a map begins at its first slot. That fixes the order of up to eight keys, whose slots do not depend on a hash.
	{"internal/runtime/maps/table.go", "it.entryOffset = rand()", "it.entryOffset = 0"},
	// A goroutine runs until it blocks. On a busy machine, even a short one can use up 10 ms of real time.
	{"runtime/proc.go", "const forcePreemptNS = 10 * 1000 * 1000", "const forcePreemptNS = 3600 * 1000 * 1000 * 1000"},
}

func main() {
	log.SetFlags(0)
	if len(os.Args) != 2 {
		log.Fatal("usage: go run ./overlay FOLDER")
	}
	overlay, err := writeOverlay(os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(overlay)
}

// writeOverlay returns the file for the flag -overlay.
func writeOverlay(folder string) (string, error) {
	goRoot, err := exec.Command("go", "env", "GOROOT").Output()
	if err != nil {
		return "", fmt.Errorf("go env GOROOT: %w", err)
	}
	if folder, err = filepath.Abs(folder); err != nil {
		return "", err
	}
	if err := os.MkdirAll(folder, 0o777); err != nil {
		return "", err
	}
	copies := map[string]string{}
	for _, edit := range edits {
		original := filepath.Join(strings.TrimSpace(string(goRoot)), "src", edit.file)
		source, err := os.ReadFile(original)
		if err != nil {
			return "", err
		}
		if strings.Count(string(source), edit.old) != 1 {
			return "", fmt.Errorf("%s: expected %q once, as in Go 1.27", original, edit.old)
		}
		// With the ending .go, the folder would count as a package.
		copies[original] = filepath.Join(folder, filepath.Base(edit.file)+".txt")
		changed := strings.Replace(string(source), edit.old, edit.new, 1)
		if err := os.WriteFile(copies[original], []byte(changed), 0o666); err != nil {
			return "", err
		}
	}
	content, err := json.Marshal(map[string]any{"Replace": copies})
	if err != nil {
		return "", err
	}
	overlay := filepath.Join(folder, "overlay.json")
	return overlay, os.WriteFile(overlay, content, 0o666)
}
