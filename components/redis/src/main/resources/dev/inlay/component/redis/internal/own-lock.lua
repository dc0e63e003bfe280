-- Renews or releases a lock of this owner.
-- KEYS: the lock. ARGV: the owner, and to renew, the expiry in milliseconds.
-- Returns 1 if that was done, 0 if nobody holds the lock, -1 if another owner does.
local holder = redis.call('GET', KEYS[1])
if holder ~= ARGV[1] then return holder and -1 or 0 end
if ARGV[2] then return redis.call('PEXPIRE', KEYS[1], ARGV[2]) end
return redis.call('DEL', KEYS[1])
