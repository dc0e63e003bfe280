package dev.inlay.component.redis.internal;

import io.lettuce.core.cluster.SlotHash;

/** Makes keys for a given slot of a Redis Cluster. */
final class SlotKeys {

    /** For each slot, the smallest number whose text is in it. */
    private static final int[] TAGS = tags();

    private SlotKeys() {}

    /** The hash tag, with its braces, that puts a key without other braces before it into a slot. */
    static String tag(int slot) {
        return "{" + TAGS[slot] + "}";
    }

    private static int[] tags() {
        int[] tags = new int[SlotHash.SLOT_COUNT];
        boolean[] isFound = new boolean[tags.length];
        int missing = tags.length;
        for (int tag = 0; missing > 0; tag++) {
            int slot = PlannedTransaction.slotOf(Integer.toString(tag));
            if (!isFound[slot]) {
                isFound[slot] = true;
                tags[slot] = tag;
                missing--;
            }
        }
        return tags;
    }
}
