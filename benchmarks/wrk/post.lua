-- POST with the body and the Accept header given after "--", pipelined to the given depth.
-- Arguments: depth, body, accept, and one of DIFFERING, "refs" to add a new ref to each body, or
-- "transactions" to open transactions and commit them.
-- After "refs" may follow a number of series. A random one then replaces the seven # signs in the body, or, if a
-- first series follows too, each in turn.
-- After "keys" follows a number of keys. A random one replaces the seven # signs in the body.
-- With "imports", each request imports as many new documents as the depth says.
-- After "callers" follows a file of credentials. Each request has a random one of them, and a new traceparent.
-- Progress then goes to the standard error, for https.sh.
-- If PAUSE_MS is in the environment, a connection waits that long on average before each request.

-- The header that is unique to each request.
local DIFFERING = { varied = "X-Request-Id", keyed = "Idempotency-Key", decoded = "X-Order" }

local requests
local depth
local head, tail -- The request text before and after the unique part.
local made = 0

local threads = 0
local transactions
local opened = {} -- Transactions that wait for their commit.
local refs
local keys
local imports
local callers -- For each credential, the request text before and after the trace id.
local series, next_series
local before_series, after_series -- The two parts of head.

local function random_uuid()
  local r = math.random
  return string.format("%08x-%04x-%04x-%04x-%04x%08x",
    r(0, 0x7fffffff), r(0, 0xffff), r(0, 0xffff), r(0, 0xffff), r(0, 0xffff), r(0, 0x7fffffff))
end

local function note_opened(status, headers, body)
  if status == 201 then
    opened[#opened + 1] = body:match('"id":"([^"]*)"')
  end
end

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
  local pause = tonumber(os.getenv("PAUSE_MS") or "0")
  if pause > 0 then
    delay = function() return math.random(0, 2 * pause) end
  end
  if arguments[4] == "imports" then
    imports = true
  elseif arguments[4] == "callers" then
    callers = {}
    math.randomseed(os.time() * 100 + number)
    wrk.headers["Content-Type"] = "application/json"
    wrk.headers["traceparent"] = "00-@-00f067aa0ba902b7-01"
    for credential in io.lines(arguments[5]) do
      wrk.headers["Authorization"] = "Bearer " .. credential
      callers[#callers + 1] = { wrk.format():match("^(.*)@(.*)$") }
    end
  elseif arguments[4] == "transactions" then
    transactions = run
    response = note_opened -- If this is defined, wrk parses every response.
  elseif arguments[4] == "refs" then
    refs = true
    math.randomseed(os.time() * 100 + number)
    wrk.body = wrk.body:gsub("}$", ',"ref":"' .. string.rep("@", #random_uuid()) .. '"}')
    head, tail = wrk.format():match("^([^@]*)@+(.*)$")
    series, next_series = tonumber(arguments[5] or ""), tonumber(arguments[6] or "")
    before_series, after_series = head:match("^([^#]*)#+(.*)$")
  elseif arguments[4] == "keys" then
    keys = tonumber(arguments[5])
    math.randomseed(os.time() * 100 + number)
    head, tail = wrk.format():match("^([^#]*)#+(.*)$")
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
  if callers then
    local caller = callers[math.random(#callers)]
    made = made + 1
    if made % 100 == 0 then
      io.stderr:write("100\n")
    end
    return caller[1] .. string.format("%016x%016x", number, made) .. caller[2]
  end
  if imports then
    local rows = {}
    for i = 1, depth do
      made = made + 1
      rows[i] = string.format('{"id":"%d","ref":"order-%d"}', made, made)
    end
    return wrk.format(nil, nil, nil, '{"documents":[' .. table.concat(rows, ",") .. "]}")
  end
  if keys then
    return head .. string.format("%07d", math.random(0, keys - 1)) .. tail
  end
  if series then
    -- wrk discards the first request that it builds, so that one doesn't count.
    local chosen = next_series and (next_series + made - 1) % series or math.random(0, series - 1)
    made = made + 1
    return before_series .. string.format("%07d", chosen) .. after_series .. random_uuid() .. tail
  end
  if refs then
    return head .. random_uuid() .. tail
  end
  if transactions then
    local id = table.remove(opened)
    if id then
      return wrk.format("POST", "/v1/transactions/" .. id .. "/commit", nil, "")
    end
    made = made + 1
    return wrk.format("PUT", "/v1/transactions/" .. transactions .. made)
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
    "RESULT %.1f %d %d %d %d\n",
    summary.requests * 1e6 / summary.duration,
    latency:percentile(50),
    latency:percentile(99),
    errors.connect + errors.read + errors.write + errors.status + errors.timeout,
    latency.max))
end
