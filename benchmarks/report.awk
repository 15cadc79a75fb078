# Reduces samples (group, contestant, per second, p50 and p99 in microseconds, errors, CPU time per request in
# microseconds) to medians, spreads and ratios. Writes results.md, results.json and the plot data.
BEGIN { FS = "\t" }

function sorted(from, to, count,   i, j, t) {
  for (i = 1; i <= count; i++) to[i] = from[i]
  for (i = 2; i <= count; i++)
    for (j = i; j > 1 && to[j - 1] > to[j]; j--) { t = to[j]; to[j] = to[j - 1]; to[j - 1] = t }
}
function values(name, column, list,   i) {
  for (i = 1; i <= count[name]; i++) list[i] = sample[name, column, i]
}
function median(name, column,   list, line, n) {
  n = count[name]
  if (!n) return 0
  values(name, column, list)
  sorted(list, line, n)
  return n % 2 ? line[(n + 1) / 2] : (line[n / 2] + line[n / 2 + 1]) / 2
}
function spread(name,   list, line, n) {
  n = count[name]
  values(name, 3, list)
  sorted(list, line, n)
  return median(name, 3) ? 100 * (line[n] - line[1]) / median(name, 3) : 0
}
# The median of the per-round ratios of two contestants.
function ratio(a, b, column,   i, list, line, n) {
  n = count[a] < count[b] ? count[a] : count[b]
  for (i = 1; i <= n; i++) list[i] = sample[b, column, i] ? sample[a, column, i] / sample[b, column, i] : 0
  sorted(list, line, n)
  return n ? (n % 2 ? line[(n + 1) / 2] : (line[n / 2] + line[n / 2 + 1]) / 2) : 0
}
function compare(what, a, b, column, aim) {
  if (count[a] && count[b]) ratio_row(what, ratio(a, b, column), aim)
}
function compare_encrypted(what, figure, aim,   value) {
  value = quotient(fact["encryption", "encrypted", figure], fact["encryption", "clear", figure])
  if (value != "") ratio_row(what, value, aim)
}
function ratio_row(what, value, aim) {
  if (!compared++) print "\n## Ratios\n\nThe median over the rounds of the ratio in one round.\n\n| of | ratio | aim |\n| --- | ---: | --- |" >ratios
  printf "| %s | " (value < 0.1 ? "%.3f" : "%.2f") " | %s |\n", what, value, aim >ratios
}
# A row of the aims for a long history. It is left out if the value was not measured.
function aim(what, value, format, bound, limit,   met) {
  if (value == "") return
  if (!aims++) print "\n## Aims for a long history\n\n| of | measured | aim | |\n| --- | ---: | --- | --- |" >md
  met = bound == "at least" ? value + 0 >= limit : bound == "under" ? value + 0 < limit : value + 0 <= limit
  printf "| %s | " format " | %s %s | %s |\n", what, value, bound, limit, met ? "met" : "MISSED" >md
}
function quotient(a, b) { return a == "" || b + 0 == 0 ? "" : a / b }
function history_aims(   at, figure, three, kind, callers, least, i, j, ours, theirs) {
  at = " at " largest " documents"
  for (i = 1; i <= 2; i++) {
    kind = i == 1 ? "median" : "slowest"
    figure = "kill to serving, " kind ", ms"
    aim("kill to serving" at " to an empty node's, " kind, quotient(fact["large", largest, figure], fact["large", 0, figure]), "%.2f", "at most", 2)
  }
  three = "crash" SUBSEP "three nodes"
  aim("seconds until three killed nodes serve, after " fact[three, "seconds of load"] " s of refs", quotient(fact[three, "kill until all serve, ms"], 1000), "%.1f", "at most", 15)
  if (smallest != largest) aim("new refs a second" at " to those at " smallest, quotient(fact["large", largest, "new refs a second"], fact["large", smallest, "new refs a second"]), "%.2f", "at least", 0.7)
  aim("bytes of disk per document" at, fact["large", largest, "disk per document after compaction, bytes"], "%d", "at most", 200)
  aim("peak resident MiB" at, fact["large", largest, "peak resident memory, MiB"], "%d", "under", 1024)
  aim("slowest request in ms" at ", during " fact["large", largest, "snapshots meanwhile"] " snapshots", fact["large", largest, "slowest request, ms"], "%d", "at most", 250)
  aim("slowest request in ms on three nodes", fact[three, "slowest request, ms"], "%d", "at most", 250)
  aim("failed requests" at, fact["large", largest, "failed requests"], "%d", "at most", 0)
  aim("failed requests on three nodes", fact[three, "failed requests"], "%d", "at most", 0)
  # A kill that came after the transfer interrupted nothing.
  if (fact["join", joined, "snapshots installed before the kill"] == 0)
    aim("KiB that an interrupted join at " joined " documents resumed with, of " fact["join", joined, "received before the kill, KiB"] " received", fact["join", joined, "of that, not received again, KiB"], "%d", "at least", 1)
  else aim("transfers that the kill interrupted; use a larger --join", 0, "%d", "at least", 1)
  aim("failed requests during that join", fact["join", joined, "failed requests"], "%d", "at most", 0)
  split("64 8 1", callers, " ")
  split("10 2 0.5", least, " ")
  for (i = 1; i <= 2; i++)
    for (j = 1; j <= 3; j++) {
      kind = (i == 1 ? "by ref, " : "reserve and commit, ") callers[j] " callers"
      ours = "gapless\tTidemark " kind
      theirs = "gapless\tPostgreSQL " kind
      if (count[ours] && count[theirs]) aim("gapless numbers to PostgreSQL's, " kind, ratio(ours, theirs, 3), "%.2f", "at least", least[j] + 0)
    }
}
# The value for the contestant being printed; empty if unknown.
function shown(column, unit, name,   m) {
  m = median(order[i], column)
  return m ? sprintf("%.2f%s", m / unit, name) : ""
}
function durability(name) {
  if (group == "encryption") return name ~ /^uuid7/ ? "windows: fsync of one process, before they are issued from" : "fsync of one process"
  if (group == "https") return name ~ /^HAProxy/ ? "none" : "windows: fsync of one process, before they are issued from"
  if (group == "archive") return (name ~ /uuid7$/ ? "windows: " : "") "fsync of a majority of 3" (name ~ /^sync/ ? ", and the store" : "")
  if (group == "registry" || name ~ /(full|empty) node$/) return "fsync of one process"
  if (group == "quiet") return name ~ /replicas/ ? "none" : name ~ /appendfsync/ ? "fsync of one process" : "fsync of a majority of 3"
  if (name ~ /monotonic|timestamp|INCR, (leader|follower)/) return "ranges: fsync of a majority of 3, before they are issued from"
  if (group == "counters" && name ~ /^Redis/) return "none"
  if (group == "paced" || group == "series" || group == "refs" || group == "fair" || name ~ /^etcd|callers$/) return "fsync of a majority of 3"
  if (name ~ /with a key|transactions/) return "fsync of a majority of 3"
  if (name ~ /appendfsync/) return "fsync of one process"
  if (name ~ /^PostgreSQL/) return "fsync of one process, once in 32 values"
  if (name ~ /^Redis|^bare|^Micronaut/) return "none"
  return "ranges and windows: fsync of a majority of 3, before they are issued from"
}

{
  name = $1 "\t" $2
  if (!count[name]) order[++contestants] = name
  count[name]++
  for (i = 3; i <= 7; i++) sample[name, i, count[name]] = $i
}

END {
  md = out "/results.md"; json = out "/results.json"; ratios = md
  "nproc" | getline cores; "uname -sr" | getline kernel; "date -u +%FT%TZ" | getline now
  printf "%s, %d cores, %s. Medians of %d rounds of %d s; the spread is the range as a share of the median.\n", kernel, cores, now, rounds, seconds >md
  printf "{\"time\":\"%s\",\"kernel\":\"%s\",\"cores\":%d,\"rounds\":%d,\"seconds\":%d,\"versions\":{", now, kernel, cores, rounds, seconds >json
  while ((getline line < versions) > 0) {
    split(line, part, "\t")
    printf "%s %s%s", comma ? "," : "Versions:", part[1], " " part[2] >md
    printf "%s\"%s\":\"%s\"", comma, part[1], part[2] >json
    comma = ","
  }
  printf ".\n" >md
  if (failed) printf "\n**These groups failed, so their results are incomplete: %s.**\n", failed >md
  printf "},\"results\":[\n" >json
  for (i = 1; i <= contestants; i++) {
    split(order[i], key, "\t")
    if (key[1] != group) {
      group = key[1]
      printf "\n## %s\n\n", group >md
      if (group == "raft") print "| contestant | Raft entries for a million IDs |\n| --- | ---: |" >md
      else if (group == "start") print "| contestant | milliseconds to the first ID of each | spread |\n| --- | ---: | ---: |" >md
      else if (group == "commands") print "| command | CPU time in milliseconds | spread |\n| --- | ---: | ---: |" >md
      else if (group == "jmh") print "| benchmark | per second, all threads | spread |\n| --- | ---: | ---: |" >md
      else print "| contestant | per second | spread | p50 | p99 | errors | server CPU time | on disk before the response |\n| --- | ---: | ---: | ---: | ---: | ---: | ---: | --- |" >md
    }
    rate = median(order[i], 3)
    errors = 0
    for (j = 1; j <= count[order[i]]; j++) errors += sample[order[i], 6, j]
    if (group == "raft") printf "| %s | %.3f |\n", key[2], rate >md
    else if (group == "start" || group == "commands") printf "| %s | %d | %.0f %% |\n", key[2], rate, spread(order[i]) >md
    else if (group == "jmh") printf "| %s | %.1f million | %.0f %% |\n", key[2], rate / 1e6, spread(order[i]) >md
    else printf "| %s | %.0f | %.0f %% | %s | %s | %d | %s | %s |\n", key[2], rate, spread(order[i]), shown(4, 1000, " ms"), shown(5, 1000, " ms"), errors,  shown(7, 1, " us"), durability(key[2]) >md
    printf "%s{\"group\":\"%s\",\"contestant\":\"%s\",\"value\":%.3f,\"spread_percent\":%.1f,\"p50_micros\":%d,\"p99_micros\":%d,\"errors\":%d,\"cpu_micros\":%.2f}", (i > 1 ? ",\n" : ""), group, key[2], rate, spread(order[i]), median(order[i], 4), median(order[i], 5), errors, median(order[i], 7) >json
    printf "\"%s\"\t%.3f\n", key[2], rate > (out "/" group ".dat")
  }
  print "\n],\"facts\":[" >json
  comma = ""
  while ((getline line < facts) > 0) {
    split(line, part, "\t")
    if (part[1] != fact_group) {
      group = fact_group = part[1]
      printf "\n## %s\n\n| %s | figure | |\n| --- | --- | ---: |\n", group, group >md
    }
    printf "| %s | %s | %s |\n", part[2], part[3], part[4] >md
    printf "%s{\"group\":\"%s\",\"case\":\"%s\",\"figure\":\"%s\",\"value\":%s}", comma, part[1], part[2], part[3], part[4] >json
    comma = ",\n"
    fact[part[1], part[2], part[3]] = part[4]
    if (part[1] == "join") joined = part[2]
    if (part[1] == "large") { # Its sizes ascend, and it has a plot of its own.
      if (smallest + 0 == 0) smallest = part[2]
      largest = part[2] + 0 ? part[2] : ""
      continue
    }
    name = part[1] ", " part[3]
    gsub("/", " per ", name)
    printf "\"%s\"\t%s\n", part[2], part[4] > (out "/" name ".dat")
  }
  print "\n]}" >json
  history_aims()

  compare("uuid7 to bare Netty, single", "hot\tTidemark uuid7", "hot\tbare Netty", 3, "0.9 or more")
  compare("their p99", "hot\tTidemark uuid7", "hot\tbare Netty", 5, "1.5 or less")
  compare("uuid7 to bare Netty, pipelined by 16", "hot\tTidemark uuid7, pipelined by 16", "hot\tbare Netty, pipelined by 16", 3, "0.8 or more")
  compare("the same with a request id of its own each", "hot\tTidemark uuid7, no two requests alike, pipelined by 16", "hot\tbare Netty, no two requests alike, pipelined by 16", 3, "0.8 or more")
  compare("the same with another header that differs", "hot\tTidemark uuid7, each request decoded, pipelined by 16", "hot\tbare Netty, no two requests alike, pipelined by 16", 3, "0.7 or more")
  compare("uuid7 pipelined to bare Netty that flushes each answer", "hot\tTidemark uuid7, pipelined by 16", "hot\tbare Netty that flushes each answer, pipelined by 16", 3, "")
  compare("uuid7 to a controller of Micronaut", "hot\tTidemark uuid7", "hot\tMicronaut controller", 3, "")
  split("one API key,20 keys,20 tokens,a full handshake each", https_rows, ",")
  split("1.0 1.2 1.3 0.3", https_aims, " ")
  for (i = 1; i <= 2; i++)
    for (j = 1; j <= 4; j++) {
      of = (i == 1 ? ", P-256, " : ", RSA, ") https_rows[j]
      compare("CPU time per request to HAProxy's" of, "https\tTidemark" of, "https\tHAProxy" of, 7, i == 1 ? https_aims[j] " or less" : "")
    }
  compare("INCR in mode range to Redis, single", "incr\tTidemark mode range, pipelined by 1", "incr\tRedis, in memory, pipelined by 1", 3, "0.9 or more")
  compare("INCR in mode range to Redis, pipelined by 16", "incr\tTidemark mode range, pipelined by 16", "incr\tRedis, in memory, pipelined by 16", 3, "1 or more")
  for (i = 1; i <= 2; i++) {
    of = i == 1 ? ", 64 callers" : ", 1 callers"
    compare("default INCR to Redis, leader" of, "counters\tTidemark INCR, leader" of, "counters\tRedis with two replicas" of, 3, (i == 1 ? 0.7 : 0.25) " or more")
    compare("default INCR to Redis, follower" of, "counters\tTidemark INCR, follower" of, "counters\tRedis with two replicas" of, 3, (i == 1 ? 0.5 : 0.2) " or more")
    compare("monotonic to etcd" of, "counters\tTidemark monotonic" of, "counters\tetcd put" of, 3, (i == 1 ? 6 : 2.5) " or more")
  }
  split("64 callers,1 callers", timestamp_rows, ",")
  for (i = 1; i <= 2; i++) {
    of = ", " timestamp_rows[i]
    compare("timestamps to a busy monotonic counter" of, "timestamps\tTidemark timestamp" of, "timestamps\tTidemark monotonic" of, 3, "0.9 or more")
    compare("timestamps to etcd" of, "timestamps\tTidemark timestamp" of, "timestamps\tetcd put" of, 3, "")
  }
  compare("their p50 at ten a second", "counters\tTidemark monotonic, ten a second", "counters\tetcd put, ten a second", 4, "1 or less")
  split("one caller,64 callers,512 callers,8 pipelines of 64", quiet_rows, ",")
  split("0.04 0.2 0.4 0.06", quiet_aims, " ")
  for (i = 1; i <= 4; i++) {
    of = ", " quiet_rows[i]
    name = "quiet\tTidemark" of
    compare("INCR on random keys to Redis with two replicas" of, name, "quiet\tRedis with two replicas" of, 3, quiet_aims[i] " or more")
    compare("the same to Redis with appendfsync always", name, "quiet\tRedis with appendfsync always" of, 3, "")
    compare("the same to etcd" (i == 4 ? " with 512 callers" : ""), name, "quiet\tetcd" (i == 4 ? ", 512 callers" : of), 3, "")
    compare("the same to the version before", name, "quiet\tTidemark before" of, 3, "")
    compare("CPU time per INCR to the version before" of, name, "quiet\tTidemark before" of, 7, i == 4 ? "0.2 or less, to 1.4.0" : "")
  }
  for (i = 1; i <= 4; i++) {
    of = (i % 2 ? ", all nodes, " : ", leader, ") (i <= 2 ? "from 60 s after the start" : "after full load")
    compare("p50 of ten refs a second to etcd's" of, "paced\tTidemark" of, "paced\tetcd" of, 4, (i <= 2 ? 2.5 : 1.5) " or less")
  }
  for (i = 2; i <= 4; i += 2) {
    of = ", " quiet_rows[i]
    compare("HINCRBY on random fields to INCR on random keys" of, "series\tHINCRBY" of, "series\tINCR" of, 3, "1 or more")
  }
  compare("p50 of a request for 50 series to one for a single series", "series\t50 series, one caller", "series\tone series, one caller", 4, "2 or less")
  compare("numbers in requests for 50 series to PostgreSQL's, 64 callers", "series\t50 series, 64 callers", "series\tPostgreSQL, 50 rows, 64 callers", 3, "2 or more")
  compare("requests with keys, a full node to an empty one", "remembered\twith a key for each request, full node", "remembered\twith a key for each request, empty node", 3, "about 1")
  compare("transactions, a full node to an empty one", "remembered\ttransactions, full node", "remembered\ttransactions, empty node", 3, "about 1")
  compare("refs for uuid7 to a plain sequence", "registry\tuuid7", "registry\tplain sequence", 3, "0.8 or more")
  compare("refs with one series to a plain sequence", "registry\tone series", "registry\tplain sequence", 3, "0.8 or more")
  compare("refs with a random one of many series to a plain sequence", "registry\ta random one of many series", "registry\tplain sequence", 3, "0.8 or more")
  compare("uuid7, async to no archive", "archive\tasync, uuid7", "archive\tdisabled, uuid7", 3, "about 1")
  compare("uuid7, sync to no archive", "archive\tsync, uuid7", "archive\tdisabled, uuid7", 3, "about 1")
  compare("refs, async to no archive", "archive\tasync, refs, 64 callers", "archive\tdisabled, refs, 64 callers", 3, "0.9 or more")
  compare("refs, sync to no archive", "archive\tsync, refs, 64 callers", "archive\tdisabled, refs, 64 callers", 3, "")
  compare("uuid7, encrypted to clear", "encryption\tuuid7, encrypted", "encryption\tuuid7, clear", 3, "about 1")
  compare("new refs, encrypted to clear", "encryption\tnew refs, encrypted", "encryption\tnew refs, clear", 3, "0.9 or more")
  compare_encrypted("median time from kill to serving, encrypted to clear", "kill to serving, median, ms", "1.2 or less")
  compare_encrypted("bytes per document, encrypted to clear", "snapshot and checkpoint per document, bytes", "")
  compare("monotonic in the first 15 seconds to the version before, 9 callers", "cold\tmonotonic for 15 s, 9 callers", "cold\tmonotonic for 15 s, 9 callers, before", 3, "")
  compare("the same, 64 callers", "cold\tmonotonic for 15 s, 64 callers", "cold\tmonotonic for 15 s, 64 callers, before", 3, "")
  of = "refs\tone caller, second minute"
  compare("CPU time per ref to the version before, one caller", of, of ", before", 7, "")
  compare("refs a second to the version before, one caller", of, of ", before", 3, "")
  compare("the same, 64 callers", "refs\t64 callers", "refs\t64 callers, before", 3, "")
  of = "refs\tten a second, first minute"
  compare("p50 of ten refs a second to the version before", of, of ", before", 4, "")
  split("generate,namespace list,cluster status", command_rows, ",")
  for (i = 1; i <= 3; i++) {
    of = command_rows[i]
    compare("CPU time of " of " to the version before", "commands\t" of, "commands\t" of ", before", 3, "")
  }
  compare("uuid7 in the first 5 seconds to later", "warm-up\tuuid7, the first 5 seconds", "warm-up\tuuid7, later", 3, "0.5 or more")
  compare("uuid7, an issuer to a voter", "issuers\tissuer, uuid7", "issuers\tvoter, uuid7", 3, "about 1")
  compare("sequence, an issuer to a voter", "issuers\tissuer, sequence", "issuers\tvoter, sequence", 3, "about 1")
  compare("an issuer's first 5 seconds to later", "issuers\tissuer, uuid7, the first 5 seconds", "issuers\tissuer, uuid7, later", 3, "0.6 or more")
  compare("a voter's first 5 seconds to later", "issuers\tvoter, uuid7, the first 5 seconds", "issuers\tvoter, uuid7, later", 3, "")
  for (i = 1; i <= 2; i++) {
    of = ", " i (i == 1 ? " thread" : " threads")
    compare("range sequence to AtomicLong" of, "jmh\tsequenceTidemark" of, "jmh\tsequenceAtomicLong" of, 3, "0.8 or more")
    compare("range sequence to CosId's segment chain" of, "jmh\tsequenceTidemark" of, "jmh\tsequenceCosId" of, 3, "1 or more")
    compare("IDs fetched ahead to CosId's segment chain, both as text" of, "jmh\tprefetchedTidemarkText" of, "jmh\tsequenceCosIdText" of, 3, "1 or more")
    compare("uuid7 to UUID.randomUUID" of, "jmh\tuuid7Tidemark" of, "jmh\tuuid4Jdk" of, 3, "3 or more")
    compare("uuid7 to uuid-creator" of, "jmh\tuuid7Tidemark" of, "jmh\tuuid7UuidCreator" of, 3, "")
  }
}
