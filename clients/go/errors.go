package tidemark

import (
	"errors"
	"fmt"
	"time"
)

// Every [Error] is of exactly one of these kinds. Test for them with [errors.Is].
var (
	// ErrRefused means that nothing happened, and that a retry would fail too.
	ErrRefused = errors.New("refused")
	// ErrUnavailable means that nothing happened before the time ran out or the caller cancelled.
	ErrUnavailable = errors.New("unavailable")
	// ErrOutcomeUnknown means that the call may have taken effect. Repeat it to find out.
	ErrOutcomeUnknown = errors.New("outcome unknown")
)

// An Error describes a failed call. The client has already retried wherever that could help.
type Error struct {
	// Kind is [ErrRefused], [ErrUnavailable] or [ErrOutcomeUnknown].
	Kind error
	// Code identifies the problem.
	Code Code
	// Detail describes the problem to a person.
	Detail string
	// Status is the HTTP status, or 0 if the error did not come from a response.
	Status int
	// RequestID identifies the request in the node's log.
	RequestID string
	// RetryAfter is how long the node asked the client to wait.
	RetryAfter time.Duration
	// IdempotencyKey is the key that the call sent, if any. Send it again to get the same result.
	IdempotencyKey string

	cause error
	retry retryAdvice
}

func (e *Error) Error() string {
	return fmt.Sprintf("tidemark: %v: %s: %s", e.Kind, e.Code, e.Detail)
}

// Is reports whether target is the error's kind.
func (e *Error) Is(target error) bool { return target == e.Kind }

// Unwrap returns the underlying network, context or credentials error, if any.
func (e *Error) Unwrap() error { return e.cause }

// CodeOf returns the code of the [Error] that err is or wraps, or "" if there is none.
func CodeOf(err error) Code {
	var failure *Error
	if errors.As(err, &failure) {
		return failure.Code
	}
	return ""
}

func refused(code Code, format string, args ...any) *Error {
	return &Error{Kind: ErrRefused, Code: code, Detail: fmt.Sprintf(format, args...)}
}

func noAnswer(kind, cause error) *Error {
	return &Error{Kind: kind, Code: CodeNoAnswer, Detail: cause.Error(), cause: cause, retry: failOver}
}
