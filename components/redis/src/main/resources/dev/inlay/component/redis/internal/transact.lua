-- Writes and deletes keys: all of them or none. First every condition is checked, then everything is done.
--
-- KEYS[i] is the key of operation i; a key may come several times. ARGV has six values for each operation:
--   verb      set or del; jset or jdel for keys kept as JSON documents; expect to compare a value, before all others
--   expected  the version the key must have if it exists; empty for any, 0 for none. With expect: 0 for no value
--   value     what to write or compare
--   mark      1 to leave the field first-write, as Dapr does for first-write saves
--   ttl       seconds to live, 0 to live on without end, empty to leave it as it is
--   start     the number after which the versions of a new key begin
--
-- Returns 0, or the number of the first operation whose expectation is not met.
--
-- A key of another type has no version and gives way, as in Dapr; so does what an operation before has left there.

local ARGUMENTS = 6

-- What is at a key for operations of one type: its version, false for none; and whether something must give way.
local function read(key, json)
  local version
  if json then
    version = redis.pcall('JSON.GET', key, '.version')
  else
    version = redis.pcall('HGET', key, 'version')
  end
  if type(version) ~= 'table' then
    return { json = json, version = version ~= '' and version }
  end
  if not json and not string.find(version.err, 'WRONGTYPE', 1, true) then
    return nil, version
  end
  return { json = not json, version = false }
end

-- The value of a key as the store reads it: from a hash, a JSON document or plain text. False for none, or an error.
local function data(key)
  local found = redis.pcall('HGET', key, 'data')
  if type(found) == 'table' and string.find(found.err, 'WRONGTYPE', 1, true) then
    found = redis.pcall('JSON.GET', key, '.data')
    if type(found) == 'table' then
      found = redis.pcall('GET', key)
    end
  end
  return found
end

local checked = 0
while ARGV[checked * ARGUMENTS + 1] == 'expect' do
  local at = checked * ARGUMENTS
  checked = checked + 1
  local met
  if ARGV[at + 2] == '0' then
    met = redis.call('EXISTS', KEYS[checked]) == 0
  else
    local found = data(KEYS[checked])
    if type(found) == 'table' then
      return found
    end
    met = found == ARGV[at + 3]
  end
  if not met then
    return checked
  end
end

local present, versions, foreign = {}, {}, {}
for i = checked + 1, #KEYS do
  local key = KEYS[i]
  local at = (i - 1) * ARGUMENTS
  local verb, expected, start = ARGV[at + 1], ARGV[at + 2], ARGV[at + 6]
  local json = verb == 'jset' or verb == 'jdel'
  local found = present[key]
  if found == nil then
    local failure
    found, failure = read(key, json)
    if failure then
      return failure
    end
    present[key] = found
  end
  local version = found.json == json and found.version
  if version and not (string.find(version, '^%d+$') and #version < 16) then
    return redis.error_reply('ERR the version of ' .. key .. ' is not a number that can be counted up')
  end
  if version and expected ~= '' and expected ~= version then
    return i
  end
  foreign[i] = found.json ~= json
  if verb == 'set' or verb == 'jset' then
    versions[i] = string.format('%.0f', (version or start) + 1)
    present[key] = { json = json, version = versions[i] }
  else
    present[key] = { json = json, version = false }
  end
end

for i = checked + 1, #KEYS do
  local key = KEYS[i]
  local at = (i - 1) * ARGUMENTS
  local value, mark, ttl = ARGV[at + 3], ARGV[at + 4], ARGV[at + 5]
  if foreign[i] or not versions[i] then
    redis.call('DEL', key)
  end
  if versions[i] then
    if ARGV[at + 1] == 'jset' then
      redis.call('JSON.SET', key, '$', value)
      redis.call('JSON.SET', key, '.version', versions[i])
      if mark == '1' then
        redis.call('JSON.SET', key, '.first-write', 0)
      end
    else
      redis.call('HSET', key, 'data', value, 'version', versions[i])
      if mark == '1' then
        redis.call('HSET', key, 'first-write', 0)
      end
    end
    if ttl == '0' then
      redis.call('PERSIST', key)
    elseif ttl ~= '' then
      redis.call('EXPIRE', key, ttl)
    end
  end
end
return 0
