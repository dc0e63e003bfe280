-- Removes the writes from a journal (commit.lua) when they are applied.
--
-- KEYS: the journal. ARGV: the id of their transaction, and how many seconds its stamp is kept.

if redis.call('LINDEX', KEYS[1], 2) == ARGV[1] then
  redis.call('LTRIM', KEYS[1], 0, 2)
  redis.call('EXPIRE', KEYS[1], ARGV[2])
end
return 0
