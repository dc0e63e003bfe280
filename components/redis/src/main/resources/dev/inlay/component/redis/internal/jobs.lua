-- The jobs of one application. Every operation does a bounded amount of work.
-- KEYS: jobs      a hash. By the key of a job: its queue, the byte 255, its time in the queue, its body (see JobEncoding)
--       data      a hash of the data of those that have some
--       names     a sorted set of the keys, for prefixes
--       queues    a sorted set of entries: queue, the byte 255, time, key
--       replicas  a hash. By id: run, renewals, address
--       runs      a hash: 'last', the latest run, and for each registered one the number of its writes
--       documents, document-names, document-expiries
--                 a hash of the documents (see DocumentStore), a sorted set of their keys, and one with their expiries as scores
-- All other scores are 0, so the sets are ordered by bytes; no text in UTF-8 has the byte 255.
-- ARGV: the name of an operation, the caller's run, the highest number of writes that it has seen, the arguments of the operation.
-- Returns a list of strings: the number of writes or -1, and the result.
local jobs, data, names, queues, replicas, runs, documents, documentNames, expiries = unpack(KEYS)
local run, seen = ARGV[2], tonumber(ARGV[3])

local END = '\255'
local SCHEDULED, OWN, PARKED = 'scheduled', 'replica:' .. run, 'target:'
local PARKED_FOR_METHOD, PARKED_FOR_KEY = 'replica:method:', 'waiting:'
local PAGE, PAGE_BYTES = 250, 1024 * 1024

-- Before Redis 5, a script must ask for this to write after reading the clock.
if redis.replicate_commands then redis.replicate_commands() end

local reply = {'-1'}

local function add(...)
  for _, value in ipairs({...}) do
    -- Lua's own conversion keeps only 14 digits.
    reply[#reply + 1] = type(value) == 'number' and string.format('%.0f', value) or value
  end
end

-- Counts a step that the caller acts on. A failover or restart loses the latest writes, so if it has lost the step, then also the count.
-- It stays at -1 then, until a renewal has told the caller.
local function countWrite()
  local count = tonumber(redis.call('HGET', runs, run))
  if count then
    reply[1] = count < seen and '-1' or string.format('%.0f', count + 1)
    redis.call('HSET', runs, run, reply[1])
  end
end

-- Jobs

local function find(key)
  local record = redis.call('HGET', jobs, key)
  if not record then return nil end
  local split = record:find(END, 1, true)
  return {key = key, queue = record:sub(1, split - 1), at = record:sub(split + 1, split + 16), body = record:sub(split + 17)}
end

local function entry(job) return job.queue .. END .. job.at .. job.key end

-- As ListTooLongException counts.
local function size(job) return 200 + #job.body - 72 + tonumber(job.body:sub(65, 72), 16) end

local function dequeue(job)
  redis.call('ZREM', queues, entry(job))
end

local function enqueue(job)
  redis.call('ZADD', queues, 0, entry(job))
  redis.call('HSET', jobs, job.key, job.queue .. END .. job.at .. job.body)
end

local function move(job, queue, at, body)
  dequeue(job)
  enqueue({key = job.key, queue = queue, at = at or job.at, body = body or job.body})
end

local function store(job, content, replaced)
  if replaced then dequeue(replaced) end
  redis.call('ZADD', names, 0, job.key)
  enqueue(job)
  if content then redis.call('HSET', data, job.key, content) elseif replaced then redis.call('HDEL', data, job.key) end
end

local function delete(job)
  dequeue(job)
  redis.call('ZREM', names, job.key)
  redis.call('HDEL', jobs, job.key)
  redis.call('HDEL', data, job.key)
end

-- The job of a trigger, if the caller has claimed it.
local function claimed(key, identity)
  local job = find(key)
  return job and job.queue == OWN and job.body:sub(1, 32) == identity and job or nil
end

-- Ranges

-- The job of an element of one of the sorted sets. One without a job, as after an eviction, is dropped.
local function resolve(set, element)
  local job = find(set == names and element or element:sub(element:find(END, 1, true) + 17))
  if job and (set == names or entry(job) == element) then return job end
  redis.call('ZREM', set, element)
end

local function first(set, from, to, limit) return redis.call('ZRANGEBYLEX', set, from, to, 'LIMIT', 0, limit) end

local function named(prefix) return {set = names, from = '[' .. prefix, to = '(' .. prefix .. END} end

-- Those before a time; all without one.
local function queued(queue, before) return {set = queues, from = '[' .. queue .. END, to = '(' .. queue .. END .. (before or END)} end

-- A range can have 'skipped', a number of elements, and 'isBackward'.
local function elementsOf(range, cursor, limit)
  local skipped = cursor == '' and range.skipped or 0
  if range.isBackward then
    return redis.call('ZREVRANGEBYLEX', range.set, cursor == '' and range.to or '(' .. cursor, range.from, 'LIMIT', skipped, limit)
  end
  return redis.call('ZRANGEBYLEX', range.set, cursor == '' and range.from or '(' .. cursor, range.to, 'LIMIT', skipped, limit)
end

-- Visits a page of a range, and first adds the cursor of the next page to the reply: '' at the end.
local function page(range, cursor, limit, visit)
  limit = math.min(limit, PAGE)
  local place, bytes = #reply + 1, 0
  add('')
  for i, element in ipairs(elementsOf(range, cursor, limit)) do
    local job = resolve(range.set, element)
    if job then
      visit(job)
      bytes = bytes + size(job)
    end
    if i == limit or bytes >= PAGE_BYTES then
      reply[place] = element
      return
    end
  end
end

-- The queues that have jobs and begin with a prefix: all, or the first ones after a queue. Reads one entry of each.
local function queuesOf(prefix, after, limit)
  local found, from = {}, after and '(' .. after .. END .. END or '[' .. prefix
  while #found ~= limit do
    local element = first(queues, from, '(' .. prefix .. END .. END, 1)[1]
    if not element then return found end
    found[#found + 1] = element:sub(1, element:find(END, 1, true) - 1)
    from = '(' .. found[#found] .. END .. END
  end
  return found
end

local operations = {}

-- Replicas

local function registration(id)
  return (redis.call('HGET', replicas, id) or ''):match('^(%d+) (%d+) (.*)$')
end

-- The queues of runs that are not registered.
local function abandoned()
  local found = {}
  for _, queue in ipairs(queuesOf('replica:')) do
    if queue:find('^replica:%d') and redis.call('HEXISTS', runs, queue:sub(9)) == 0 then found[#found + 1] = queue end
  end
  return found
end

function operations.join(id, address)
  local time = redis.call('TIME')
  -- With the clock, runs keep growing when the server loses its data.
  add(math.max((tonumber(redis.call('HGET', runs, 'last')) or 0) + 1, time[1] * 1000000 + time[2]))
  local earlier = registration(id)
  redis.call('HSET', replicas, id, reply[2] .. ' 0 ' .. address)
  redis.call('HSET', runs, 'last', reply[2], reply[2], 0)
  if earlier then redis.call('HDEL', runs, earlier) end
end

function operations.renew(id)
  local stored = redis.call('HMGET', runs, 'last', run)
  local writes = tonumber(stored[2]) or seen
  local isLost = (tonumber(stored[1]) or 0) < tonumber(run) or writes < seen
  add(isLost and 1 or 0, writes, #abandoned())
  local all = redis.call('HGETALL', replicas)
  for i = 1, #all, 2 do
    local itsRun, renewals, address = all[i + 1]:match('^(%d+) (%d+) (.*)$')
    add(all[i], itsRun, address, renewals)
    if all[i] == id and itsRun == run then
      redis.call('HSET', replicas, id, run .. ' ' .. (renewals + 1) .. ' ' .. address)
    end
  end
end

function operations.isRegistered(itsRun)
  local all, found = redis.call('HGETALL', replicas), 0
  for i = 2, #all, 2 do
    if all[i]:match('^%d+') == itsRun then found = 1 end
  end
  add(found)
end

-- Without renewals, whatever their number.
function operations.remove(id, itsRun, renewals)
  local foundRun, foundRenewals = registration(id)
  if foundRun == itsRun and foundRenewals == (renewals or foundRenewals) then
    redis.call('HDEL', replicas, id)
    redis.call('HDEL', runs, itsRun)
  end
end

-- Returns a page of abandoned triggers to the scheduled ones. The result is whether there were any.
function operations.release()
  local queue = abandoned()[1]
  add(queue and 1 or 0)
  if queue then page(queued(queue), '', PAGE, function(job) move(job, SCHEDULED) end) end
end

-- Reading and writing

-- Without the name of a queue, the caller claims the job.
function operations.create(key, at, body, queue, overwrite, content)
  local replaced = find(key)
  if replaced and overwrite == 'false' then return add(0) end
  store({key = key, queue = queue == '' and OWN or queue, at = at, body = body}, content, replaced)
  if queue == '' then countWrite() end
  add(1)
end

-- With this many bytes of its data.
local function describe(job, dataBytes)
  local content = dataBytes > 0 and redis.call('HGET', data, job.key)
  add(job.key, job.at, job.body, content and 1 or 0, content and content:sub(1, dataBytes) or '')
end

local function describer(dataBytes) return function(job) describe(job, tonumber(dataBytes)) end end

function operations.get(key, dataBytes)
  local job = find(key)
  if job then describe(job, tonumber(dataBytes)) end
end

function operations.find(key)
  local job = find(key)
  if job then
    add(job.queue)
    describe(job, 0)
  end
end

function operations.between(cursor, from, to, dataBytes)
  page({set = names, from = '[' .. from, to = '(' .. to}, cursor, PAGE, describer(dataBytes))
end

function operations.list(cursor, prefix, limit, dataBytes) page(named(prefix), cursor, limit, describer(dataBytes)) end

function operations.delete(key)
  local job = find(key)
  if job then delete(job) end
end

function operations.deleteAll(cursor, prefix) page(named(prefix), cursor, PAGE, delete) end

-- Triggers

-- A replica learns only at its next renewal that it has been expelled. What it delivered until then would be delivered again.
local function isRegistered() return redis.call('HEXISTS', runs, run) == 1 end

local function claim(range, limit)
  local elements = first(queues, range.from, range.to, limit)
  for _, element in ipairs(elements) do
    local job = resolve(queues, element)
    if job then
      move(job, OWN)
      describe(job, 0)
    end
  end
  if #elements > 0 then countWrite() end
end

-- The result begins with the time of the next one, or ''.
function operations.claimDue(now, limit)
  add('')
  if not isRegistered() then return end
  claim(queued(SCHEDULED, now .. END), limit)
  local all = queued(SCHEDULED)
  reply[2] = (first(queues, all.from, all.to, 1)[1] or ''):sub(#SCHEDULED + 2, #SCHEDULED + 17)
end

function operations.claimParked(queue, limit)
  if isRegistered() then claim(queued(queue), limit) end
end

function operations.claimed(cursor) page(queued(OWN), cursor, PAGE, describer(0)) end

function operations.parkedTargets()
  for _, queue in ipairs(queuesOf(PARKED)) do add(queue:sub(#PARKED + 1)) end
  for _, queue in ipairs(queuesOf(PARKED_FOR_METHOD)) do add(queue:sub(#PARKED_FOR_METHOD + 1)) end
  local ofKey = queuesOf(PARKED_FOR_KEY, nil, 1)[1]
  while ofKey do
    local ofMethod = ofKey:match('^.*#')
    add(ofMethod:sub(#PARKED_FOR_KEY + 1) .. '*')
    ofKey = queuesOf(PARKED_FOR_KEY, ofMethod, 1)[1]
  end
end

function operations.parkedKeys(prefix, after, limit)
  for _, queue in ipairs(queuesOf(prefix, after ~= '' and prefix .. after or nil, tonumber(limit))) do add(queue:sub(#prefix + 1)) end
end

-- Of a queue, and of those with a prefix. The result ends with the earliest time among the first entries, or ''.
function operations.count(queue, prefix)
  local count, oldest = 0, ''
  for range, limit in pairs({[queued(queue)] = 1, [named(prefix)] = PAGE}) do
    count = count + redis.call('ZLEXCOUNT', queues, range.from, range.to)
    for _, element in ipairs(first(queues, range.from, range.to, limit)) do
      local split = element:find(END, 1, true)
      local at = element:sub(split + 1, split + 16)
      if oldest == '' or at < oldest then oldest = at end
    end
  end
  add(count, oldest)
end

function operations.park(key, identity, queue)
  local job = claimed(key, identity)
  if job then move(job, queue) end
  countWrite()
end

-- The arguments are pairs of key and identity.
function operations.load(...)
  local triggers, isDropped, mayDeliver = {...}, false, isRegistered()
  for i = 1, #triggers, 2 do
    local job = mayDeliver and claimed(triggers[i], triggers[i + 1])
    add(job and 1 or 0, job and redis.call('HGET', data, job.key) or '')
    isDropped = isDropped or not job
  end
  if isDropped then countWrite() end
end

-- Without a time, the job ends. The progress is the first 48 characters of its body.
local function finish(job, at, progress)
  if at then move(job, SCHEDULED, at, progress .. job.body:sub(49)) else delete(job) end
end

function operations.finish(key, identity, at, progress)
  local job = claimed(key, identity)
  if job then finish(job, at, progress) end
  countWrite()
end

function operations.reschedule(key, identity, due)
  local job = find(key)
  if not job or job.queue ~= SCHEDULED or job.body:sub(1, 32) ~= identity then return add(0) end
  finish(job, due, identity .. due)
  add(1)
end

function operations.exchange(key, progress, wasClaimed, otherKey, at, body, content)
  local job = find(key)
  if not job or job.body:sub(1, 48) ~= progress or tostring(job.queue:find('^replica:%d') ~= nil) ~= wasClaimed then return add(0) end
  delete(job)
  store({key = otherKey, queue = SCHEDULED, at = at, body = body}, content, find(otherKey))
  add(1)
end

-- Lists (see JobListing)

local function listPage(range, cursor, limit, dataBytes)
  page(range, cursor, limit, function(job)
    add(job.queue)
    describe(job, tonumber(dataBytes))
  end)
end

function operations.queues(prefix)
  for _, queue in ipairs(queuesOf(prefix)) do add(queue) end
end

function operations.inQueue(cursor, queue, limit, dataBytes, time, skipped, isBackward)
  local range = queued(queue, isBackward == 'true' and time .. END or nil)
  range.skipped, range.isBackward = skipped, isBackward == 'true'
  if not range.isBackward then range.from = range.from .. time end
  listPage(range, cursor, limit, dataBytes)
end

function operations.inQueues(cursor, prefix, limit, dataBytes)
  listPage({set = queues, from = '[' .. prefix, to = '(' .. prefix .. END .. END}, cursor, limit, dataBytes)
end

function operations.withPrefix(cursor, prefix, limit, dataBytes) listPage(named(prefix), cursor, limit, dataBytes) end

function operations.countQueue(queue)
  local range = queued(queue)
  add(redis.call('ZLEXCOUNT', queues, range.from, range.to))
end

-- Failed triggers (see FailedQueues)

-- The result is whether a pending retry or another registration has the key for the copy; nothing is changed then. Otherwise
-- whether the trigger was kept follows.
function operations.fail(key, identity, queue, keptKey, failedAt, keptIdentity, definition, at, progress)
  local job = claimed(key, identity)
  if job then
    local earlier = find(keptKey)
    if keptKey ~= key and earlier and (earlier.queue ~= queue or earlier.body:sub(49, 64) ~= job.body:sub(49, 64)) then return add(1) end
    local body = keptIdentity .. job.body:sub(33, 72) .. definition
    store({key = keptKey, queue = queue, at = failedAt, body = body}, redis.call('HGET', data, key), earlier)
    if keptKey ~= key then finish(job, at, progress) end
  end
  countWrite()
  add(0, job and 1 or 0)
end

function operations.oldest(cursor, queue, latest, limit)
  page(queued(queue, latest .. END), cursor, limit, function(job) add(job.key) end)
end

-- The job with a key, if it is in the queue. The result is whether it is.
local function kept(queue, key, latest)
  local job = find(key)
  -- Lua compares texts by the locale, so the set compares the times.
  local isKept = job and job.queue == queue and first(queues, '[' .. entry(job), queued(queue, latest and latest .. END).to, 1)[1]
  add(isKept and 1 or 0)
  return isKept and job
end

function operations.adopt(queue, key, newQueue, failedAt)
  local job = kept(queue, key)
  if job then move(job, newQueue, failedAt) end
end

function operations.retry(queue, key, now)
  local job = kept(queue, key)
  if job then move(job, SCHEDULED, now, job.body:sub(1, 24) .. '00000000' .. job.body:sub(33)) end
end

function operations.discard(queue, key, latest)
  local job = kept(queue, key, latest)
  if job then delete(job) end
end

-- Documents

function operations.readDocuments(from, to, limit)
  for _, key in ipairs(first(documentNames, '[' .. from, '(' .. to, limit)) do
    local content = redis.call('HGET', documents, key)
    if content then add(key, content) end
  end
end

function operations.writeDocument(key, content, expiry, expected)
  if expected and (redis.call('HGET', documents, key) or '') ~= expected then return add(0) end
  redis.call('HSET', documents, key, content)
  redis.call('ZADD', documentNames, 0, key)
  redis.call('ZADD', expiries, expiry, key)
  add(1)
end

-- The result is whether more may follow.
local function deleteDocuments(keys)
  for _, key in ipairs(keys) do
    redis.call('HDEL', documents, key)
    redis.call('ZREM', documentNames, key)
    redis.call('ZREM', expiries, key)
  end
  add(#keys == PAGE and 1 or 0)
end

function operations.deleteDocuments(from, to) deleteDocuments(first(documentNames, '[' .. from, '(' .. to, PAGE)) end

function operations.expireDocuments(now) deleteDocuments(redis.call('ZRANGEBYSCORE', expiries, '-inf', now, 'LIMIT', 0, PAGE)) end

operations[ARGV[1]](unpack(ARGV, 4))
return reply
