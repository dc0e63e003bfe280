-- Applies one write of a journal (commit.lua), unless a later one has reached its key. transact is transact.lua.
--
-- KEYS: the key, and the key of its last stamp. ARGV: the six arguments of transact, the stamp, and how many seconds a stamp is kept.

local stamp, kept = tonumber(ARGV[7]), tonumber(ARGV[8])
if tonumber(redis.call('GET', KEYS[2]) or 0) >= stamp then
  return 0
end
-- The stamp of a later write may have expired.
if redis.call('TIME')[1] - stamp / 1000000 > kept / 2 then
  return redis.error_reply('ERR the write of ' .. KEYS[1] .. ' is too old, or the clocks of the nodes differ by more than '
    .. kept / 2 .. ' s')
end
local result = transact({ KEYS[1] }, { unpack(ARGV, 1, 6) })
if result == 0 then
  redis.call('SET', KEYS[2], ARGV[7], 'EX', kept)
end
return result
