// Prints the trace of a Raft in the labs of MIT 6.5840, for `raft judge`. It needs Go 1.15 or newer.
//
//  1. Copy this file into the folder of your raft.go.
//  2. In your struct Raft, replace `mu sync.Mutex` by `mu TracedMutex`.
//  3. Name your fields in tracedFields below.
//  4. Run `go test -v -run 3B | raft judge`.

package raft

import (
	"bytes"
	"encoding/json"
	"fmt"
	"hash/crc32"
	"reflect"
	"sort"
	"strings"
	"sync"
	"time"
	"unsafe"
)

// tracedFields names your fields. Leave out those that you do not have yet.
func tracedFields(rf *Raft) traceFields {
	return traceFields{
		me:        rf.me,
		killed:    rf.killed(),
		term:      rf.currentTerm,
		role:      rf.role, // a number or a text
		vote:      rf.votedFor,
		commit:    rf.commitIndex,
		log:       rf.log, // a slice of structs with a term and a command
		baseIndex: rf.lastIncludedIndex,
		baseTerm:  rf.lastIncludedTerm,
	}
}

// Nothing below needs a change.

type traceFields struct {
	killed                                                 bool
	me, term, role, vote, commit, log, baseIndex, baseTerm interface{}
}

// TracedMutex prints the state of its Raft when it is unlocked. It must be the field `mu` of that Raft.
type TracedMutex struct {
	sync.RWMutex
	process int           // tells the starts of a server apart
	state   string        // the last line, without its log
	base    string        // the snapshot in that line
	log     reflect.Value // a copy of the log in that line
	changes int           // traceOutput.changes at that line
	at      time.Time     // the time of that line
}

// traceOutput keeps the lines of all servers in one order.
var traceOutput struct {
	sync.Mutex
	processes, changes int
}

var traceBegan = time.Now()

// Unlock prints the state after a step, before another goroutine can see it.
func (m *TracedMutex) Unlock() {
	m.print()
	m.RWMutex.Unlock()
}

func (m *TracedMutex) print() {
	fields, ok := m.fields()
	if !ok || fields.killed {
		return
	}
	state := fmt.Sprintf(`"s":%s,"term":%s,"role":%s`, traceJSON(fields.me), traceJSON(fields.term), traceJSON(fields.role))
	state += traceOptional("vote", fields.vote) + traceOptional("commit", fields.commit)
	base := traceOptional("lastIncludedIndex", fields.baseIndex) + traceOptional("lastIncludedTerm", fields.baseTerm)
	log, logChanged := m.logSince(reflect.ValueOf(fields.log), base != m.base)

	traceOutput.Lock()
	defer traceOutput.Unlock()
	if state != m.state || logChanged {
		traceOutput.changes++
	}
	// A state that is printed again shows that the server runs, and that it has not got what others have.
	now := time.Now()
	if m.changes == traceOutput.changes && now.Sub(m.at) < 200*time.Millisecond {
		return
	}
	if m.process == 0 {
		traceOutput.processes++
		m.process = traceOutput.processes
	}
	m.state, m.base, m.changes, m.at = state, base, traceOutput.changes, now
	fmt.Printf(`{%s,"process":%d,"t":%.3f%s%s}`+"\n", state, m.process, now.Sub(traceBegan).Seconds()*1000, base, log)
}

// fields reads the fields of the Raft around this mutex. That can fail while Make has not set them all.
func (m *TracedMutex) fields() (fields traceFields, ok bool) {
	defer func() { _ = recover() }()
	var rf *Raft
	rf = (*Raft)(unsafe.Pointer(uintptr(unsafe.Pointer(m)) - unsafe.Offsetof(rf.mu)))
	return tracedFields(rf), true
}

// logSince returns the entries that differ from those in the last line, and whether the log has changed.
func (m *TracedMutex) logSince(log reflect.Value, printsAll bool) (string, bool) {
	if !log.IsValid() {
		return "", printsAll
	}
	if !m.log.IsValid() || printsAll {
		m.log = reflect.Zero(log.Type())
	}
	// To compare the memory is much faster than to compare the entries.
	old, now, size := traceMemory(m.log), traceMemory(log), int(log.Type().Elem().Size())
	same := 0
	if bytes.HasPrefix(now, old) {
		same = m.log.Len()
	}
	for same < m.log.Len() && same < log.Len() && bytes.Equal(old[same*size:][:size], now[same*size:][:size]) {
		same++
	}
	changed := printsAll || same != m.log.Len() || same != log.Len()
	m.log = reflect.AppendSlice(m.log.Slice(0, same), log.Slice(same, log.Len()))
	var entries []string
	for i := same; i < log.Len(); i++ {
		entries = append(entries, traceEntry(reflect.Indirect(log.Index(i))))
	}
	return fmt.Sprintf(`,"same":%d,"log":[%s]`, same, strings.Join(entries, ",")), changed
}

func traceMemory(slice reflect.Value) []byte {
	size := slice.Len() * int(slice.Type().Elem().Size())
	if size == 0 {
		return nil
	}
	return (*[1 << 30]byte)(unsafe.Pointer(slice.Pointer()))[:size:size]
}

// traceEntry returns `[term, command]`.
func traceEntry(entry reflect.Value) string {
	if entry.Kind() != reflect.Struct {
		return "null"
	}
	term, command := "null", "null"
	for i := 0; i < entry.NumField(); i++ {
		field, name := entry.Field(i), strings.ToLower(entry.Type().Field(i).Name)
		if strings.Contains(name, "term") {
			term = traceText(field, 0)
		} else if field.Kind() == reflect.Interface || name == "command" || name == "cmd" {
			text := traceText(field, 0)
			if text == "null" {
				continue
			}
			if len(text) > 40 {
				text = fmt.Sprintf("%.30s… %08x", text, crc32.ChecksumIEEE([]byte(text)))
			}
			command = traceJSON(text)
		}
	}
	return "[" + term + "," + command + "]"
}

// traceText describes a value as it is after an RPC: without addresses, and without unexported fields.
func traceText(value reflect.Value, depth int) string {
	var parts []string
	switch kind := value.Kind(); {
	case !value.IsValid() || depth > 10:
		return "null"
	case kind == reflect.Ptr || kind == reflect.Interface:
		return traceText(value.Elem(), depth+1)
	case kind == reflect.Struct:
		for i := 0; i < value.NumField(); i++ {
			if value.Type().Field(i).PkgPath == "" && value.Field(i).Kind() != reflect.Chan {
				parts = append(parts, traceText(value.Field(i), depth+1))
			}
		}
	case kind == reflect.Slice || kind == reflect.Array:
		for i := 0; i < value.Len(); i++ {
			parts = append(parts, traceText(value.Index(i), depth+1))
		}
	case kind == reflect.Map:
		for _, key := range value.MapKeys() {
			parts = append(parts, traceText(key, depth+1)+":"+traceText(value.MapIndex(key), depth+1))
		}
		sort.Strings(parts)
	default:
		return fmt.Sprint(value)
	}
	return "{" + strings.Join(parts, " ") + "}"
}

func traceOptional(name string, value interface{}) string {
	if value == nil {
		return ""
	}
	return `,"` + name + `":` + traceJSON(value)
}

// traceJSON returns a number or a text as JSON.
func traceJSON(value interface{}) string {
	if named, ok := value.(fmt.Stringer); ok {
		value = named.String()
	}
	text, _ := json.Marshal(value)
	return string(text)
}
