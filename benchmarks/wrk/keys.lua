-- POST with each API key of a file in turn. Needs a single thread.
-- Arguments: the file, the body, and optionally "once" to end after one request for each key and print the failures.

local requests = {}
local sent, answered, failed = 0, 0, 0

local function count(status, headers, body)
  answered = answered + 1
  if status ~= 200 then
    failed = failed + 1
    io.stderr:write(failed == 1 and body .. "\n" or "")
  end
  if answered == #requests then
    print("RESULT " .. failed)
    os.exit(0)
  end
end

function init(arguments)
  for key in io.lines(arguments[1]) do
    requests[#requests + 1] = wrk.format("POST", nil, { Authorization = "Bearer " .. key }, arguments[2])
  end
  if arguments[3] == "once" then
    response = count
  end
end

function request()
  sent = sent + 1
  return requests[sent % #requests + 1]
end

function done(summary, latency)
  local errors = summary.errors
  io.write(string.format(
    "RESULT %d %.1f %d %d\n",
    summary.requests * 1e6 / summary.duration,
    latency:percentile(99) / 1000,
    errors.connect + errors.read + errors.write + errors.status + errors.timeout,
    summary.requests))
end
