-- The members and documents of a cluster. ARGV: the name of an operation and its arguments. Returns a list of strings.
-- KEYS: members    a hash: 'version', and for each member 'd:<id>', its description, and 'a:<id>', its acknowledgement
--       leases     a sorted set of the ids, by the ends of their leases in milliseconds
--       documents  a hash
--       format     the version of the format
local members, leases, documents, format = KEYS[1], KEYS[2], KEYS[3], KEYS[4]

-- Before Redis 5, a script must ask for this to write after reading the clock.
if redis.replicate_commands then redis.replicate_commands() end

-- Microseconds fit into Lua's numbers until the year 2255, but its own conversion to text keeps only 14 digits.
local function text(number) return string.format('%.0f', number) end

local function clock()
  local time = redis.call('TIME')
  local micros = time[1] * 1000000 + time[2]
  return math.floor(micros / 1000), micros
end

local function nextVersion(micros)
  local last = tonumber(redis.call('HGET', members, 'version')) or 0
  redis.call('HSET', members, 'version', text(math.max(last + 1, micros)))
end

local function remove(id)
  redis.call('ZREM', leases, id)
  return redis.call('HDEL', members, 'd:' .. id, 'a:' .. id) > 0
end

local operations = {}

function operations.format(own)
  local found = redis.call('GET', format)
  if not found then redis.call('SET', format, own) end
  return {found or own}
end

function operations.put(id, description, lease)
  local now, micros = clock()
  redis.call('ZADD', leases, text(now + lease), id)
  redis.call('HSET', members, 'd:' .. id, description)
  local isNew = redis.call('HSETNX', members, 'a:' .. id, '0 ') == 1
  nextVersion(micros)
  return {isNew and '0' or '1'}
end

function operations.renew(id, lease, acknowledgement)
  local stored = redis.call('HMGET', members, 'version', 'a:' .. id)
  if not stored[2] then return {} end
  local now = clock()
  redis.call('ZADD', leases, text(now + lease), id)
  if stored[2] ~= acknowledgement then redis.call('HSET', members, 'a:' .. id, acknowledgement) end
  local expired = redis.call('ZRANGEBYSCORE', leases, '-inf', '(' .. text(now), 'LIMIT', 0, 1)
  return {stored[1], text(#expired)}
end

function operations.remove(id)
  local _, micros = clock()
  if remove(id) then nextVersion(micros) end
  return {}
end

function operations.evict()
  local now, micros = clock()
  local isChanged = false
  for _, id in ipairs(redis.call('ZRANGEBYSCORE', leases, '-inf', '(' .. text(now))) do
    isChanged = remove(id) or isChanged
  end
  if isChanged then nextVersion(micros) end
  return {}
end

function operations.list()
  local all, fields = redis.call('HGETALL', members), {}
  for i = 1, #all, 2 do fields[all[i]] = all[i + 1] end
  local reply = {fields.version or '0'}
  for field, description in pairs(fields) do
    if field:sub(1, 2) == 'd:' then
      local id = field:sub(3)
      local version, draining = fields['a:' .. id]:match('^(%S+) (.*)$')
      for _, value in ipairs({id, description, version, draining}) do reply[#reply + 1] = value end
    end
  end
  return reply
end

function operations.now()
  local _, micros = clock()
  return {text(micros)}
end

function operations.document(name)
  local content = redis.call('HGET', documents, name)
  return content and {content} or {}
end

function operations.replaceDocument(name, expected, replacement)
  local content = redis.call('HGET', documents, name) or ''
  if content ~= expected then return {content} end
  redis.call('HSET', documents, name, replacement)
  return {replacement}
end

return operations[ARGV[1]](unpack(ARGV, 2))
