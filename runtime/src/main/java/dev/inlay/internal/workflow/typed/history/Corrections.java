package dev.inlay.internal.workflow.typed.history;

import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.UpdateReply;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What earlier tries of a step have found, so that the code runs again and takes the step in another way.
 *
 * @param rejected the updates that have thrown an exception, by their ids
 * @param postponed the tasks whose results would end the run before it has seen an accepted signal
 * @param refused the signals whose senders are refused. The step ends before the last one, which is the earliest
 */
public record Corrections(Map<String, UpdateReply> rejected, Set<Integer> postponed, List<HistoryEvent> refused) {

    public Corrections() {
        this(new HashMap<>(), new HashSet<>(), new ArrayList<>(0));
    }
}
