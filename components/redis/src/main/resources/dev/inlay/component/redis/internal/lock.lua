-- Acquires a lock, which is Dapr's: a string with the owner and an expiry.
-- KEYS: the lock, the last fencing token. ARGV: the owner, the expiry in milliseconds. Returns the token, or 0 if the lock is held.

-- Before Redis 5, a script must ask for this to write after reading the clock.
if redis.replicate_commands then redis.replicate_commands() end
local last = tonumber(redis.call('GET', KEYS[2])) or 0
local now = redis.call('TIME')
if not redis.call('SET', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2]) then return 0 end
-- With the clock, tokens keep growing when the server loses its data. Microseconds fit into Lua's numbers until the year 2255.
local token = math.max(last + 1, now[1] * 1000000 + now[2])
redis.call('SET', KEYS[2], string.format('%.0f', token))
return token
