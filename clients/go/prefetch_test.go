package tidemark

import (
	"context"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

// batchesOfFour returns 1a to 1d, then 2a to 2d, and so on.
func batchesOfFour() http.HandlerFunc {
	var count atomic.Int64
	return func(w http.ResponseWriter, r *http.Request) {
		ok(fmt.Sprintf(`{"ids":["%[1]da","%[1]db","%[1]dc","%[1]dd"]}`, count.Add(1)))(w, r)
	}
}

func wantNext(t *testing.T, source *Prefetcher, want string) {
	t.Helper()
	id, err := source.Next(t.Context())
	wantError(t, err, nil)
	wantEqual(t, id, want)
}

func TestGoroutinesNeverShareAPrefetchedID(t *testing.T) {
	client, _ := start(t, batchesOfFour())
	source := client.Prefetch("orders")
	var seen sync.Map
	var workers sync.WaitGroup
	// This count leaves the last batch nearly full, so no fetch outlives the test.
	for range 201 {
		workers.Add(1)
		go func() {
			defer workers.Done()
			id, err := source.Next(t.Context())
			if _, duplicate := seen.LoadOrStore(id, true); duplicate || err != nil {
				t.Errorf("ID %q: duplicate %t, error %v", id, duplicate, err)
			}
		}()
	}
	workers.Wait()
}

func TestOldPrefetchedIDsAreDiscarded(t *testing.T) {
	client, _ := start(t, batchesOfFour())
	source := client.Prefetch("orders")
	wantNext(t, source, "1a")
	source.now = func() time.Time { return time.Now().Add(2 * source.ageMax) }
	wantNext(t, source, "2a")
}

func TestARefusedFetchIsReportedAndTheNextCallFetchesAgain(t *testing.T) {
	client, _ := start(t, refusal(400, CodeIdempotencyKeyRequired), batchesOfFour())
	source := client.Prefetch("invoices")
	_, err := source.Next(t.Context())
	wantFailure(t, err, ErrRefused, CodeIdempotencyKeyRequired)
	wantNext(t, source, "1a")
}

func TestACancelledCallerLeavesTheFetchToOthers(t *testing.T) {
	proceed, batches := make(chan struct{}), batchesOfFour()
	client, _ := start(t, func(w http.ResponseWriter, r *http.Request) {
		<-proceed
		batches(w, r)
	})
	source := client.Prefetch("orders")
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	_, err := source.Next(ctx)
	close(proceed)
	wantError(t, err, context.Canceled)
	wantNext(t, source, "1a")
}

func TestTheBatchSizeFollowsTheDemand(t *testing.T) {
	wantEqual(t, nextBatchSize(100, 0), 200)
	wantEqual(t, nextBatchSize(100, batchDuration), 100)
	wantEqual(t, nextBatchSize(100, 4*batchDuration), 25)
	wantEqual(t, nextBatchSize(100, time.Hour), batchSizeMin)
	wantEqual(t, nextBatchSize(batchSizeMax, 0), batchSizeMax)
}

func TestFewerIDsAreRequestedBeforeExhaustionIsReported(t *testing.T) {
	client, cluster := start(t, refusal(507, CodeSequenceExhausted))
	_, err := client.Prefetch("orders").Next(t.Context())
	wantFailure(t, err, ErrRefused, CodeSequenceExhausted)
	line := `POST /v1/generate {"namespace":"orders","count":`
	cluster.wantRequests(t, line+"10}", line+"5}", line+"2}", line+"1}")
}

func TestAQuietShopBurnsOneBatchAndPrefetchesAgainWhenDemandReturns(t *testing.T) {
	var issued atomic.Int64
	var cluster *fakeCluster
	var client *Client
	client, cluster = start(t, func(w http.ResponseWriter, r *http.Request) {
		requests := cluster.requests()
		var count int
		_, err := fmt.Sscanf(requests[len(requests)-1].line, `POST /v1/generate {"namespace":"orders","count":%d}`, &count)
		wantError(t, err, nil)
		ids := make([]string, count)
		for i := range ids {
			ids[i] = fmt.Sprintf(`"%d"`, issued.Add(1))
		}
		ok(`{"ids":[`+strings.Join(ids, ",")+`]}`)(w, r)
	})
	source, now := client.Prefetch("orders"), time.Now()
	source.now = func() time.Time { return now }
	take := func(first, last int, apart time.Duration) {
		for id := first; id <= last; id++ {
			now = now.Add(apart)
			wantNext(t, source, strconv.Itoa(id))
		}
	}
	take(1, 1, 0)
	take(11, 13, 61*time.Second)
	take(14, 43, 10*time.Second)
	wantEqual(t, issued.Load(), int64(43))
	take(44, 52, 0)
	if issued.Load() <= 52 {
		t.Error("no IDs were fetched ahead")
	}
}

func TestAnEarlierFailureExplainsWhyACallerGaveUp(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	err := gaveUp(ctx, &Error{Kind: ErrUnavailable, Code: CodeDraining})
	wantFailure(t, err, ErrUnavailable, CodeDraining)
	wantError(t, err, context.Canceled)
}
