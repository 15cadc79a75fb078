package tidemark

import (
	"bytes"
	"encoding/json"
	"errors"
	"net/http"
	"testing"
	"time"
)

func TestOnlyASignedAndRecentWebhookIsValid(t *testing.T) {
	// The test vector of the Standard Webhooks libraries.
	const (
		secret    = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"
		id        = "msg_p5jXN8AQM9LWM0D4loKWxJek"
		body      = `{"test": 2432232314}`
		signature = "g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE="
	)
	for _, test := range []struct {
		name, signatures, body string

		age  time.Duration
		want error
	}{
		{"valid", "v1," + signature, body, 0, nil},
		{"rotated secret", "v1,b3RoZXI= v1," + signature, body, time.Minute, nil},
		{"unsigned", "", body, 0, ErrInvalidWebhook},
		{"other version", "v2," + signature, body, 0, ErrInvalidWebhook},
		{"altered", "v1," + signature, "{}", 0, ErrInvalidWebhook},
		{"old", "v1," + signature, body, 6 * time.Minute, ErrInvalidWebhook},
		{"future", "v1," + signature, body, -6 * time.Minute, ErrInvalidWebhook},
	} {
		t.Run(test.name, func(t *testing.T) {
			header := http.Header{}
			header.Set("webhook-id", id)
			header.Set("webhook-timestamp", "1614265330")
			header.Set("webhook-signature", test.signatures)
			got, err := verifyWebhookAt(time.Unix(1614265330, 0).Add(test.age), secret, header, []byte(test.body))
			wantError(t, err, test.want)
			if err == nil {
				wantEqual(t, got, id)
			}
		})
	}
}

func TestAnEmptySecretIsAConfigurationError(t *testing.T) {
	if _, err := VerifyWebhook("", nil, nil); err == nil || errors.Is(err, ErrInvalidWebhook) {
		t.Errorf("got error %v", err)
	}
}

func TestBytesAreSentVerbatimOrRefused(t *testing.T) {
	type payload []byte
	raw := []byte("[1]")
	client, cluster := start(t, ok(`{"id":"cp_1"}`))
	for _, body := range []any{raw, &raw, payload(raw), json.RawMessage(raw), nil} {
		_, err := client.AddCompensation(t.Context(), Transaction{ID: "a"}, "u", body)
		wantError(t, err, nil)
	}
	for _, body := range []any{[]byte{0xff}, bytes.NewBuffer(raw)} {
		_, err := client.AddCompensation(t.Context(), Transaction{ID: "a"}, "u", body)
		wantFailure(t, err, ErrRefused, CodeRequestInvalid)
	}
	line := `POST /v1/transactions/a/compensations {"url":"u"`
	verbatim := line + `,"body":"[1]"}`
	cluster.wantRequests(t, verbatim, verbatim, verbatim, line+`,"body":[1]}`, line+"}")
}
