-- POST for random series of the namespace "inbox".
-- Arguments: how many series exist, and how many each request names.

local many, each
local threads = 0

function setup(thread)
  threads = threads + 1
  thread:set("number", threads)
end

function init(arguments)
  many, each = tonumber(arguments[1]), tonumber(arguments[2])
  math.randomseed(os.time() * 100 + number)
end

function request()
  local names = {}
  for i = 1, each do
    names[i] = string.format('"%012d"', math.random(0, many - 1))
  end
  return wrk.format("POST", nil, nil, '{"namespace":"inbox","series":[' .. table.concat(names, ",") .. "]}")
end

function done(summary, latency)
  local errors = summary.errors
  io.write(string.format(
    "RESULT %.1f %d %d %d\n",
    summary.requests * 1e6 / summary.duration,
    latency:percentile(50),
    latency:percentile(99),
    errors.connect + errors.read + errors.write + errors.status + errors.timeout))
end
