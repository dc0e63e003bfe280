package dev.inlay.workflow.internal.typed;

import dev.inlay.protocol.internal.workflow.UpdateReply;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * What earlier tries of a step have found, so that the code runs again and takes the step in another way.
 *
 * @param rejected the updates that have thrown an exception, by their places among the raised events
 * @param postponed the tasks whose results would end the run before it has seen an accepted signal
 */
record Corrections(Map<Integer, UpdateReply> rejected, Set<Integer> postponed) {

    Corrections() {
        this(new HashMap<>(), new HashSet<>());
    }
}
