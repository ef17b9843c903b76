// Package budget limits what one input may cost, so that no input can exhaust the memory or the stack of a process.
//
// limits.go has all limits, and docs/reference/input-limits.md states them. A decoder checks a [Limit] before it builds anything, as [JSON] and
// [YAML] do. An evaluator charges its work to a [Budget], which ends it by a panic that [Catch] turns into an error. Either way the
// error is an [*Error], which names the limit, and which the caller reports as a problem of that input.
package budget

import (
	"fmt"
	"strconv"
	"sync/atomic"

	"headwater/internal/problem"
)

// A Limit is the most that one input may have or use of something. It is safe for concurrent use.
type Limit struct {
	max int
	// what follows the number in messages. inBytes is set if the number is written in MiB.
	what    string
	inBytes bool
	peak    atomic.Int64
}

// all has the limits in the order of their declarations.
var all []*Limit

// All returns all limits.
func All() []*Limit { return all }

func count(n int, what string) *Limit {
	all = append(all, &Limit{max: n, what: what})
	return all[len(all)-1]
}

func mebibytes(n int, what string) *Limit {
	l := count(n<<20, what)
	l.inBytes = true
	return l
}

// Max returns the largest amount that is allowed.
func (l *Limit) Max() int { return l.max }

// Peak returns the largest amount that this process has checked. It shows how close real inputs come to the limit.
func (l *Limit) Peak() int { return int(l.peak.Load()) }

// String returns the limit in words, such as "2,000,000 steps of a script".
func (l *Limit) String() string {
	if l.inBytes {
		return fmt.Sprintf("%d MiB %s", l.max>>20, l.what)
	}
	digits := strconv.Itoa(l.max)
	for i := len(digits) - 3; i > 0; i -= 3 {
		digits = digits[:i] + "," + digits[i:]
	}
	return digits + " " + l.what
}

// Check returns an *Error if n is more than the limit.
func (l *Limit) Check(n int) error {
	if int64(n) > l.peak.Load() {
		l.peak.Store(int64(n)) // a race may lose a peak, which is only a statistic
	}
	if n > l.max {
		return &Error{l}
	}
	return nil
}

// Enforce is like Check, but panics with the error. A caller further up must defer [Catch].
func (l *Limit) Enforce(n int) {
	if err := l.Check(n); err != nil {
		panic(err)
	}
}

// An Error says that an input exceeds a limit.
type Error struct{ Limit *Limit }

func (e *Error) Error() string { return e.Unwrap().Error() }

// Unwrap returns the error as a problem with a code.
func (e *Error) Unwrap() error { return problem.OverLimit.New(e.Limit.String()) }

// Catch must be deferred. It stores the *Error of a panic in err, and passes other panics on.
func Catch(err *error) {
	switch fault := recover().(type) {
	case nil:
	case *Error:
		*err = fault
	default:
		panic(fault)
	}
}

// Limits are those of a kind of evaluation. One that the evaluator never charges may be nil.
type Limits struct {
	// Steps limits the work, and Depth the recursion.
	Steps, Depth *Limit
	// Memory limits the bytes of all values that are built, and Value those of one.
	Memory, Value *Limit
	// Output limits the bytes of the result.
	Output *Limit
}

// A Budget counts what one evaluation has used. Its methods panic with an *Error once that exceeds a limit, so the evaluator
// must defer [Catch]. It is not safe for concurrent use.
type Budget struct {
	Limits                       *Limits
	steps, depth, memory, output int
}

// Step charges n steps.
func (b *Budget) Step(n int) {
	b.steps = sum(b.steps, n)
	b.Limits.Steps.Enforce(b.steps)
}

// Allocate charges a value of n bytes. Call it before the value is built, if that may be much larger than its parts.
func (b *Budget) Allocate(n int) {
	if b.Limits.Value != nil {
		b.Limits.Value.Enforce(n)
	}
	b.Retain(n)
}

// Retain charges n bytes that are not one value.
func (b *Budget) Retain(n int) {
	b.memory = sum(b.memory, n)
	b.Limits.Memory.Enforce(b.memory)
}

// Write charges n bytes of output.
func (b *Budget) Write(n int) {
	b.output = sum(b.output, n)
	b.Limits.Output.Enforce(b.output)
}

// Enter charges n levels of recursion, until Leave is called with the same number.
func (b *Budget) Enter(n int) {
	b.Limits.Depth.Enforce(b.depth + n)
	b.depth += n
}

// Leave returns the levels that Enter has charged.
func (b *Budget) Leave(n int) { b.depth -= n }

// Steps returns those that have been charged.
func (b *Budget) Steps() int { return b.steps }

// Depth returns the levels that are charged now.
func (b *Budget) Depth() int { return b.depth }

// Nested returns a new budget for an evaluation that runs within this one. They share only the stack, and so the depth.
func (b *Budget) Nested() Budget { return Budget{Limits: b.Limits, depth: b.depth} }

// huge is beyond all limits. Twice that still fits into 32 bits.
const huge = 1<<30 - 1

// sum adds an amount that may come from the input: a negative one counts as 0, and a large one does not overflow.
func sum(used, n int) int { return min(used+max(0, min(n, huge)), huge) }

// Product multiplies two amounts without overflow. A negative one counts as 0.
func Product(a, b int) int {
	if a <= 0 || b <= 0 {
		return 0
	}
	if a > huge/b {
		return huge
	}
	return a * b
}
