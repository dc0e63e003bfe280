package dev.inlay.component.mysql.internal;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Chooses the messages of a take among those that the indexes have shown; see {@link MessageStore#take} for the limits. */
final class MessageChoice {

    /** A message as an index has it. */
    record Candidate(long id, long lane, long bytes) {}

    private final int maxRuns;
    private final int maxMessages;
    private final long maxBytes;

    /** Each begins with the message that is marked. */
    private final List<List<Candidate>> runs = new ArrayList<>();

    /** The new messages of the lanes that have a run, in the order of their ids. */
    private final Map<Long, TreeMap<Long, Candidate>> followers = new HashMap<>();

    private final Set<Long> chosen = new HashSet<>();
    private long bytes;

    MessageChoice(int maxRuns, int maxMessages, long maxBytes) {
        this.maxRuns = maxRuns;
        this.maxMessages = maxMessages;
        this.maxBytes = maxBytes;
    }

    boolean isFull() {
        return runs.size() >= maxRuns || bytes >= maxBytes;
    }

    /** Whether the lane has a run. */
    boolean has(long lane) {
        return followers.containsKey(lane);
    }

    /** Adds a message that is due again. */
    void offerDue(Candidate message) {
        if (!isFull() && chosen.add(message.id())) {
            runs.add(new ArrayList<>(List.of(message)));
            bytes += message.bytes();
            if (message.lane() != MessageSchema.NO_LANE) {
                followers.put(message.lane(), new TreeMap<>());
            }
        }
    }

    /**
     * Adds new messages.
     *
     * @param messages of each lane the first ones, without a gap and in the order of their ids
     * @param busy the lanes in which a message is taken or postponed
     */
    void offerNew(List<Candidate> messages, Set<Long> busy) {
        for (Candidate message : messages) {
            TreeMap<Long, Candidate> behind = followers.get(message.lane());
            if (behind == null && !busy.contains(message.lane())) {
                offerDue(message);
            } else if (behind != null && !chosen.contains(message.id())) {
                behind.put(message.id(), message);
            }
        }
    }

    /** The runs, with as many followers as the limits leave room for. To be called once. */
    List<List<Candidate>> runs() {
        int messages = runs.size();
        for (List<Candidate> run : runs) {
            for (Candidate next :
                    followers.getOrDefault(run.get(0).lane(), new TreeMap<>()).values()) {
                if (messages >= maxMessages || bytes >= maxBytes) {
                    return runs;
                }
                // A message that was committed late can precede the marked one. It is delivered after that run.
                if (next.id() > run.get(0).id()) {
                    run.add(next);
                    messages++;
                    bytes += next.bytes();
                }
            }
        }
        return runs;
    }
}
