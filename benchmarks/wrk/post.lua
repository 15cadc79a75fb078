-- POST with the body and the Accept header given after "--", pipelined to the given depth.
-- Arguments: depth, body, accept, and one of DIFFERING, or "transactions" to open some and commit them.

-- The header that is unique to each request.
local DIFFERING = { varied = "X-Request-Id", keyed = "Idempotency-Key", decoded = "X-Order" }

local requests
local depth
local head, tail -- The request text before and after the unique part.
local made = 0

-- After this many further requests, a request's response has arrived, whichever connection carried it.
local LAG = 512
local threads = 0
local transactions

function setup(thread)
  threads = threads + 1
  thread:set("number", threads)
end

function init(arguments)
  local run = string.format("%x-%d-", os.time(), number)
  depth = tonumber(arguments[1] or "1")
  wrk.method = "POST"
  wrk.body = arguments[2] or ""
  if arguments[3] and arguments[3] ~= "" then
    wrk.headers["Accept"] = arguments[3]
  end
  if arguments[4] == "transactions" then
    transactions = run
  elseif DIFFERING[arguments[4]] then
    wrk.headers[DIFFERING[arguments[4]]] = run .. "@"
    head, tail = wrk.format():match("^(.*)@(.*)$")
  else
    requests = string.rep(wrk.format(), depth)
  end
end

function request()
  if requests then
    return requests
  end
  if transactions then
    made = made + 1
    if made % 2 == 1 or made <= LAG then
      return wrk.format("PUT", "/v1/transactions/" .. transactions .. made)
    end
    return wrk.format("POST", "/v1/transactions/" .. transactions .. made - LAG + 1 .. "/commit", nil, "")
  end
  local row = {}
  for i = 1, depth do
    made = made + 1
    row[i] = head .. made .. tail
  end
  return table.concat(row)
end

function done(summary, latency, requests)
  local errors = summary.errors
  io.write(string.format(
    "RESULT %.1f %d %d %d\n",
    summary.requests * 1e6 / summary.duration,
    latency:percentile(50),
    latency:percentile(99),
    errors.connect + errors.read + errors.write + errors.status + errors.timeout))
end
