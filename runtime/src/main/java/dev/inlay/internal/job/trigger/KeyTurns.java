package dev.inlay.internal.job.trigger;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Which concurrency keys get the free places of a method: each key in turn, so the backlog of one key delays no other key. Pure.
 *
 * @param granted how many tasks to claim for each key
 * @param last the key after which the next turns begin
 */
record KeyTurns(Map<String, Integer> granted, String last) {

    /**
     * @param keys those that have due tasks, in the order of their turns
     * @param running how many tasks each key has on all replicas
     */
    static KeyTurns of(List<String> keys, Map<String, Integer> running, int limitPerKey, int places) {
        Map<String, Integer> granted = new LinkedHashMap<>();
        String last = keys.isEmpty() ? "" : keys.get(keys.size() - 1);
        int free = places;
        for (int before = 0; free > 0 && free != before; ) {
            before = free;
            for (String key : keys) {
                if (free > 0 && running.getOrDefault(key, 0) + granted.getOrDefault(key, 0) < limitPerKey) {
                    granted.merge(key, 1, Integer::sum);
                    last = --free == 0 ? key : last;
                }
            }
        }
        return new KeyTurns(granted, last);
    }

    int count() {
        return granted.values().stream().mapToInt(Integer::intValue).sum();
    }
}
