-- Writes one hash if a fence has a value, and replaces that value, as when an actor saves. Only the usual case is handled here, in less
-- time than transact needs. All others go to transact, which is transact.lua.
--
-- KEYS: the fence, the key to write, and the fence again. ARGV: the expected value, the value to write, start, the next value of the
-- fence, and its seconds to live.
-- Returns 0, or 1 if the expectation is not met.

local fence, key, expected, value, start, name, ttl = KEYS[1], KEYS[2], ARGV[1], ARGV[2], ARGV[3], ARGV[4], ARGV[5]

local found = redis.pcall('HMGET', fence, 'data', 'version')
local version = found[2]
if found[1] == expected and version and #version < 16 and string.find(version, '^%d+$') then
  -- First what can fail, so that nothing is half-written.
  local counted = redis.pcall('HINCRBY', key, 'version', '1')
  if type(counted) == 'number' then
    if counted == 1 then
      redis.call('HINCRBY', key, 'version', start)
    end
    redis.call('HSET', key, 'data', value)
    redis.call('PERSIST', key)
    redis.call('HSET', fence, 'data', name, 'version', string.format('%.0f', version + 1))
    redis.call('EXPIRE', fence, ttl)
    return 0
  end
end
return transact(KEYS, { 'expect', '', expected, '', '', '', 'set', '', value, '', '0', start, 'set', '', name, '', ttl, start })
