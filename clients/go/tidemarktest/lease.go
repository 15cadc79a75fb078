package tidemarktest

import (
	"cmp"
	"net/http"
	"strconv"
	"time"

	"tidemark.invalid/tidemark"
)

type lease struct {
	holder, token string
	expires       time.Time
}

func (f *Fake) acquireLease(r *http.Request, req struct{ Holder, TTL string }) (object, *problem) {
	ttl, failure := readTTL(req.TTL, 1)
	failure = cmp.Or(failure, checkForm("holder", req.Holder, holderForm), checkText("holder", req.Holder, 255))
	if failure != nil {
		return nil, failure
	}
	name, now := r.PathValue("name"), time.Now()
	current := f.leases[name]
	if now.After(current.expires) {
		f.serial++
		current = lease{holder: req.Holder, token: strconv.Itoa(f.serial)}
	}
	if current.holder != req.Holder {
		return nil, refuse(409, tidemark.CodeLeaseHeld, "lease %s has another holder", name)
	}
	current.expires = now.Add(ttl)
	f.leases[name] = current
	return object{"token": current.token, "ttl_remaining_millis": ttl.Milliseconds()}, nil
}

func (f *Fake) releaseLease(r *http.Request, _ struct{}) (object, *problem) {
	name := r.PathValue("name")
	released := f.leases[name].token == r.URL.Query().Get("token")
	if released {
		delete(f.leases, name)
	}
	return object{"released": released}, nil
}
