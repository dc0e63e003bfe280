package dev.inlay.internal.pubsub.sql;

/** The number of a consumer group is unused now, or belongs to another group: the database was replaced, or has lost commits. */
public final class GroupChangedException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public GroupChangedException(String topic, String group) {
        super("the database no longer has the consumer group '" + group + "' of topic " + topic + " under its number");
    }
}
