-- Commits a transaction whose keys are in several slots of a cluster. Runs in the slot of the fence; transact is transact.lua.
--
-- KEYS: the journal, then the keys of transact. ARGV:
--   after   the stamp that the journal must still have; empty for any
--   count   the number of the arguments of transact, which follow
--   then, for each write in another slot, its key and its six arguments
--
-- The journal is a list: the version of its format, a stamp, the id of the last transaction, and the writes that may be unfinished.
-- A stamp is the time in microseconds, and greater than the one before it.
--
-- Returns one of
--   done, stamp                    nothing is left to do
--   refused, number                as transact
--   committed, stamp, id           the caller must apply its writes
--   pending, stamp, id, writes     the caller must apply these earlier writes, and call again
--   changed                        the journal has another stamp than after

local journal = KEYS[1]
local last = redis.call('LRANGE', journal, 0, -1)
if last[1] and last[1] ~= '1' then
  return redis.error_reply('ERR ' .. journal .. ' has version ' .. last[1] .. ' of its format, which a newer Inlay has written')
end

local function stamp()
  local now = redis.call('TIME')
  return string.format('%.0f', math.max(now[1] * 1000000 + now[2], (last[2] or 0) + 1))
end

if #last > 3 then
  -- apply.lua rejects old stamps.
  last[2] = stamp()
  redis.call('LSET', journal, 1, last[2])
  last[1] = 'pending'
  return last
end
if ARGV[1] ~= '' and ARGV[1] ~= (last[2] or '0') then
  return { 'changed' }
end

local keys, arguments, count = {}, {}, tonumber(ARGV[2])
for i = 2, #KEYS do
  keys[i - 1] = KEYS[i]
end
for i = 1, count do
  arguments[i] = ARGV[i + 2]
end
local refused = transact(keys, arguments)
if type(refused) == 'table' then
  return refused
elseif refused ~= 0 then
  return { 'refused', tostring(refused) }
elseif #ARGV == count + 2 then
  return { 'done', last[2] or '0' }
end

local id = stamp()
if last[1] then
  -- Not deleted and created again: while its slot migrates, a script cannot create a key.
  redis.call('LSET', journal, 1, id)
  redis.call('LSET', journal, 2, id)
  redis.call('PERSIST', journal)
else
  redis.call('RPUSH', journal, '1', id, id)
end
for i = count + 3, #ARGV do
  redis.call('RPUSH', journal, ARGV[i])
end
return { 'committed', id, id }
