package tidemark

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"reflect"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"
)

const webhookTolerance = 5 * time.Minute

// ErrInvalidWebhook means that a webhook is unsigned, altered or too old.
var ErrInvalidWebhook = errors.New("tidemark: invalid webhook")

type compensationResponse struct {
	ID string `json:"id"`
}

func (r compensationResponse) complete() bool { return r.ID != "" }

// AddCompensation registers a webhook that the cluster calls if tx is voided or expires. Register it
// before you perform the step that it undoes. A string or a []byte of UTF-8 is sent verbatim, and
// any other body is encoded by [json.Marshal].
//
// It returns the ID that the webhook will carry. The same url and body get the same ID.
func (c *Client) AddCompensation(ctx context.Context, tx Transaction, url string, body any) (string, error) {
	body, err := webhookBody(body)
	if err != nil {
		return "", err
	}
	fields := struct {
		URL     string `json:"url"`
		Body    any    `json:"body,omitempty"`
		Attempt string `json:"attempt,omitempty"`
	}{url, body, tx.Attempt}
	resp, err := call[compensationResponse](ctx, c, post(transactionPath(tx.ID)+"/compensations", fields))
	if err != nil {
		return "", err
	}
	return resp.ID, nil
}

// webhookBody keeps encoding/json from turning bytes into Base64, or a reader into {}.
func webhookBody(body any) (any, error) {
	switch body.(type) {
	case json.Marshaler, encoding.TextMarshaler:
		return body, nil
	case io.Reader:
		if encoded, _ := json.Marshal(body); string(encoded) == "{}" {
			return nil, refused(CodeRequestInvalid, "the body is a %T; pass its bytes", body)
		}
	}
	value := reflect.Indirect(reflect.ValueOf(body))
	switch {
	case value.Kind() != reflect.Slice || value.Type().Elem() != reflect.TypeFor[byte]():
		return body, nil
	case value.Len() == 0:
		return nil, nil
	case !utf8.Valid(value.Bytes()):
		return nil, refused(CodeRequestInvalid, "the body is not valid UTF-8")
	default:
		return string(value.Bytes()), nil
	}
}

// VerifyWebhook checks a compensation's signature and timestamp, as Standard Webhooks specifies.
// Pass the destination's secret and the unparsed body.
//
// It returns the compensation's ID. A webhook can arrive more than once, so deduplicate on that ID.
// The error wraps [ErrInvalidWebhook], unless the secret is malformed.
func VerifyWebhook(secret string, header http.Header, body []byte) (string, error) {
	return verifyWebhookAt(time.Now(), secret, header, body)
}

func verifyWebhookAt(now time.Time, secret string, header http.Header, body []byte) (string, error) {
	key, err := base64.StdEncoding.DecodeString(strings.TrimPrefix(secret, "whsec_"))
	if err != nil || len(key) == 0 {
		return "", errors.New("tidemark: the webhook secret must be whsec_ followed by Base64")
	}
	id, timestamp := header.Get("Webhook-Id"), header.Get("Webhook-Timestamp")
	seconds, err := strconv.ParseInt(timestamp, 10, 64)
	if err != nil || id == "" {
		return "", fmt.Errorf("%w: it needs the headers webhook-id and webhook-timestamp", ErrInvalidWebhook)
	}
	if now.Sub(time.Unix(seconds, 0)).Abs() > webhookTolerance {
		return "", fmt.Errorf("%w: its timestamp is off by more than %s", ErrInvalidWebhook, webhookTolerance)
	}

	mac := hmac.New(sha256.New, key)
	mac.Write([]byte(id + "." + timestamp + "."))
	mac.Write(body)
	expected := "v1," + base64.StdEncoding.EncodeToString(mac.Sum(nil))
	for signature := range strings.FieldsSeq(header.Get("Webhook-Signature")) {
		if hmac.Equal([]byte(signature), []byte(expected)) {
			return id, nil
		}
	}
	return "", fmt.Errorf("%w: no signature matches", ErrInvalidWebhook)
}
