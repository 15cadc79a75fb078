// Package prefetch has a setting that the conformance driver may change, and applications may not.
package prefetch

import "time"

// AgeMax is the age at which a new Prefetcher discards its IDs.
var AgeMax = time.Minute
