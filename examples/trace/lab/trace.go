// Prints the trace of a Raft in the labs of MIT 6.824 and 6.5840, 2020 to 2026, for `raft judge`. It needs Go 1.15 or newer.
//
//  1. Copy this file into the folder of your raft.go.
//  2. In your struct Raft, put `TracedMutex; _` before the type of the mutex: `mu TracedMutex; _ sync.Mutex`.
//     The blank field keeps the import of "sync" in use. Your mutex may have any name.
//  3. Name your fields in tracedFields below.
//  4. Run `go test -v -run 3B | raft judge`. In the lab of 2026, run `make RUN="-run 3B" raft1 | raft judge`.

package raft

import (
	"bytes"
	"encoding/json"
	"fmt"
	"hash/crc32"
	"os"
	"reflect"
	"runtime"
	"sort"
	"strings"
	"sync"
	"sync/atomic"
	"time"
	"unsafe"
)

// tracedFields names your fields. Leave out those that you do not have yet. It runs while the mutex is locked.
func tracedFields(rf *Raft) traceFields {
	return traceFields{
		me:        rf.me,
		term:      rf.currentTerm,
		role:      rf.role, // a number or a text
		vote:      rf.votedFor,
		commit:    rf.commitIndex,
		log:       rf.log, // a slice of structs with a term and a command
		entryTerm: "Term", // the field of such a struct. If it has none of this name, a similar one is taken.
		baseIndex: rf.lastIncludedIndex,
		baseTerm:  rf.lastIncludedTerm,
	}
}

// Nothing below needs a change.

type traceFields struct {
	me, term, role, vote, commit, log, baseIndex, baseTerm interface{}
	entryTerm                                              string
}

// TracedMutex prints the state of its Raft when it is unlocked. It must be a field of that Raft, and no pointer.
type TracedMutex struct {
	sync.RWMutex
	traced traceServer
}

// traceServer is a type of its own, so that its names do not become those of a Raft that embeds its mutex.
type traceServer struct {
	origin  string        // the fields that tell this start of the server from all others
	dead    *int32        // the field of the Raft that Kill sets, if it has one
	state   string        // the last line, without its log
	base    string        // the snapshot in that line
	log     reflect.Value // a copy of the log in that line
	changes int           // traceOutput.changes at that line
	at      time.Time     // the time of that line
}

// traceOutput keeps the lines of all servers of this process in one order.
var traceOutput struct {
	sync.Mutex
	starts, changes int
	networks        []traceNetwork
}

// traceNetwork is the network of one test.
type traceNetwork struct {
	channel reflect.Value // all its servers send on this
	cluster string        // the field `cluster` of its lines, if they need one
}

// tracePart is about how many bytes of entries a line has. Other processes can write into the middle of a line of more than 512 bytes.
const tracePart = 200

var traceBegan = time.Now()

// traceOffset is where a Raft has its TracedMutex.
var traceOffset, traceHasMutex = traceFind(reflect.TypeOf((*Raft)(nil)).Elem())

// Unlock prints the state after a step, before another goroutine can see it.
func (m *TracedMutex) Unlock() {
	if !traceHasMutex {
		panic("trace.go: expected a field of the type TracedMutex in the struct Raft, and no pointer")
	}
	m.traced.print((*Raft)(unsafe.Pointer(uintptr(unsafe.Pointer(m)) - traceOffset)))
	m.RWMutex.Unlock()
}

func (s *traceServer) print(rf *Raft) {
	if s.origin == "" {
		s.begin(reflect.ValueOf(rf).Elem())
	}
	fields, ok := traceFieldsOf(rf)
	if !ok || s.dead != nil && atomic.LoadInt32(s.dead) != 0 {
		return
	}
	state := fmt.Sprintf(`"s":%s,"term":%s,"role":%s`, traceJSON(fields.me), traceJSON(fields.term), traceJSON(fields.role))
	state += traceOptional("vote", fields.vote) + traceOptional("commit", fields.commit)
	base := traceOptional("lastIncludedIndex", fields.baseIndex) + traceOptional("lastIncludedTerm", fields.baseTerm)
	parts, log, logChanged := s.logSince(reflect.ValueOf(fields.log), fields.entryTerm, base != s.base)

	traceOutput.Lock()
	defer traceOutput.Unlock()
	if state != s.state || logChanged {
		traceOutput.changes++
	}
	// A state that is printed again shows that the server runs, and that it has not got what others have.
	now := time.Now()
	if s.changes == traceOutput.changes && now.Sub(s.at) < 200*time.Millisecond {
		return
	}
	s.state, s.base, s.changes, s.at = state, base, traceOutput.changes, now
	for _, part := range parts {
		fmt.Printf(`{"s":%s,%s,"logPart":[%s]}`+"\n", traceJSON(fields.me), s.origin, part)
	}
	// The lab of 2026 gives each start a process of its own, so the time counts from 1970.
	micros := (traceBegan.UnixNano() + int64(now.Sub(traceBegan))) / 1000
	fmt.Printf(`{%s,%s,"t":%d.%03d%s%s}`+"\n", state, s.origin, micros/1000, micros%1000, base, log)
}

// begin prepares the first line of a server.
func (s *traceServer) begin(rf reflect.Value) {
	// A call of killed() is no way to ask: the lab of 2026 has none, and yours may wait.
	if dead := rf.FieldByName("dead"); dead.IsValid() && dead.Type().Size() == 4 {
		s.dead = (*int32)(unsafe.Pointer(dead.UnsafeAddr()))
	}
	traceOutput.Lock()
	defer traceOutput.Unlock()
	traceOutput.starts++
	s.origin = fmt.Sprintf(`"process":"%d.%d"%s`, os.Getpid(), traceOutput.starts, traceCluster(rf))
}

// traceFind returns where a struct has a TracedMutex.
func traceFind(outer reflect.Type) (uintptr, bool) {
	if outer == reflect.TypeOf((*TracedMutex)(nil)).Elem() {
		return 0, true
	}
	for i := 0; outer.Kind() == reflect.Struct && i < outer.NumField(); i++ {
		if offset, ok := traceFind(outer.Field(i).Type); ok {
			return outer.Field(i).Offset + offset, true
		}
	}
	return 0, false
}

// traceFieldsOf can fail while Make has not set all fields.
func traceFieldsOf(rf *Raft) (fields traceFields, ok bool) {
	defer func() { _ = recover() }()
	return tracedFields(rf), true
}

// traceCluster returns the field `cluster` if tests run in parallel. The servers of one test have the same network.
func traceCluster(rf reflect.Value) string {
	defer func() { _ = recover() }() // the Raft may not have the peers of the labs
	channel := rf.FieldByName("peers").Index(0).Elem().FieldByName("ch")
	for _, known := range traceOutput.networks {
		if known.channel.Pointer() == channel.Pointer() {
			return known.cluster
		}
	}
	network := traceNetwork{channel: channel}
	if channel.Pointer() != 0 && traceRunningTests() > 1 {
		network.cluster = fmt.Sprintf(`,"cluster":"cluster %d"`, len(traceOutput.networks)+1)
	}
	traceOutput.networks = append(traceOutput.networks, network)
	return network.cluster
}

// traceRunningTests counts the tests that have begun, and do not only wait for their subtests.
func traceRunningTests() int {
	stacks := make([]byte, 1<<24)
	count := 0
	for _, stack := range strings.Split(string(stacks[:runtime.Stack(stacks, true)]), "\n\n") {
		if strings.Contains(stack, "created by testing.(*T).Run") && !strings.Contains(stack, "\ntesting.(*T).Run(") {
			count++
		}
	}
	return count
}

// logSince returns the entries that differ from those in the last line, and whether the log has changed. Many entries come in parts.
func (s *traceServer) logSince(log reflect.Value, entryTerm string, printsAll bool) (parts []string, fields string, changed bool) {
	if !log.IsValid() {
		return nil, "", printsAll
	}
	if log.Kind() != reflect.Slice {
		return nil, `,"log":` + traceJSON(log.Type().String()), printsAll // the judge says what it expects
	}
	if !s.log.IsValid() || printsAll {
		s.log = reflect.Zero(log.Type())
	}
	// To compare the memory is much faster than to compare the entries.
	old, now, size := traceMemory(s.log), traceMemory(log), int(log.Type().Elem().Size())
	same := 0
	if bytes.HasPrefix(now, old) {
		same = s.log.Len()
	}
	for same < s.log.Len() && same < log.Len() && bytes.Equal(old[same*size:][:size], now[same*size:][:size]) {
		same++
	}
	changed = printsAll || same != s.log.Len() || same != log.Len()
	s.log = reflect.AppendSlice(s.log.Slice(0, same), log.Slice(same, log.Len()))
	entries := ""
	for i := same; i < log.Len(); i++ {
		if len(entries) > tracePart {
			parts, entries = append(parts, entries), ""
		} else if entries != "" {
			entries += ","
		}
		entries += traceEntry(reflect.Indirect(log.Index(i)), entryTerm)
	}
	return parts, fmt.Sprintf(`,"same":%d,"log":[%s]`, same, entries), changed
}

func traceMemory(slice reflect.Value) []byte {
	size := slice.Len() * int(slice.Type().Elem().Size())
	if size == 0 {
		return nil
	}
	return (*[1 << 30]byte)(unsafe.Pointer(slice.Pointer()))[:size:size]
}

// traceEntry returns `[term, command]`.
func traceEntry(entry reflect.Value, entryTerm string) string {
	if entry.Kind() != reflect.Struct {
		return "null"
	}
	term, command, best := "null", "null", 0
	for i := 0; i < entry.NumField(); i++ {
		field, name := entry.Field(i), strings.ToLower(entry.Type().Field(i).Name)
		if fit := traceFit(name, strings.ToLower(entryTerm)); fit > best && field.Kind() >= reflect.Int && field.Kind() <= reflect.Uint64 {
			term, best = traceText(field, 0), fit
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

// traceFit says how likely a field of this name is the term of its entry. `PrevTerm` and `IndexInTerm` are only a last resort.
func traceFit(name, wanted string) int {
	if name == wanted {
		return 4
	}
	if name == "term" {
		return 3
	}
	if !strings.Contains(name, "term") {
		return 0
	}
	for _, other := range []string{"prev", "last", "next", "first", "index", "idx", "commit", "appl"} {
		if strings.Contains(name, other) {
			return 1
		}
	}
	return 2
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
