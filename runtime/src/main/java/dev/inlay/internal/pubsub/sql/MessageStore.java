package dev.inlay.internal.pubsub.sql;

import dev.inlay.internal.deadletter.OwnDeadLetters.Usage;
import dev.inlay.pubsub.BrokerMessage;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

/**
 * The tables of a {@link SqlBroker} in one kind of database. One row is one message for one consumer group; it is deleted when the group
 * has handled it. Of the messages of a lane, at most one is taken or postponed, and the others wait for it. Thread-safe and non-blocking.
 */
public interface MessageStore {

    /** The subscriptions of this instance. */
    interface Readers {

        /** The numbers of their groups. */
        Set<Integer> groups();

        /** Lets those of some groups look for messages. */
        void wake(IntPredicate groups);
    }

    /** A message that a group has not handled. */
    record Waiting(long id, BrokerMessage message) {}

    /** Creates or migrates the tables. */
    Mono<Void> migrate();

    /** Starts to wake the readers when their groups get messages. */
    Disposable watch(Readers readers);

    /** Creates a consumer group if it does not exist, and returns its number. */
    Mono<Integer> group(String topic, String name);

    /** See {@link GroupRows#reserve}. */
    Mono<Void> reserve(String topic);

    /** Stores messages for all groups of their topics. */
    Mono<Void> insert(List<NewMessage> messages);

    /** Stores messages for one group of their topic. Its members are not woken, and find them at their next poll. */
    Mono<Void> insert(int group, List<NewMessage> messages);

    /**
     * Leases messages in the order of their publication.
     *
     * @param name that of the group. Fails with {@link GroupChangedException} unless the number still belongs to it
     * @param limit for the runs. Those that are due again get half, so that many failing messages leave room for new ones
     * @param messages the limit with the messages that follow in the runs
     * @param bytes the message that reaches this size is the last
     */
    Mono<Collection<TakenMessages>> take(int group, String topic, String name, int limit, int messages, long bytes);

    /** Deletes what is done, and lets the messages after it be taken. Can be repeated. */
    Mono<Void> settle(List<MessageOutcomes> settlements);

    /** Lets all members of a group look for messages, unless they do that often enough by themselves. */
    default Mono<Void> wake(int group) {
        return Mono.empty();
    }

    Mono<Long> count(String topic, String group);

    Mono<Usage> usage(String topic, String group);

    /** The messages of a group after an id: at most 100, and no more after 1 MiB. */
    Mono<List<Waiting>> page(String topic, String group, long after, int limit);

    /** Deletes messages whose time to live has passed, which matters for groups without members. */
    Mono<Void> expire();

    /** Whether a call has failed because the database is not available. */
    boolean isUnavailable(Throwable failure);
}
