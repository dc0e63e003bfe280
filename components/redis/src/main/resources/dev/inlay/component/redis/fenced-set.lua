-- Writes one hash if another key has a value, as when an actor saves behind its fence. Only the usual case is handled here, in less
-- time than transact needs. All others go to transact, which is transact.lua.
--
-- KEYS: the key to compare, and the key to write. ARGV: the expected value, the value to write, and start.
-- Returns 0, or 1 if the expectation is not met.

local key, expected, value, start = KEYS[2], ARGV[1], ARGV[2], ARGV[3]

if redis.pcall('HGET', KEYS[1], 'data') == expected then
  -- First what can fail, so that nothing is half-written.
  local counted = redis.pcall('HINCRBY', key, 'version', '1')
  if type(counted) == 'number' then
    if counted == 1 then
      redis.call('HINCRBY', key, 'version', start)
    end
    redis.call('HSET', key, 'data', value)
    return 0
  end
end
return transact(KEYS, { 'expect', '', expected, '', '', '', 'set', '', value, '', '', start })
