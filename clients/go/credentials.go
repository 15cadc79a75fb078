package tidemark

import (
	"context"
	"fmt"
)

// credential returns the API key or token for a call.
func (c *Client) credential(ctx context.Context) (string, *Error) {
	if c.credentials == nil {
		return *c.apiKey, nil
	}
	if err := ctx.Err(); err != nil {
		return "", noAnswer(ErrUnavailable, err)
	}
	// The deadline must hold even if the callback ignores ctx, as an oauth2.TokenSource does.
	var value string
	done := make(chan error, 1)
	go func() {
		defer func() {
			if cause := recover(); cause != nil {
				done <- fmt.Errorf("panic: %v", cause)
			}
		}()
		var err error
		value, err = c.credentials(ctx)
		done <- err
	}()
	select {
	case <-ctx.Done():
		return "", noCredential("did not return in time", ctx.Err())
	case err := <-done:
		if err != nil {
			return "", noCredential("failed; unwrap this error for the cause", err)
		}
	}
	if !isVisibleASCII(value) {
		return "", noCredential("must return visible ASCII; check for a trailing newline", nil)
	}
	return value, nil
}

func noCredential(problem string, cause error) *Error {
	return &Error{
		Kind:   ErrUnavailable,
		Code:   CodeCredentialsUnavailable,
		Detail: "Config.Credentials " + problem,
		cause:  cause,
		retry:  retryLater,
	}
}
