-- The index of the workflows of one application. ARGV[1] names the operation; RedisWorkflowIndex has the layout.
local ROWS, TERMS, TOMBSTONES, FORMAT = KEYS[1], KEYS[2], KEYS[3], KEYS[4]

local function split(value)
  local fields, from = {}, 1
  while true do
    local stop = string.find(value, '\0', from, true)
    fields[#fields + 1] = string.sub(value, from, (stop or 0) - 1)
    if not stop then
      return fields
    end
    from = stop + 1
  end
end

-- The members of TERMS for a row; none for a tombstone.
local function members(id, fields)
  if #fields < 2 then
    return {}
  end
  local position = '\0' .. fields[2] .. id
  local all = {'all' .. position, 'status:' .. fields[4] .. position, 'name:' .. fields[5] .. position}
  for i = 7, #fields, 2 do
    all[#all + 1] = 'tag:' .. fields[i] .. '=' .. fields[i + 1] .. position
  end
  return all
end

local operations = {}

function operations.format()
  return {redis.call('GET', FORMAT) or '1'}
end

-- For each id its value, or an empty string.
function operations.read()
  local values = {}
  for i = 2, #ARGV do
    values[i - 1] = redis.call('HGET', ROWS, ARGV[i]) or ''
  end
  return values
end

-- Takes the time, and then id, expected revision and value of each change. Returns the revisions that it has written.
function operations.write()
  local applied = {}
  for i = 3, #ARGV, 3 do
    local id, value = ARGV[i], ARGV[i + 2]
    local old, new = split(redis.call('HGET', ROWS, id) or '0'), split(value)
    if old[1] == ARGV[i + 1] then
      -- Redis refuses only the first write of a script for lack of memory, and only if that can need some.
      redis.call('HSET', ROWS, id, value)
      for _, member in ipairs(members(id, old)) do
        redis.call('ZREM', TERMS, member)
      end
      for _, member in ipairs(members(id, new)) do
        redis.call('ZADD', TERMS, 0, member)
      end
      if #new == 1 then
        redis.call('ZADD', TOMBSTONES, ARGV[2], id)
      else
        redis.call('ZREM', TOMBSTONES, id)
      end
      applied[#applied + 1] = new[1]
    end
  end
  return applied
end

-- Takes the first position, the one after the last, a limit, a number of terms of which a row has one, these, and terms that it has all
-- of. Returns the newest positions of each term of the condition that the fewest rows meet.
function operations.candidates()
  local function count(term)
    return redis.call('ZLEXCOUNT', TERMS, '[' .. term .. '\0' .. ARGV[2], '(' .. term .. '\0' .. ARGV[3])
  end
  local last = 5 + tonumber(ARGV[5])
  local chosen, fewest = {}, 0
  for i = 6, last do
    chosen[#chosen + 1] = ARGV[i]
    fewest = fewest + count(ARGV[i])
  end
  for i = last + 1, #ARGV do
    local rows = count(ARGV[i])
    if rows < fewest then
      chosen, fewest = {ARGV[i]}, rows
    end
  end
  local positions = {}
  for _, term in ipairs(chosen) do
    local prefix = term .. '\0'
    local newest = redis.call('ZREVRANGEBYLEX', TERMS, '(' .. prefix .. ARGV[3], '[' .. prefix .. ARGV[2], 'LIMIT', 0, ARGV[4])
    for _, member in ipairs(newest) do
      positions[#positions + 1] = string.sub(member, #prefix + 1)
    end
  end
  return positions
end

-- Takes a time and a limit.
function operations.delete_tombstones()
  for _, id in ipairs(redis.call('ZRANGEBYSCORE', TOMBSTONES, '-inf', '(' .. ARGV[2], 'LIMIT', 0, ARGV[3])) do
    redis.call('ZREM', TOMBSTONES, id)
    redis.call('HDEL', ROWS, id)
  end
  return {}
end

return operations[ARGV[1]]()
