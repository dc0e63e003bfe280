-- Writes one key; the most frequent change of all, so it takes the shortest way. transact.lua says what the values mean.
--
-- KEYS[1] is the key. ARGV: value, start, and if there is more to say: expected, mark, ttl, and 1 if the key must exist.
-- Returns 0, or 1 if the expectation is not met.

local key, value, start, expected, mark, ttl = KEYS[1], ARGV[1], ARGV[2], ARGV[3], ARGV[4], ARGV[5] or '0'

if expected and expected ~= '' then
  local version = redis.pcall('HGET', key, 'version')
  if version ~= expected and (type(version) == 'string' or ARGV[6]) then
    return 1
  end
end

-- First what can fail, a version that is no number, so that nothing is half-written.
local counted = redis.pcall('HINCRBY', key, 'version', 1)
if type(counted) == 'table' then
  if not string.find(counted.err, 'WRONGTYPE', 1, true) then
    return counted
  end
  redis.call('DEL', key)
  counted = redis.call('HINCRBY', key, 'version', 1)
end
if counted == 1 then
  redis.call('HINCRBY', key, 'version', start)
end

if mark == '1' then
  redis.call('HSET', key, 'data', value, 'first-write', 0)
else
  redis.call('HSET', key, 'data', value)
end

if ttl == '0' then
  redis.call('PERSIST', key)
elseif ttl ~= '' then
  redis.call('EXPIRE', key, ttl)
end
return 0
